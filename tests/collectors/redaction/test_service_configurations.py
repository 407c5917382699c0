"""Made-up secrets in the configurations of services reach no output, and all other settings stay readable.

configurations.txt has each file below its path; a secret stands between « and ».
"""

import io
import re
from collections import Counter
from pathlib import Path

import pytest

from collectors.redaction.mask_file import Redactor
from tests.collectors.test_service_config import node, with_config  # noqa: F401 - a fixture
from tests.masking.test_masked_outputs import CIB, HEAD, files_in, run

PLANTED = re.compile(r"«(.*?)»", re.DOTALL)
TEXT = Path(__file__).with_name("configurations.txt").read_text(encoding="utf-8")
FILES = dict(part.split("\n", 1) for part in re.split(r"^== ", TEXT, flags=re.MULTILINE)[1:])


def masked(text):
    return PLANTED.sub(lambda secret: "******" + "\n" * secret[1].count("\n"), text)


def unmarked(text):
    return PLANTED.sub(r"\1", text)


@pytest.mark.parametrize("path", FILES)
def test_the_secrets_of_a_file_are_masked_and_nothing_else(path):
    blocks = Redactor().mask_found(path, io.BytesIO(unmarked(FILES[path]).encode()).read, Counter())
    assert b"".join(blocks).decode() == masked(FILES[path])


def test_files_that_are_joined_behind_their_names_are_masked_alike_and_keep_their_lines():
    """As collect writes them, with empty lines for comments."""
    joined = "".join(f"==> {path}\n\n\n{text}\n" for path, text in FILES.items())
    assert Redactor().text(unmarked(joined)) == masked(joined)


def test_what_a_node_prints_of_these_files_has_no_secret_once_it_is_masked(node):  # noqa: F811 - the fixture
    for path, text in FILES.items():
        node.write(f"app{path}", unmarked(text))
    with_config(node, "".join(f'include "{path[1:]}"\n' for path in FILES))
    printed = node.sh("service_configurations")
    clean = Redactor().text(printed)
    gathered = [secret for secret in PLANTED.findall(TEXT) if secret in printed]
    assert len(gathered) > len(FILES)
    assert [secret for secret in gathered if secret in clean] == []
    assert not re.search("(?i)q7zw", clean)  # a part of most of them
    assert clean.count("\n") == printed.count("\n")
    for setting in ("listen 443 ssl;", "bind-address = 0.0.0.0", "server cache1 10.0.0.1:6379 check", "User=orders"):
        assert setting in clean


def test_no_output_has_a_secret_although_a_log_repeats_each_without_its_name(tmp_path):
    secrets = [secret for secret in PLANTED.findall(TEXT) if "\n" not in secret]
    for path, text in FILES.items():
        file = tmp_path / "in" / "node01" / path.lstrip("/")
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(unmarked(text))
    (tmp_path / "in/node01/cib.xml").write_text(CIB)
    log = "".join(f"{HEAD} Dummy(app)[600]: ERROR: the server refused {secret} again\n" for secret in secrets)
    (tmp_path / "in/node01/syslog").write_text(log)

    run("redact", tmp_path / "in", tmp_path / "out")
    run("analyze", tmp_path / "out", "-o", tmp_path / "report")
    outputs = {path: path.read_text() for path in (tmp_path / "out").rglob("*") if path.is_file()}
    outputs |= files_in(tmp_path / "report") | {"show": run("show", tmp_path / "out")}

    assert [(secret, name) for secret in secrets for name, text in outputs.items() if secret in text] == []
    assert outputs[tmp_path / "out/node01/syslog"].count("ERROR: the server refused ") == len(secrets)
    assert "the server refused ****** again" in outputs["events.csv"]
