"""Writes nested values as short text, for the recorded outputs."""

import dataclasses
import re

LEFT_OUT = {
    "claim",
    "generator",
    "schema",
    "sources",
    "title",
    "cause",
    "remedy",
    "verify",
    "references",
    "text",
    "time_us",
    "sentence",
}
TIME = re.compile(r"\d{4}-(\d\d-\d\dT[\d:.]+?)(?:000)?\+00:00")  # many files have no year, and get the latest that fits


def fields_of(value):
    """Return the fields of a data class or named tuple; another value as it is."""
    if dataclasses.is_dataclass(value):
        return {field.name: getattr(value, field.name) for field in dataclasses.fields(value)}
    return value._asdict() if hasattr(value, "_asdict") else value


def plain(value):
    """Return a value as text, without sentences, and without what is unknown, zero or empty."""
    value = fields_of(value)
    if isinstance(value, dict):
        if value.keys() - {"text"} == {"file", "line"}:
            return f"{value['file']}:{value['line']}"
        texts = {key: plain(each) for key, each in value.items() if key not in LEFT_OUT}
        return " ".join(f"{key}={text}" for key, text in texts.items() if text)
    if isinstance(value, (set, frozenset)):
        value = sorted(value)
    if isinstance(value, (list, tuple)):
        return f"[{', '.join(map(plain, value))}]" if value else ""
    return TIME.sub(r"\1", str(value)) if value or value is False else ""
