"""Explains the cluster's terms that a postmortem uses."""

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase

TERMS = (
    ("node", Phrase("A node is one of the cluster's servers.")),
    ("fence fenced fencing", Phrase("To fence a node is to force it off, so that another can safely take over.")),
    ("in_standby", Phrase("A node in standby has been told to run no services.")),
    ("ban bans banned", Phrase("A ban keeps a service off a node.")),
    (
        "maintenance unmanaged",
        Phrase("The cluster does not restart a service that is unmanaged or in maintenance."),
    ),
    ("replica replicas", Phrase("A replica is a spare copy of the data.")),
    ("monitor", Phrase("A monitor is the cluster's regular health check of a service.")),
    ("quorum", Phrase("Quorum is the majority of votes that nodes need in order to run services.")),
    ("promoted promotion", Phrase("To promote a copy of a service is to make it the primary.")),
    ("agent", Phrase("An agent is the script with which the cluster starts, stops and checks a service.")),
    ("probe probed", Phrase("A probe checks whether a service is already running on a node.")),
    ("constraint", Phrase("A constraint is a rule on where, or in which order, services run.")),
    ("partition", Phrase("A partition is a group of nodes that can reach each other.")),
    ("sbd watchdog", Phrase("A watchdog, often run by the program sbd, restarts a node that is not healthy.")),
    ("brain", Phrase("In a split brain, nodes that have lost contact each carry on alone.")),
)
_WORD = lazy_compile(r"[a-z_]+")


def explanations_for(text: str) -> list[str]:
    """Return a sentence for each term in an English text."""
    used = set(_WORD.findall(text.lower().replace("in standby", "in_standby")))  # a standby is also a replica
    return [explanation for words, explanation in TERMS if not used.isdisjoint(words.split())]
