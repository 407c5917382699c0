"""Finds what the kernel reports of a node's network cards when the node lost its links: hung cards, dead firmware, no carrier.

Sources in Linux: net/sched/sch_generic.c (`dev_watchdog()`); drivers/net/ethernet: intel/e1000e, igb, ixgbe, i40e and ice,
broadcom/tg3, bnx2x and bnxt, mellanox/mlx5, emulex/benet; drivers/net/bonding.
"""

import re
from collections.abc import Callable
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Evidence
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking
from ha_report.diagnosis.messages.pasted_lines import unresolved_lines
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.model import Trouble
from ha_report.results.step import Purpose, Step, Steps

_OFFLOAD_ADVICE = Phrase(
    "Turning off segmentation offload often cures hangs on Intel cards. This lasts until the next boot, and interrupts the link for a moment:"
)
# The kernel's words, and what they mean; a hung card also loses its link, so it comes first.
_FAULTS: tuple[tuple[re.Pattern[str], Callable[[str], Phrase]], ...] = (
    (
        lazy_compile(r"Detected (?:Hardware|Tx) Unit Hang|Reset adapter unexpectedly|TX driver issue detected"),
        lambda card: Phrase("{card} hung", card=card),
    ),
    (
        lazy_compile(r"NETDEV WATCHDOG|[Tt]ransmit (?:queue \d+ )?timed out|[Tt]ransmit timeout|tx_timeout"),
        lambda card: Phrase("{card} stopped transmitting", card=card),
    ),
    (
        lazy_compile(
            r"[Ff]irmware (?:error|not responding|hang)|[Ff]atal (?:firmware )?error|health poll failed|PCIe link lost|MC assert"
        ),
        lambda card: Phrase("the firmware of {card} failed", card=card),
    ),
    (
        lazy_compile(r"[Ll]ink (?:is|status definitely) [Dd]own|: link down\b|[Ll]ost carrier"),
        lambda card: Phrase("{card} lost its link", card=card),
    ),
)
_DEAD_BOND = lazy_compile(r"\b(?P<bond>[\w.@-]+): now running without any active interface")
_KERNEL_FAULT = lazy_compile(
    # A leading literal is found many times as fast as a leading \b.
    r"kernel: (?<!\wkernel: ).*(?:" + "|".join((_DEAD_BOND.pattern, *(words.pattern for words, _ in _FAULTS))) + ")"
)
# "e1000e 0000:02:00.0 eth0: ...", "NETDEV WATCHDOG: eth0 (tg3): ...", "eth0: Link is down", "for interface eth1".
_NIC = lazy_compile(
    r"NETDEV WATCHDOG: (?P<watched>[\w.@-]+)|for interface (?P<bonded>[\w.@-]+)|\b[0-9a-f]{4}:[0-9a-f]{2}:\S+ (?P<named>[a-z][\w.@-]*): "
    r"|kernel: (?!.*for interface )(?:\[ *[\d.]+\] )?(?:\w+: )?(?P<first>(?:e[nmt]|ib|nic|bond|p\d)[\w.@-]*)[: ]"
)


class CardFault(NamedTuple):
    """A fault of a network card, as the kernel of its node reports it."""

    fault: Phrase  # a clause to follow "node01 was cut off: "
    nic: str | None
    lines: tuple[Evidence, ...]
    bond: str | None = None  # the bond, if it has no working card left
    node: str | None = None  # set only for faults in pasted lines

    @property
    def remedy(self) -> Steps:
        """The repair steps, read-only steps first."""
        steps: Steps = (
            Step.by_hand(
                Phrase(
                    "Check the card's state and error counters. Update its driver and firmware, or replace it. If the link"
                    " is down, check the cable and switch:"
                ),
                networking.INTERFACE_COUNTERS.fill(nic=self.nic),
                networking.CARRIER.fill(nic=self.nic),
            ),
        )
        if any("Unit Hang" in line.text for line in self.lines):
            steps = (*steps, Step.run(_OFFLOAD_ADVICE, networking.NO_OFFLOADS.fill(nic=self.nic)))
        if self.bond is not None:
            steps = (
                *steps,
                Step.search(
                    Phrase("Check why no other card of {bond} took over:", bond=self.bond),
                    networking.BOND.fill(nic=self.bond),
                ),
            )
        return (
            *(step.by_default_on(self.node) for step in steps),
            Step(
                Phrase("Make sure that the cluster has a link over another card, so that it survives the loss of one."),
                purpose=Purpose.PREVENT,
            ),
        )


def card_fault(
    data: ClusterData, trouble: Trouble, node: str | None = None, time_us: int | None = None
) -> CardFault | None:
    """Return the most serious network card fault that a kernel logged, by default around a trouble and on its node."""
    return _most_serious(evidence_on(data, trouble).lines_near(_KERNEL_FAULT, node, time_us))


def pasted_card_fault(data: ClusterData) -> CardFault | None:
    """Return the most serious network card fault in the pasted lines of one node, regardless of time."""
    lines = [line for line in unresolved_lines(data) if line.is_made_by_daemon or _KERNEL_FAULT.search(line.line.text)]
    nodes = {line.node for line in lines} - {None}
    kernel_lines = sorted((line.line for line in lines if not line.is_made_by_daemon), key=lambda line: line.line)
    worst_fault = _most_serious(kernel_lines) if len(nodes) <= 1 else None
    return worst_fault and worst_fault._replace(node=next(iter(nodes), None))


def _most_serious(lines: list[Evidence]) -> CardFault | None:
    for pattern, fault in _FAULTS:
        matching = [line for line in lines if pattern.search(line.text)]
        if matching:
            nic = next(filter(None, map(_nic_in, matching)), None)
            card = Phrase("its network card {nic}", nic=nic) if nic else Phrase("its network card")
            return _with_bond(CardFault(fault(card), nic, tuple(matching[:2])), lines)
    return None


def _with_bond(worst_fault: CardFault, lines: list[Evidence]) -> CardFault:
    """Return the fault, with the bond that had no working card left."""
    for line in lines:
        if (dead := _DEAD_BOND.search(line.text)) is not None:
            fault = Phrase("{fault}, and {bond} had no other working card", fault=worst_fault.fault, bond=dead["bond"])
            return CardFault(fault, worst_fault.nic, (*worst_fault.lines[:1], line), dead["bond"])
    return worst_fault


def _nic_in(line: Evidence) -> str | None:
    match = _NIC.search(line.text)
    return next(filter(None, match.groups()), None) if match else None
