"""Names of resources, with and without the number of a clone instance."""

import re
from functools import lru_cache

from ha_report.files.safe_regex import when_used

_FENCE_DEVICE = when_used(r"fence|fencing|stonith|ipmi|(?:^|[_-])st[_-]", re.IGNORECASE)


@lru_cache(maxsize=1 << 16)
def base_name(resource: str) -> str:
    """Return the name without the instance number: the scheduler writes "p_state:0" where the controller has "p_state"."""
    name, colon, number = resource.rpartition(":")
    return name if colon and number.isdigit() else resource


def looks_like_fence_device(resource: str) -> bool:
    """Say whether a name is one that people give to fence devices; it counts only where no file names the agent."""
    return _FENCE_DEVICE.search(resource) is not None


def has_name(text: str, name: str, *, of_node: bool = False) -> bool:
    """Say whether a text has a name, and not only a longer one: "db" is not in "db_backup".  A node's may have a domain."""
    domain = "" if of_node else r"|\.\w"
    return name in text and re.search(rf"(?<![\w.-]){re.escape(name)}(?![\w-]{domain})", text) is not None
