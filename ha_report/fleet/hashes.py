"""The short hashes of an index.  They tell rows and files apart, and protect nothing."""

import hashlib
from collections.abc import Iterable


def short_hash(parts: Iterable[bytes], size: int) -> str:
    """Return a hash of `size` bytes, in hexadecimal.

    Rows are matched with those in existing indexes by their BLAKE2 hash.  A Python in FIPS mode may lack BLAKE2, or refuse
    it or its arguments; only then is SHA-256 used.
    """
    data = b"".join(parts)
    try:
        return hashlib.blake2b(data, digest_size=size, usedforsecurity=False).hexdigest()
    except AttributeError, TypeError, ValueError:
        return hashlib.sha256(data).digest()[:size].hex()
