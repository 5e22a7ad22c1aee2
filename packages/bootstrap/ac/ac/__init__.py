"""A translator from Ada to GNU C, for bootstrapping GNAT. See docs/bootstrap/ada.md."""
