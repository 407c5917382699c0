"""Explains the cluster's terms that a postmortem uses, in the sense of Pacemaker Explained."""

import re

from ha_report.translation import Phrase

_TERMS = {
    r"Pacemaker|corosync": Phrase("Pacemaker and corosync: the cluster software, which runs on each server (node)."),
    r"resources?": Phrase("Resource: a service, address or file system that the cluster runs."),
    r"agents?": Phrase("Agent: the script with which the cluster starts, stops and checks a service."),
    r"monitors?|probes?": Phrase("Monitor, probe: a health check that the cluster runs."),
    r"fenc\w+|stonith|sbd": Phrase(
        "Fencing: forcing a node off or restarting it, so that it cannot damage shared data."
    ),
    r"quorum|quorate": Phrase("Quorum: the majority of votes that nodes normally need to run services."),
    r"standby": Phrase("Standby: a mode in which a node stays in the cluster, but runs no services."),
    r"maintenance mode": Phrase("Maintenance mode: a mode in which the cluster neither checks nor recovers services."),
    r"\w*constraints?|colocation": Phrase("Constraint: a rule on where, or in which order, services run."),
    r"promot\w+": Phrase("Promotion: making one copy of a replicated service the primary."),
    r"clones?": Phrase("Clone: a service that runs on several nodes at once."),
    r"tickets?": Phrase("Ticket: the permission for one site to run a service."),
    r"token": Phrase("Token timeout: how long a node may be silent before the others consider it lost."),
    r"CIB": Phrase("CIB: the cluster's configuration and recorded state."),
    r"DRBD": Phrase("DRBD: the software that mirrors a disk between nodes."),
    r"UNCLEAN": Phrase("UNCLEAN: the state of a lost node that may still be running services."),
}


def terms_in(text: str) -> list[str]:
    """Return the explanation of each term that occurs in an English text as a word, and not within a name."""
    words = set(re.findall(r"maintenance mode|[\w/.=-]*\w", re.sub(r"`[^`]*`", "", text), re.IGNORECASE))
    return [
        explanation
        for term, explanation in _TERMS.items()
        if any(re.fullmatch(term, word, re.IGNORECASE) for word in words)
    ]
