"""Compiled templates are cached, and a folder that cannot be written to is no error."""

import sys

import jinja2
import pytest

from ha_report.common.translation import Phrase
from reports.html.compiled_templates import compile_templates
from reports.html.environment import environment
from reports.text.language import language_of


@pytest.fixture
def templates(tmp_path, monkeypatch):
    monkeypatch.setattr(sys, "dont_write_bytecode", False)
    (tmp_path / "page.j2").write_text("Hello {{ name }}")
    return tmp_path


def rendered(templates, name="<you>"):
    return environment(templates).get_template("page.j2").render(name=name)


def cached(templates):
    return list(templates.glob("__pycache__/*.jinja2"))


def test_a_template_is_compiled_once(templates, monkeypatch):
    assert rendered(templates) == "Hello &lt;you&gt;"
    assert len(cached(templates)) == 1
    monkeypatch.setattr(jinja2.Environment, "_generate", None)  # the compiler is gone
    assert rendered(templates) == "Hello &lt;you&gt;"


def test_a_shipped_template_needs_neither_compiler_nor_cache(templates, monkeypatch):
    (templates / "page.j2").write_text("{{ '<' }} {{ 1000 | thousands }} {{ name }}")
    compile_templates(templates, templates)
    monkeypatch.setattr(jinja2.Environment, "_generate", None)
    assert rendered(templates, "\x1b<") == "&lt; 1,000 \\x1b&lt;"
    assert cached(templates) == []


def test_an_edited_template_wins_over_the_shipped_one(templates):
    compile_templates(templates, templates)
    (templates / "page.j2").write_text("Bye {{ name }}")
    assert rendered(templates) == "Bye &lt;you&gt;"


def test_another_release_of_jinja_compiles_for_itself(templates, monkeypatch):
    compile_templates(templates, templates)
    monkeypatch.setattr(jinja2, "__version__", "9.0.0")
    rendered(templates)
    assert len(cached(templates)) == 1


@pytest.mark.parametrize("damage", [b"", b"def (", b"\0"])
def test_a_damaged_shipped_template_is_ignored(templates, damage):
    compile_templates(templates, templates)
    [path] = templates.glob("compiled/*.py")
    path.write_bytes(damage)
    assert rendered(templates) == "Hello &lt;you&gt;"


def test_a_changed_template_is_compiled_again(templates):
    rendered(templates)
    (templates / "page.j2").write_text("Bye {{ name }}")
    assert rendered(templates) == "Bye &lt;you&gt;"


@pytest.mark.parametrize("damage", [b"", b"junk", None])
def test_a_damaged_cache_is_ignored(templates, damage):
    rendered(templates)
    [path] = cached(templates)
    path.write_bytes(path.read_bytes()[:-9] if damage is None else damage)
    assert rendered(templates) == "Hello &lt;you&gt;"


def test_a_folder_that_cannot_be_written_to_is_no_error(templates):
    (templates / "__pycache__").write_text("in the way")
    assert rendered(templates) == "Hello &lt;you&gt;"


def test_nothing_is_cached_when_python_writes_no_bytecode(templates, monkeypatch):
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    rendered(templates)
    assert cached(templates) == []


@pytest.mark.parametrize(
    ("value", "text"), [(None, ""), (0, "0"), ("\x1b[2J<b>", "\\x1b[2J&lt;b&gt;"), (Phrase("Timeline"), "Timeline")]
)
def test_every_value_is_escaped_once_and_visible(templates, value, text):
    assert rendered(templates, value) == f"Hello {text}"


@pytest.mark.parametrize("source", ["{{ _('to %(x)s', x=x) }}", "{{ ngettext('to %(x)s', '', 1, x=x) }}"])
def test_words_in_translated_messages_are_escaped_and_visible(source):
    assert environment(say=language_of("en")).from_string(source).render(x="\x1b<") == "to \\x1b&lt;"
