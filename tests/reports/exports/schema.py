"""docs/report.schema.json, as readers have it and as our own reports are held against it."""

import json

from tests.support.paths import ROOT

TEXT = (ROOT / "docs" / "report.schema.json").read_text()
PUBLISHED = json.loads(TEXT)


def _closed(part):
    return {"additionalProperties": False} | part if part.get("type") and "properties" in part else part


def closed(text):
    """Return a schema by which every field that we write has to be described."""
    return json.loads(text, object_hook=_closed)


CLOSED = closed(TEXT)
