"""Runs a command, and reads all files of a report."""

import base64
import gzip
import json
import re

from click.testing import CliRunner

from ha_report.commands.main import main


def run(*words):
    done = CliRunner().invoke(main, [*map(str, words)], catch_exceptions=False)
    assert done.exit_code == 0, done.output
    return done.stdout


def data_of(page):
    """Return the blocks of data in a page, unpacked."""
    blocks = re.findall(r'<script[^>]* type="application/(json|gzip\+base64)"[^>]*>(.*?)</script>', page, re.DOTALL)
    return [json.loads(text if kind == "json" else gzip.decompress(base64.b64decode(text))) for kind, text in blocks]


def files_in(folder):
    texts = {path.name: path.read_text() for path in folder.iterdir()}
    return texts | {"data": json.dumps(data_of(texts["index.html"]))}
