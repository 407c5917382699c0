"""`share` searches and masks a content once, however many files have it, and every file still loses its secrets."""

import bz2

import pytest

from collectors.redaction import clean_bundle
from collectors.redaction.detect import SecretFinder
from collectors.redaction.mask_file import Redactor
from ha_report.reporting.sharing.public_copy import PublicNames
from tests.commands.sharing import members, run, written
from tests.support.scheduler_inputs import history, meta, node, primitive, scheduler_input, write_inputs

CANARY = "Kx7.pQ2zz"
RESOURCES = primitive("marigold", meta("marigold", "password", CANARY))


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def cib(call=5, attributes=()):
    return scheduler_input(RESOURCES, node("red", history("marigold", call=call), attributes=attributes), node("blue"))


def texts_given_to(monkeypatch, owner, name):
    """Return the list to which each call of a function adds its last argument."""
    texts, function = [], getattr(owner, name)
    monkeypatch.setattr(owner, name, lambda *arguments: texts.append(arguments[-1]) or function(*arguments))
    return texts


@pytest.mark.parametrize(("owner", "step"), [(clean_bundle, "names_in"), (PublicNames, "applied_to")])
def test_equal_cibs_are_worked_on_once_and_a_different_one_by_itself(owner, step, monkeypatch):
    for name, call in {"red": 5, "blue": 5, "green": 6}.items():
        written(f"in/{name}/cib.xml", cib(call))
    texts = texts_given_to(monkeypatch, owner, step)
    run("share", "in", "--jobs", "1")
    copies = [text for name, text in members().items() if name.endswith("cib.xml")]
    assert sum(text.startswith(b"<cib ") for text in texts) == 2
    assert sorted(b'call-id="5"' in text for text in copies) == [False, True, True]
    assert not any(CANARY.encode() in text or b"marigold" in text for text in copies)


def test_a_configuration_is_searched_once_for_all_inputs(tmp_path, monkeypatch):
    inputs = [cib(call, [("token", f"Zq{call}.r8Wvv")]) for call in range(3)]
    write_inputs(tmp_path / "in", inputs)
    texts = texts_given_to(monkeypatch, SecretFinder, "find")
    run("redact", "in", "out")
    assert sum(CANARY.encode() in text for text in texts) == 1
    copies = [bz2.decompress(path.read_bytes()) for path in sorted(tmp_path.glob("out/**/*.bz2"))]
    assert [text.count(b'value="******"') for text in copies] == [2, 2, 2]


@pytest.mark.parametrize(
    "text",
    [
        f'<cib password="{CANARY}"><configuration><nodes/></configuration><status/></cib>',
        f'<cib epoch="1"><configuration><nvpair id-ref="a" name="passwd"/></configuration><nvpair id="a" value="{CANARY}"/></cib>',
        f'<cib epoch="1"><configuration><nodes/></configuration><status><nvpair value="{CANARY}" name="passwd"/></status></cib>',
    ],
)
def test_a_secret_outside_the_configuration_is_found_in_its_place(text):
    secrets = Redactor().find_and_remember(text.encode())
    assert {text[secret.begin : secret.end] for secret in secrets} == {CANARY}
