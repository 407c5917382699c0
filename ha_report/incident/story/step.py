"""A step of the story of an incident: the key of a sentence that can be translated, and the values for it."""

from typing import NamedTuple

from ha_report.incident.model import Source
from ha_report.translation import Phrase

GRAVE = frozenset({
    "failed", "failed-often", "agent-error", "timed-out", "lost", "cut-off", "not-fenced", "not-fenced-often", "split", "double",
    "down-for-good", "stopped-for-good", "not-seen", "panic", "watchdog", "abrupt",
})  # fmt: skip
GOOD = frozenset({"started", "restarted", "promoted", "back", "whole", "fenced"})

SENTENCES = {
    "start-up": "Start-up: {resources}",
    "failed": "{node}: {operation} of {resource} failed ({why})",
    "failed-often": "{node}: {operation} of {resource} failed {count} times ({why})",
    "agent-error": "{node}: the agent of {resource} reported an error ({why})",
    "timed-out": "{node}: {operation} of {resource} timed out",
    "barred": "{node}: {resource} is banned from this node until a clean-up",
    "barred-for-a-time": "{node}: {resource} is banned from this node until a clean-up, or until failure-timeout ({time}) has passed",
    "started": "{resource} started on {node}",
    "started-after": "{resource} started on {node} after {seconds} s of downtime",
    "restarted": "{resource} was restarted on {node}",
    "restarted-after": "{resource} was restarted on {node}, down for {seconds} s",
    "stopped": "{resource} stopped on {node}",
    "stopped-for-good": "{resource} stopped on {node} and has not run since",
    "promoted": "{resource} promoted on {node}",
    "demoted": "{resource} demoted on {node}",
    "moved": "{resource} moved from {source} to {node}",
    "moved-after": "{resource} moved from {source} to {node}, down for {seconds} s",
    "seen-elsewhere": "{resource} moved from {source} to {node} at some time between {begin} and {end}",
    "down": "{resource} was down for {seconds} s",
    "down-for-good": "{resource} went down and has not run since",
    "not-seen": "{resource} is not known to be running after this",
    "planned-move": "{node} decided to move {resource} ({places})",
    "planned-recovery": "{node} decided to recover {resource} ({places})",
    "lost": "{node} was lost without a shutdown",
    "cut-off": "{node} was cut off from the others",
    "shutdown": "{node} was shut down",
    "reboot": "{node} began to reboot",
    "power-off": "{node} began to power off",
    "panic": "The kernel of {node} panicked",
    "watchdog": "The watchdog of sbd reset {node}",
    "abrupt": "The log of {node} ends without a shutdown",
    "left": "{node} left the cluster",
    "fenced-alive": "{node} was fenced",
    "back": "{node} is back",
    "fenced": "{node} was fenced",
    "fenced-by": "{node} was fenced by {by}",
    "not-fenced": "{node} could not be fenced",
    "not-fenced-often": "{node} could not be fenced ({count} attempts)",
    "dc": "{node} became the DC",
    "split": "The cluster split in two: {sides}",
    "whole": "The two partitions rejoined",
    "double": "{resource} was running on {source} and {node} at once",
    "standby": "{node} is in standby",
    "changed": "{change}",
    "cleaned": "{resource}: failures were cleaned up on {node}",
}


class Step(NamedTuple):
    """A step of the story."""

    time_us: int | None
    node: str | None
    sentence_key: str  # of the sentence
    values: dict[str, str]
    source: Source | None

    @property
    def severity(self) -> str:
        """Return "error" for a problem, "good" for something that works again, else "notice"."""
        return "error" if self.sentence_key in GRAVE else "good" if self.sentence_key in GOOD else "notice"

    @property
    def resource(self) -> str | None:
        """The resource that it is about."""
        return self.values.get("resource")

    @property
    def sentence(self) -> Phrase:
        """The step as a sentence."""
        variants = (f"{self.sentence_key}-by", "by"), (f"{self.sentence_key}-after", "seconds")
        key = next((key for key, value in variants if key in SENTENCES and self.values.get(value)), self.sentence_key)
        return Phrase(SENTENCES[key], **self.values)
