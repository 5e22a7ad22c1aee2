"""Types, entities and visibility."""
