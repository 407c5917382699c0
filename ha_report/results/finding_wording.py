"""How a finding is put into words: the title, and the explanation in its parts."""

from enum import Enum
from typing import NamedTuple

from ha_report.cluster.model.core import Evidence
from ha_report.common.translation import Phrase

WHAT_LED_TO_IT = Phrase("root cause unknown")  # the most general open question
WHETHER_FAULT_CAUSED_IT = Phrase("whether that fault caused it is not known")


class Aspect(Enum):
    """The subject of a part of an explanation, in the order in which reports show the parts."""

    CAUSE = "cause"
    SAID = "said"  # a quoted message of a program
    DIFFERS = "differs"  # between the nodes
    CHANGED = "changed"  # since it last worked
    RULED_OUT = "ruled out"
    OPEN = "open"  # a cause that the files neither confirm nor rule out
    IMPACT = "impact"  # facts that followed; added only by impact/from_facts.py
    MEANING = "meaning"  # what can or cannot happen because of it


class DatedChange(NamedTuple):
    """A change as a row among the events."""

    time_us: int
    text: str  # without the time


class Part(NamedTuple):
    """A part of a finding's explanation."""

    aspect: Aspect
    sentence: str  # whole, so that it can also be read without a label
    proof: tuple[Evidence, ...] = ()
    speaker: str | None = None  # of a quotation: the program or log
    words: str | None = None  # of a quotation: the message alone
    facts: tuple[str, ...] = ()  # ids of the facts that it states
    is_trigger: bool = False  # of a change: the files connect it with the failure
    claim: int | None = None  # the number of the claim that it only points to
    addition: str | None = None  # what it adds to the headline, if that is less than `sentence`; empty: nothing
    needs_context: bool = False  # it makes sense only beside the finding's headline, steps and quoted lines
    is_details: bool = False  # the text that came with the cause, which may be true of any cluster
    restates_message: bool = False  # beside the headline and the program's own message, it adds nothing
    states_hold: bool = False  # it says what keeps the resource off another node
    lacks_spare: bool = False  # it says that the resource has no node left to fail over to
    names_peers: bool = False  # it names the other resources that failed in the same way
    change: DatedChange | None = None  # what it states, if that is one
    occasion: str | None = None  # of a job or a firewall change that set the trouble off: its words after "down after"


class Gist(NamedTuple):
    """What a title says, in the pieces that a report shows apart."""

    headline: str = ""  # the cause alone; without one, how the operation ended
    failure: str | None = None  # what failed where, if the headline leaves that out
    with_failure: str | None = None  # both in one sentence
    quotation: Part | None = None  # the message that the headline rests on
    told_messages: tuple[str, ...] = ()  # those that add nothing to the headline
    has_effects: bool = False  # `failure` also says how the cause led to it
    has_period: bool = False  # `failure` has both bounds of its time, where an event has only one
    warns_of_data: bool = False  # the details of its cause do


class FindingWording(NamedTuple):
    """The texts of a finding."""

    title: str = ""  # a sentence with subject, place and cause
    # The decision sets `cause`, and a rule adds parts.  In a finished finding, `parts` and `cause` each have the full text.
    cause: str = ""
    parts: tuple[Part, ...] = ()
    gist: Gist = Gist()
    # How things stand at the end of the files, shown beside the title: "resolved by 10:20:04".
    outcome: str | None = None
    open_question: str | None = None  # if the title gives part of the cause: "why the process crashed is not known"
