"""Classes, their members and their types."""
