"""The lines by which the scanner notices a status anywhere in a log, however long the log is."""

from ha_report.common.safe_regex import lazy_compile

ANCHORS = (b"Current DC: ", b"Resource Actions:", b"Failed Actions:", b"Failed actions:")
STATUS_LINE = lazy_compile(r"[ *]*(?:Current DC: \S|Failed (?:Resource )?[Aa]ctions:)")
