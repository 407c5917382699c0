"""Appends the template of each `Phrase` that is built or read to the file that EMITTED_TEMPLATES names.

Nothing counts while the product is being imported, so a constant must be read.
Each template is written at once, since the program and its forked workers end without running exit handlers.
"""

import os
import sys
from contextlib import suppress

VARIABLE = "EMITTED_TEMPLATES"
PACKAGES = ("ha_report", "collectors", "parsers", "reports")
# Python calls one of these to print a text, put it into another one, search it, or test whether it is empty.
READING_METHODS = ("__str__", "__format__", "__contains__", "__len__", "startswith", "endswith")

_recorded = set()


def start_recording(phrase_class):
    """Make the class record its templates from now on."""
    phrase_class.__new__ = staticmethod(_recording_result(phrase_class.__new__))
    phrase_class.counted = staticmethod(_recording_result(phrase_class.counted))
    for name in READING_METHODS:
        setattr(phrase_class, name, _recording_self(getattr(str, name)))


def _recording_result(constructor):
    def build(*arguments, **words):
        phrase = constructor(*arguments, **words)
        _record(phrase)
        return phrase

    return build


def _recording_self(method):
    def read(phrase, *arguments):
        _record(phrase)
        return method(phrase, *arguments)

    return read


def _record(phrase):
    for inner in phrase.parts or phrase.words.values():
        if isinstance(inner, type(phrase)):
            _record(inner)
    if phrase.template is None or phrase.template in _recorded or VARIABLE not in os.environ or _is_importing():
        return
    # Some tests run the program as another user, or with a full disk.
    with suppress(OSError), open(os.environ[VARIABLE], "ab", buffering=0) as file:  # noqa: PTH123
        file.write(f"{phrase.template!a}\n".encode())
        _recorded.add(phrase.template)


def _is_importing():
    """Say whether a module of the product is still building its constants."""
    frame = sys._getframe()  # noqa: SLF001 - inspect is slow to import
    while frame:
        if frame.f_code.co_name == "<module>" and frame.f_globals.get("__name__", "").partition(".")[0] in PACKAGES:
            return True
        frame = frame.f_back
    return False
