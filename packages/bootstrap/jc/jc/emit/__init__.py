"""Turns typed trees into class files."""
