"""docs/report.schema.json, as readers have it and as our own reports are held against it."""

import json
from pathlib import Path

TEXT = (Path(__file__).parents[2] / "docs" / "report.schema.json").read_text()
PUBLISHED = json.loads(TEXT)


def _closed(part):
    return {"additionalProperties": False} | part if part.get("type") and "properties" in part else part


CLOSED = json.loads(TEXT, object_hook=_closed)  # every field that we write has to be described
