"""The chain of an incident as plain data.  Every output lays out these sentences, and joins no two of them into one."""

from enum import Enum
from typing import NamedTuple

from ha_report.cluster.model.core import Evidence, Source
from ha_report.common.translation import Phrase
from ha_report.wording.statements import Statement

DOUBTS = {"likely": Phrase("likely"), "possible": Phrase("unconfirmed")}  # the screen's words, by confidence


class ChainRole(Enum):
    """The place of a link in its chain."""

    TRIGGER = "trigger"  # what set the incident off
    FAULT = "fault"
    SEQUEL = "sequel"  # a further fault, such as the one that ended the service's run
    OBSTACLE = "obstacle"  # what made the outage last


class ChainLink(NamedTuple):
    """One sentence of a chain, without a full stop."""

    role: ChainRole
    text: str
    facts: tuple[str, ...] = ()  # ids of the facts that it states
    sources: tuple[Source, ...] = ()  # the records of these
    proof: tuple[Evidence, ...] = ()  # of a finding; masking needs the lines that the text quotes
    claim: int | None = None  # the number of that finding
    confidence: str | None = None  # in the cause that it names; None if it only says what happened
    detail: str | None = None  # the cause, if `text` does not have it
    short_texts: tuple[str, ...] = ()  # for a title that has already said what is down, the fullest first
    lone_texts: tuple[str, ...] = ()  # for any other title
    explains_outage: bool = False  # of a sequel: the service ran on after the first fault, and this is why it stopped
    is_failure: bool = False  # of a trigger: it is a failed check, and nothing that somebody did

    @property
    def is_explained(self) -> bool:
        """Whether it names a cause that is certain or likely."""
        return self.confidence in ("certain", "likely")

    @property
    def doubt(self) -> str | None:
        """The screen's word for its cause, unless that is certain or the link only says what happened."""
        if self.claim is None and self.role is not ChainRole.FAULT:
            return None
        return DOUBTS.get(self.confidence or "")


def stated_link(role: ChainRole, statement: Statement) -> ChainLink:
    """Return a link that only repeats `statement`."""
    return ChainLink(role, statement.text, statement.facts, statement.sources)


class Chain(NamedTuple):
    """The links of an incident, in the order of `ChainRole`.  Planned work has none."""

    links: tuple[ChainLink, ...] = ()
    lost_node: str | None = None  # whose loss is the fault
    # For a title, the change behind a fault that says too little by itself; the fullest wording first.
    change_texts: tuple[str, ...] = ()
    blames_change: bool = False  # the fault points to that change, or the repair was to correct it
    has_suspect: bool = False  # the fault names a change that only its time connects with it

    def of_role(self, *roles: ChainRole) -> list[ChainLink]:
        """Return the links that have one of `roles`."""
        return [link for link in self.links if link.role in roles]

    @property
    def fault(self) -> ChainLink:
        """The first fault, with which the screen and the list begin."""
        return self.of_role(ChainRole.FAULT)[0]

    @property
    def title_link(self) -> ChainLink:
        """The link that says why the service went down."""
        return next((link for link in self.links if link.explains_outage), self.fault)

    @property
    def is_explained(self) -> bool:
        """Whether it says what somebody would have to do differently."""
        return self.fault.is_explained or self.blames_change

    @property
    def follows_change(self) -> bool:
        """Whether a change or a request set the incident off."""
        return any(not link.is_failure for link in self.of_role(ChainRole.TRIGGER))

    @property
    def question(self) -> str:
        """What the files leave open about the cause; empty if nothing."""
        if self.is_explained:
            return ""
        if self.lost_node:
            return Phrase("Why did {node} fail?", node=self.lost_node)
        return Phrase("Did that change cause it?") if self.has_suspect else Phrase("What was the underlying cause?")

    @property
    def claims(self) -> set[int]:
        """The numbers of the findings that it tells."""
        return {link.claim for link in self.links if link.claim is not None}
