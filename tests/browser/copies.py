"""Captures what the page copies to the clipboard, and reads the files to compare it with."""

from pathlib import Path
from urllib.parse import unquote, urlsplit

CATCH = "window.copied = []; navigator.clipboard.writeText = async (text) => window.copied.push(text)"


def file_next_to(address, name):
    """Return the text of a file in the folder of a page."""
    return Path(unquote(urlsplit(address).path)).with_name(name).read_text()
