"""A document that parsed before masking parses afterwards, with the same elements and keys."""

import io
import json
from collections import Counter
from xml.etree import ElementTree as ET

import hypothesis
import hypothesis.strategies as st
import pytest
import yaml
from click.testing import CliRunner

from collectors.redaction.detect import Secret
from collectors.redaction.mask_file import BLOCK, Redactor
from collectors.redaction.structure import documents
from collectors.redaction.structure.documents import mask_document
from ha_report.commands.main import main
from ha_report.files.masked_values import MASKED
from ha_report.knowledge.toml_files import parse_toml
from tests.collectors.redaction.anonymizing import anonymous

pytestmark = pytest.mark.bulk

CIB = '<cib epoch="8" update-origin="node01"><nvpair name="fake" value="VALUE"/><!-- VALUE --></cib>\n'
WORDS = st.sampled_from(["origin", "epoch", "update-origin", "password", "token", "cmd", "written", "nvpair"])
SIGNS = ["<", ">", "&", '"', "'", "\\", "\n", " ", "#", ": ", "ä", "=", "ExecStart=/opt/shop ", "12345678"]
TEXTS = st.lists(WORDS | st.sampled_from(SIGNS), max_size=6).map("".join)
DATA = st.dictionaries(
    WORDS,
    st.recursive(
        TEXTS | st.integers(0, 10**9) | st.booleans(),
        lambda inner: st.lists(inner, max_size=3) | st.dictionaries(WORDS, inner, max_size=3),
        max_leaves=8,
    ),
    min_size=1,
)


def as_element(tag, data):
    element = ET.Element(tag)
    members = data.items() if isinstance(data, dict) else (("item", item) for item in data)
    for name, value in members:
        if isinstance(value, (dict, list)):
            element.append(as_element(name, value))
        elif name == "item":
            ET.SubElement(element, name).text = str(value)
        else:
            element.set(name, str(value))
    return element


def as_toml(data):
    if isinstance(data, dict):
        return "{" + ", ".join(f"{key} = {as_toml(value)}" for key, value in data.items()) + "}"
    return f"[{', '.join(map(as_toml, data))}]" if isinstance(data, list) else json.dumps(data)


def keys_of(data):
    if isinstance(data, dict):
        return {key: keys_of(value) for key, value in data.items()}
    return [*map(keys_of, data)] if isinstance(data, list) else None


def elements_of(text):
    return [(element.tag, [*element.attrib], len(element)) for element in ET.fromstring(text).iter()]  # noqa: S314


XML = (lambda data: ET.tostring(as_element("cib", data), "unicode"), elements_of)
JSON = (lambda data: json.dumps(data, indent=1), lambda text: keys_of(json.loads(text)))
FORMATS = {
    "cib.xml": XML,
    "etc/shop/shop.xml": (lambda data: ET.tostring(as_element("shop", data), "unicode"), elements_of),
    "state.json": JSON,
    "etc/shop/shop.json": JSON,
    "journal.log": (
        lambda data: f"{json.dumps(data)}\n" * 2,
        lambda text: [keys_of(json.loads(line)) for line in text.splitlines()],
    ),
    "shop.yml": (lambda data: yaml.safe_dump(data, allow_unicode=True), lambda text: keys_of(yaml.safe_load(text))),
    "shop.toml": (
        lambda data: "[shop]  # origin\n" + "".join(f"{key} = {as_toml(value)}\n" for key, value in data.items()),
        lambda text: keys_of(parse_toml(text)),
    ),
}


def masked(name, text, *secrets):
    redactor, data = Redactor(), text.encode()
    for secret in secrets:
        redactor.known.learn(secret.encode(), "password")
    for mask_pass in (redactor.first_pass, redactor.second_pass):
        data = b"".join(mask_pass(name, io.BytesIO(data).read, Counter()))
    assert redactor.warnings == ()
    return data.decode()


@pytest.mark.parametrize("name", FORMATS)
@hypothesis.given(DATA, st.lists(WORDS | TEXTS, max_size=3))
def test_no_secret_changes_the_structure(name, data, secrets):
    write, structure_of = FORMATS[name]
    assert structure_of(masked(name, write(data), *secrets)) == structure_of(write(data))


@pytest.mark.in_turns
@pytest.mark.parametrize("name", ["cib.xml", "state.json", "shop.yml", "shop.toml"])
@hypothesis.given(DATA, st.lists(st.tuples(st.floats(0, 1), st.integers(1, 30)), max_size=4))
def test_no_mask_at_any_place_changes_the_structure(name, data, places):
    write, structure_of = FORMATS[name]
    text = write(data).encode()
    spans = ((int(share * len(text)), length) for share, length in places)
    secrets = [Secret(begin, min(begin + length, len(text)), "password", False, begin) for begin, length in spans]
    result = mask_document(name, text, secrets, Counter())
    assert structure_of(result.text.decode()) == structure_of(text.decode())
    assert not result.is_damaged


@pytest.mark.parametrize("name", FORMATS)
@pytest.mark.parametrize("secret", ["origin", "Kx7<pQ2'\"z", 48151623])
def test_a_secret_is_still_masked_in_each_value(name, secret):
    text = masked(name, FORMATS[name][0]({"epoch": secret, "written": [secret, f"a {secret} b"]}), str(secret))
    assert str(secret)[:3] not in text.replace("writt", "")


def test_a_word_that_is_a_secret_is_masked_in_the_values_of_a_cib_only():
    assert masked("cib.xml", CIB.replace("VALUE", "origin"), "origin") == CIB.replace("VALUE", "******")


def test_a_cib_that_is_cut_short_or_very_long_keeps_its_names():
    for text in (CIB[:50], CIB.replace("<!--", '<written epoch="1"></written>\n' * (BLOCK // 25) + "<!--")):
        assert masked("cib.xml", text, "epoch", "written") == text


def test_a_generated_key_is_masked_like_a_value():
    assert masked("state.json", '{"Kx7pQ2zzRt4": 1}', "Kx7pQ2zzRt4") == '{"******": 1}'


@pytest.mark.parametrize("name", ["state.json", "etc/shop/shop.json", "journal.log", "shop.yml"])
@pytest.mark.parametrize("key", ["redis://:%s@db", "password=%s", "mysql -u root -p%s"])
def test_a_secret_is_masked_inside_a_key(name, key):
    write, structure_of = FORMATS[name]
    text = masked(name, write({"stats": {key % "lemontree": 1}}))
    assert "lemontree" not in text
    assert key[:8] in str(structure_of(text))


@pytest.mark.parametrize("name", ["state.json", "journal.log", "shop.yml", "shop.toml"])
def test_a_key_that_is_a_known_password_is_masked(name):
    write, structure_of = FORMATS[name]
    text = masked(name, write({"sunflowerseed": 1, "epoch": 2}), "sunflowerseed", "epoch")
    assert structure_of(text) == structure_of(write({"epoch": 2, "MASK": 1}).replace("MASK", mask_as_key(name)))


def mask_as_key(name):
    return "******" if name in ("state.json", "journal.log") else '"******"'


def test_a_quoted_key_of_toml_loses_only_its_secret():
    [key] = parse_toml(masked("shop.toml", '"redis://:lemontree@db" = 1\n'))
    assert MASKED.sub("", key) == "redis://@db"


def test_ordinary_keys_stay_in_a_list_of_secrets():
    text = '{"tokens": [{"max_age": 1, "value": "Kx7pQ2zz"}]}'
    assert masked("state.json", text) == text.replace("Kx7pQ2zz", "******")


def test_a_text_that_only_begins_like_xml_is_masked_throughout():
    assert "sunflower" not in masked("notes", "<Location /shop>\n  login <sunflower>\n", "sunflower")


def test_a_user_with_the_name_of_an_attribute_is_replaced_in_values_only():
    text = CIB.replace('name="fake" value="VALUE"', 'name="user" value="epoch"')
    assert anonymous(text) == text.replace('value="epoch"', 'value="user1"').replace("<!-- VALUE -->", "")


def test_redact_warns_if_a_document_has_lost_its_structure(tmp_path, monkeypatch):
    monkeypatch.setattr(documents, "_fitted", lambda _syntax, _text, secrets: secrets)
    (tmp_path / "in").mkdir()
    (tmp_path / "in/cib.xml").write_text('<cib cmd="ExecStart=/opt/shop sunflower"><sunflower/></cib>')
    result = CliRunner().invoke(main, ["redact", str(tmp_path / "in"), str(tmp_path / "out")])
    assert "Masking has damaged the structure of cib.xml" in " ".join(result.stderr.split())
