"""Keeps only the software's own words in the files of `share`, and gives all others stand-ins."""
