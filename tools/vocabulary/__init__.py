"""Builds the vocabulary of `share`."""
