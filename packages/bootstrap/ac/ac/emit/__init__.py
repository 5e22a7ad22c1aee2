"""Typed trees to GNU C.

`units` is the entry, and goes down through `statements`. An expression becomes a C expression in `values.value`,
unless it is of an array type: then `arrays.view` gives its address and its bounds.
"""
