"""Syntax trees to typed trees.

`library` is the entry. It goes down through `declarations` and `statements` to `expressions`, which needs `meanings`.
The modules import each other whole, because they are as mutually recursive as the grammar.
"""
