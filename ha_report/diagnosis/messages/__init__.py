"""Finds what programs logged during a trouble, which line decides, and which symptom it matches."""
