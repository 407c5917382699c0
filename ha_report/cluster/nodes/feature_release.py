"""Reduces a package version to major.minor, so that patch releases compare equal."""

import re


def feature_release(version: str) -> tuple[int, ...]:
    """Return the major and minor number of a version, without its epoch and the distribution's revision."""
    return tuple(map(int, re.findall(r"\d{1,9}", version.rpartition(":")[2].partition("-")[0])[:2]))
