"""The lines by which the scanner notices a status anywhere in a log, however long the log is."""

ANCHORS = (b"Current DC: ", b"Resource Actions:", b"Failed Actions:", b"Failed actions:")
_BEGINNINGS = ("Current DC: ", "Failed Resource Actions:", "Failed Actions:", "Failed actions:")


def is_status_line(line: str) -> bool:
    """Say whether `line` names the DC or heads the failed actions, as only a status does."""
    return line.lstrip(" *").startswith(_BEGINNINGS)
