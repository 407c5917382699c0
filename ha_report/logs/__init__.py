"""Reads the logs again after the scanner: any lines in order of time (`reader`), and single lines (`lines`)."""
