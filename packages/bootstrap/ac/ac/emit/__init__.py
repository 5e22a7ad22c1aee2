"""Typed trees to GNU C."""
