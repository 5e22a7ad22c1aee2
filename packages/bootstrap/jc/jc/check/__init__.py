"""Turns syntax trees into the typed trees of jc.ir."""
