"""Updates the catalogues in reports/locale: extracts the texts of the program, merges and compiles them.

Run `make translations`, translate the empty entries of the .po files, and run it again.  Texts are in `_()` and `ngettext()`
of templates, in the first argument of Phrase and of a Language in Python, and in the tables that `texts_in_tables` lists.
"""
# ruff: noqa: INP001, T201 - a script, no package

import sys
from collections.abc import Iterator
from contextlib import redirect_stderr
from copy import deepcopy
from io import BytesIO, StringIO
from pathlib import Path

from babel.messages.catalog import Catalog, Message
from babel.messages.extract import extract_from_dir
from babel.messages.mofile import write_mo
from babel.messages.pofile import read_po, write_po

# Python looks for modules in the folder of a script, not in the checkout.
sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from ha_report.answer import healthy_headline
from ha_report.cluster.model import changes as model
from ha_report.common import translation
from ha_report.common.phrases import _UNITS
from ha_report.diagnosis.checks.run import SUBJECTS
from ha_report.knowledge.base import built_in_symptoms, known_issues, refusals
from ha_report.knowledge.checks import check_texts
from ha_report.knowledge.first_checks import all_first_checks
from ha_report.knowledge.recipes import RECIPE_FILES
from ha_report.knowledge.toml_files import read_data_file
from reports.markdown import details, mermaid_gantt
from reports.terminal import full_view
from reports.text.language import DOMAIN, LANGUAGES, LOCALE
from reports.timeline import terminal_plot

ROOT = Path(__file__).resolve().parent.parent
KEYWORDS = {"_": None, "gettext": None, "ngettext": (1, 2), "Phrase": None, "say": None, "counted": (1, 2)}
METHODS = [("reports/templates/fleet*", "ignore"),
           ("reports/templates/**.j2", "jinja2"), ("installers/web/words.j2", "jinja2"),
           ("reports/**.py", "python"), ("ha_report/**.py", "python"),
           ("parsers/choose_year_and_zone.py", "python"), ("collectors/fence_trial.py", "python")]  # fmt: skip
COUNTED = ("file", "operation", "ping", "time")  # nouns that rules count
CONFIDENCES, SEVERITIES = ("certain", "likely"), ("error", "warning", "notice")
# Babel warns of an f-string in any argument, as in `count=f"{count:,}"`, and of `Phrase("")`.  Neither is a text to
# translate.  A test forbids an f-string as the template.
HARMLESS_WARNINGS = ("Skipping f-string with substitutions", "Empty msgid")


def texts_in_tables() -> Iterator[tuple[str, str | tuple[str, str]]]:
    """Yield the file and the text of each entry of tables, which no call contains."""
    yield "ha_report/common/translation.py", translation.MISSING_VALUE
    yield from (("ha_report/common/translation.py", mark) for mark in translation.PUNCTUATION)
    yield from (("ha_report/common/phrases.py", text) for _, text in _UNITS)
    changes = (*model.SENTENCES.values(), *model.SENTENCES_WITH_USER.values(), model.FALLBACK_SENTENCE)
    yield from (("ha_report/cluster/model/changes.py", text) for text in changes)
    counted = (
        *healthy_headline.SEVERITY_COUNT_TEXTS.values(),
        healthy_headline.NO_FAILURE,
        healthy_headline.NO_CLUSTER,
    )
    yield from (("ha_report/answer/healthy_headline.py", pair) for pair in counted)
    yield from (("reports/timeline/terminal_plot.py", text) for text in terminal_plot.SIGN_MEANINGS.values())
    texts = (*CONFIDENCES, *SEVERITIES, "yes", "no", details.MORE_STEPS)
    yield from (("reports/markdown/details.py", text) for text in texts)
    chart = (*mermaid_gantt.STATE_TEXTS.values(), *mermaid_gantt.MARK_TEXTS.values())
    yield from (("reports/markdown/mermaid_gantt.py", text) for text in chart)
    yield from (
        ("reports/terminal/full_view.py", pair)
        for name, pair in vars(full_view).items()
        if name.startswith("MORE_") and name != "MORE_LANES"
    )


def texts_of_diagnosis() -> Iterator[tuple[str, str | tuple[str, str]]]:
    """Yield the file and the text of each sentence in the rows of symptoms, checks and known issues."""
    for subject in SUBJECTS:
        texts = (text for check in check_texts(subject).values() for text in check.sentences())
        yield from ((f"ha_report/knowledge/data/checks/{subject}.toml", text) for text in texts)
    for row in built_in_symptoms():
        yield from ((f"ha_report/knowledge/data/{row.file}", text) for text in row.sentences)
    checks = (step for steps in all_first_checks().values() for step in steps)
    yield from (("ha_report/knowledge/data/first_checks.toml", step.sentence) for step in checks)
    yield from (("ha_report/knowledge/data/refusals.toml", text) for row in refusals() for text in (row.why, row.step))
    yield from (("ha_report/knowledge/data/known_issues.toml", issue.what) for issue in known_issues())
    yield from (("ha_report/diagnosis/rules", (f"{{count}} {noun}", f"{{count}} {noun}s")) for noun in COUNTED)


def texts_of_recipes() -> Iterator[tuple[str, str]]:
    """Yield the file and the sentence of each step of a recipe."""
    for name in sorted({"common", *RECIPE_FILES.values()}):
        file = f"recipes/{name}.toml"
        for step in read_data_file(file)["steps"].values():
            yield f"ha_report/knowledge/data/{file}", step["text"]


def extracted() -> Catalog:
    """Return all texts of the program, with their files."""
    catalogue = Catalog(project="ha-report", charset="utf-8", fuzzy=False)
    options = {"jinja2": {"extensions": "jinja2.ext.i18n", "trimmed": "true", "silent": "false"}}
    messages = extract_from_dir(ROOT, METHODS, options, KEYWORDS, comment_tags=("Translators:",))
    for name, _line, message, comments, _context in messages:
        # No line numbers: every change of a file would change the catalogues.
        catalogue.add(message, locations=[(name, None)], auto_comments=comments)
    for place, message in (*texts_in_tables(), *texts_of_diagnosis(), *texts_of_recipes()):
        catalogue.add(message, locations=[(place, None)])
    return catalogue


def path_of(language: str) -> Path:
    """Return the catalogue of a language."""
    return LOCALE / language / "LC_MESSAGES" / f"{DOMAIN}.po"


def merged(language: str, texts: Catalog) -> Catalog:
    """Return the catalogue of a language with all texts of the program, and no others."""
    path = path_of(language)
    known = read_po(BytesIO(path.read_bytes()), locale=language) if path.exists() else Catalog(locale=language)
    known.update(texts, no_fuzzy_matching=True, update_creation_date=False)
    known.obsolete.clear()
    known.project, known.fuzzy = "ha-report", False
    known.header_comment = (
        f"# The texts of ha-report in {known.locale.get_language_name('en')}; written by `make translations`."
    )
    return known


def written(catalogue: Catalog) -> bytes:
    """Return the text of a catalogue."""
    out = BytesIO()
    write_po(out, catalogue, width=0, sort_output=True, omit_header=False, include_previous=False)
    return out.getvalue()


def compiled(catalogue: Catalog) -> bytes:
    """Return a catalogue as gettext reads it."""
    translated = deepcopy(catalogue)
    for message in catalogue:
        if not is_translated(message):  # Babel would fill an empty plural with the English singular
            translated.delete(message.id)
    out = BytesIO()
    write_mo(out, translated)
    return out.getvalue()


def is_translated(message: Message) -> bool:
    """Say whether a message has all its translations."""
    return bool(message.string) and all([message.string] if isinstance(message.string, str) else message.string)


def main() -> None:
    """Write the catalogues, and print how many texts are not translated."""
    with redirect_stderr(StringIO()) as warnings:
        texts = extracted()
    for warning in warnings.getvalue().splitlines():
        if not any(harmless in warning for harmless in HARMLESS_WARNINGS):
            print(warning, file=sys.stderr)
    for language in LANGUAGES[1:]:
        catalogue = merged(language, texts)
        path = path_of(language)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(written(catalogue))
        path.with_suffix(".mo").write_bytes(compiled(catalogue))
        left = sum(not is_translated(message) for message in catalogue if message.id)
        print(f"{path.relative_to(ROOT)}: {len(catalogue)} messages, {left} not translated")


if __name__ == "__main__":
    main()
