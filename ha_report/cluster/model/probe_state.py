"""The three answers of a probe, which checks one kind of object against the collected facts."""

from enum import Enum


class ProbeState(Enum):
    """What the files show about an object."""

    BROKEN = "broken"
    SOUND = "sound"
    UNKNOWN = "unknown"
