"""Proofreads reports without labels: the wording of the screen, and whether the outputs agree on times."""
