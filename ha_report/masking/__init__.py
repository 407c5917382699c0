"""Removes secrets, local paths and, on request, names from the data that outputs are rendered from."""
