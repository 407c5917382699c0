"""Makes the item with which a node tries the cluster's addresses; its part is node/address_tries.sh."""

import shlex
from collections.abc import Sequence
from typing import NamedTuple

from collectors.node.item import Item
from ha_report.files.bundle_format import ADDRESS_TRIES_FILE

_AT_ONCE = 32
_BATCH_LIMIT_S = 15


class ArpProbe(NamedTuple):
    """Asks whether another machine has an address."""

    address: str
    interface: str


class Connect(NamedTuple):
    """Opens a TCP connection, and closes it without sending anything."""

    address: str
    port: int


def tries_item(tries: Sequence[ArpProbe | Connect]) -> Item:
    """Return the item that makes these tries, several at a time."""
    batches = [tries[start : start + _AT_ONCE] for start in range(0, len(tries), _AT_ONCE)]
    lines = [" & ".join([*map(_call, batch), "wait"]) for batch in batches]
    command = f"{{ {'; '.join(lines)}; }} | titled address-tries"
    return Item(ADDRESS_TRIES_FILE, command, limit_s=_BATCH_LIMIT_S * len(batches))


def _call(attempt: ArpProbe | Connect) -> str:
    return shlex.join(["try_arp" if isinstance(attempt, ArpProbe) else "try_port", *map(str, attempt)])
