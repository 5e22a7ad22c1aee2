"""Turns source text into syntax trees."""
