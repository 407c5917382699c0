"""Imports the zstd module (standard from Python 3.14 on)."""

import sys

if sys.version_info >= (3, 14):
    from compression import zstd as zstd  # noqa: PLC0414 - for the other modules, too
else:
    from backports import zstd as zstd  # noqa: PLC0414
