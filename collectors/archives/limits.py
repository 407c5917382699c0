"""Unpacking limits that protect against decompression bombs."""

from typing import NamedTuple


class UnpackLimits(NamedTuple):
    """Limits for unpacking an archive.  Real ones stay far below, decompression bombs go far above."""

    total_bytes: int = 20 << 30
    ratio: int = 1000  # unpacked to packed: logs reach some 10 (gzip) to 200 (xz), a bomb of zeros 1000 to 45,000
    ratio_from_bytes: int = 256 << 20  # below this, any ratio is allowed: small repetitive logs compress very well
    members: int = 200_000
    depth: int = 100  # directories inside each other


LIMITS = UnpackLimits()


def limits_of(gigabytes: int) -> UnpackLimits:
    """Return limits that allow any ratio up to a total of `gigabytes`."""
    return UnpackLimits(total_bytes=gigabytes << 30, ratio_from_bytes=gigabytes << 30)
