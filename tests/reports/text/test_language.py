"""Every output uses the catalogues.  Only a release needs them complete and in step with the sources."""

import ast
import re
import runpy
from gettext import GNUTranslations
from io import BytesIO

import pytest
from babel.messages.catalog import Catalog
from babel.messages.mofile import read_mo
from babel.messages.pofile import read_po

from ha_report import demo
from ha_report.diagnosis.engine import findings_of
from ha_report.knowledge.recipes import RECIPE_FILES, recipe_for
from ha_report.reading.read_sources import read_cluster_data
from ha_report.views.build_report import build_report
from reports.exports import report_json
from reports.html import page as html
from reports.markdown import ticket
from reports.terminal import full_view as text
from reports.text.language import LANGUAGES, Language, NoTranslation, language_of
from tests.reports.html.parsed_page import Page
from tests.reports.sample_data import NO_ROUTE, VERSION, nic_none
from tests.reports.samples import SAMPLES
from tests.support.all_cases import LAB, each_case
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

TOOL = runpy.run_path(str(ROOT / "tools/translations.py"))
OTHERS = LANGUAGES[1:]
RULES = sorted((ROOT / "ha_report/diagnosis/rules").rglob("*.py"))
SPOKEN = {"title", "cause", "steps", "checks", "remedy", "verify"}  # of a Finding or a Why
STEP_BUILDERS = {"Step", "Step.run", "Step.search", "Step.caution"}
NAMES = re.compile(r"%\((\w+)\)s|\{(\w+)")


@pytest.fixture(scope="module", params=OTHERS)
def language(request):
    return request.param


@pytest.fixture(scope="module")
def catalogue(language):
    with TOOL["path_of"](language).open("rb") as file:
        return read_po(file, locale=language)


@pytest.fixture(scope="module")
def extracted():
    return TOOL["extracted"]()


def texts_of(catalogue):
    return {hashable(message.id): hashable(message.string) for message in catalogue if message.id}


def translations_of(catalogue):
    return texts_of(message for message in catalogue if TOOL["is_translated"](message) and not message.fuzzy)


def hashable(message):
    return tuple(message) if isinstance(message, list | tuple) else message or ""


@pytest.mark.translations
def test_the_catalogue_matches_the_source_templates(catalogue, extracted):
    """Otherwise: make translations."""
    assert set(texts_of(catalogue)) == set(texts_of(extracted))


@pytest.mark.translations
def test_nothing_is_left_untranslated_or_doubtful(catalogue):
    assert [message.id for message in catalogue if message.id and not TOOL["is_translated"](message)] == []
    assert [message.id for message in catalogue if message.id and message.fuzzy] == []
    assert len(texts_of(catalogue)) > 1000


@pytest.mark.translations
@pytest.mark.parametrize("agent", RECIPE_FILES)
def test_every_step_of_a_recipe_is_translated(catalogue, agent):
    steps = [step for procedure in recipe_for(agent).steps.values() for step in procedure]
    assert steps
    assert {step.text for step in steps} - set(translations_of(catalogue)) == set()


def test_the_compiled_catalogue_matches_the_translations(catalogue, language):
    """Otherwise: make translations."""
    with TOOL["path_of"](language).with_suffix(".mo").open("rb") as file:
        compiled = texts_of(read_mo(file))
    assert compiled == translations_of(catalogue)


@pytest.mark.parametrize("is_listed", [True, False], ids=["empty entries", "no entries"])
def test_a_sentence_without_a_translation_stays_english(is_listed):
    catalogue = Catalog(locale="ja", fuzzy=False)
    catalogue.add("Cause", "原因")
    if is_listed:
        catalogue.add("{node} is new", "")
        catalogue.add(("{count} disk", "{count} disks"), ("",))
    say = Language("ja", GNUTranslations(BytesIO(TOOL["compiled"](catalogue))))
    say.catalogue.add_fallback(NoTranslation())
    assert say("Cause") == "原因"
    assert say("{node} is new", node="red") == "red is new"
    assert say.counted("{count} disk", "{count} disks", 3) == "3 disks"


def names_in(texts):
    found = {
        entry or other
        for text in ([texts] if isinstance(texts, str) else texts)
        for entry, other in NAMES.findall(text)
    }
    return found - {"count", "num"}  # English says "once", and "it is" of one thing


def test_every_translation_keeps_the_placeholders(catalogue):
    wrong = {
        key: value
        for key, value in translations_of(catalogue).items()
        if names_in(key) != names_in(value) or len(re.findall(r"\{", str(value))) != str(value).count("}")
    }
    assert wrong == {}


def parts_of(node):
    """Return what a call is given, and what a formatted string is made of."""
    return list(ast.walk(node))[1:] if isinstance(node, ast.Call | ast.JoinedStr) else []


def unspoken(path):
    """Yield the lines of texts that a rule says, and that no language could say otherwise."""
    for node in ast.walk(ast.parse(path.read_text())):
        if isinstance(node, ast.Call) and ast.unparse(node.func) in STEP_BUILDERS:
            yield from (f"{path.name}:{text.lineno}" for text in node.args[:1] if is_sentence(text))
        if isinstance(node, ast.keyword) and node.arg in SPOKEN:
            inside = {id(below) for entry in ast.walk(node.value) for below in parts_of(entry)}
            yield from (
                f"{path.name}:{text.lineno}"
                for text in ast.walk(node.value)
                if id(text) not in inside and is_sentence(text)
            )


def is_sentence(node):
    if isinstance(node, ast.JoinedStr):
        node = node.values[0]
    return (
        isinstance(node, ast.Constant)
        and isinstance(node.value, str)
        and " " in node.value
        and re.search("[A-Za-z]", node.value) is not None
    )


def test_every_sentence_of_a_rule_is_translatable():
    assert RULES
    assert [place for path in RULES for place in unspoken(path)] == []


def test_no_template_is_an_f_string():
    """No catalogue could have it."""
    paths = [path for package in ("ha_report", "reports") for path in (ROOT / package).rglob("*.py")]
    assert paths
    assert [path.name for path in paths if re.search(r"\bPhrase\(\s*f[\"']", path.read_text("utf-8"))] == []


def test_a_sentence_that_is_no_phrase_is_found(tmp_path):
    path = tmp_path / "rule_definition.py"
    path.write_text(
        'Why(title="It failed", cause=Phrase("It is gone"),\nsteps=(Step(Phrase("Do this.")), Step("Do that.")))'
    )
    assert list(unspoken(path)) == ["rule_definition.py:1", "rule_definition.py:2"]


@pytest.fixture(scope="module", params=demo.SAMPLES)
def report(request):
    with read_cluster_data((str(demo.path(request.param)),), None, lambda *_: None) as (data, _):
        return build_report(data, findings_of(data), version=VERSION)


@pytest.mark.translations
def test_every_finding_and_step_of_the_samples_is_translated_into_every_language(report, language):
    say = language_of(language)
    texts = [text for entry in report.findings for text in (entry.title, entry.cause, *entry.remedy, *entry.verify)]
    texts += [step.sentence for step in report.story]
    unknown = [
        piece.text for text in texts if not text.startswith("$ ") for piece in say.pieces(text) if not piece.known
    ]
    assert len(texts) > 10
    assert unknown == []


@pytest.mark.translations
def test_page_markdown_and_terminal_are_japanese_and_json_stays_english(report):
    before = report_json.render(report)
    page = Page(html.render(report, "ja"))
    assert [attrs["lang"] for attrs in page.of("html")] == ["ja"]
    for output in (
        page.texts["h1"],
        ticket.render(report, "ja"),
        "\n".join(text.lines(report, colour=False, language="ja")),
    ):
        assert re.search("[ぁ-ん]", output)
    assert report_json.render(report) == before
    assert not re.search("[ぁ-ん]", before)


def test_the_commands_are_the_same_in_every_language():
    report = build_report(nic_none(), [NO_ROUTE], version=VERSION)
    command = "crm_resource --cleanup --resource r_ip --node node02"
    for language in LANGUAGES:
        assert f"<code>{command}</code>" in re.sub("</?span.*?>", "", html.render(report, language))
        assert command in ticket.render(report, language)


def test_what_only_english_has_is_marked_as_english():
    page = html.render(build_report(nic_none(), [NO_ROUTE], version=VERSION), "ja")
    assert f'<h1 id="sentence-0"><span lang="en">{NO_ROUTE.title}</span></h1>' in page
    assert 'lang="en"' not in html.render(build_report(nic_none(), [NO_ROUTE], version=VERSION)).split("<body")[1]


@pytest.mark.parametrize("name", SAMPLES)
def test_every_sample_can_be_reported_in_japanese(name):
    report = build_report(*SAMPLES[name](), version=VERSION)
    page = Page(html.render(report, "ja"))
    assert (page.unbalanced, page.stack) == ([], [])
    assert ticket.render(report, "ja")
    assert all("\x1b" not in line for line in text.lines(report, colour=False, language="ja"))


@pytest.mark.translations
@pytest.mark.lab
@each_case(name for name in LAB if name.startswith("lab/captures/"))
def test_every_finding_of_the_lab_is_translated_into_every_language(case):
    texts = [text for entry in case.findings for text in (entry.title, entry.cause, *entry.remedy, *entry.verify)]
    sentences = [text for text in texts if not text.startswith("$ ")]
    for say in map(language_of, OTHERS):
        assert [piece.text for sentence in sentences for piece in say.pieces(sentence) if not piece.known] == []
