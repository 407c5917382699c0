"""The kinds of defect that programs of any sort report."""

from enum import Enum


class Error(Enum):
    """The classes of errors; the symptoms with that `error_class` recognise their messages."""

    MISSING = "no-such-file"
    DENIED = "permission-denied"
    NO_SPACE = "no-space"
    READ_ONLY = "read-only"
    EXHAUSTED = "limit-reached"
    IN_USE = "address-in-use"
    NOT_LOCAL = "address-not-available"
    NO_ANSWER = "no-connection"
    UNRESOLVED = "name-not-resolved"
    LOGIN = "login-rejected"
    KEY = "key-rejected"
    LIBRARY = "library-missing"
    LOCKED = "lock-held"
    UNSET = "setting-missing"
    SYNTAX = "syntax-error"
