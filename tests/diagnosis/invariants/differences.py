"""Describes how two lists of conclusions differ."""

from difflib import ndiff


def differences(before, after):
    """Return the rows that were lost ("- ") and added ("+ ")."""
    return [line for line in ndiff([*map(str, before)], [*map(str, after)]) if line[0] in "+-"]
