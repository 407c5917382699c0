"""The Jinja environment of every page: the templates, how values are printed, and a cache of compiled templates."""

import base64
import hashlib
import sys
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import cache, lru_cache, partial
from importlib.machinery import SourceFileLoader
from pathlib import Path
from typing import Any, NamedTuple

import jinja2
from jinja2.bccache import Bucket
from markupsafe import Markup, escape

from ha_report import __version__
from reports.findings.step_layout import step_items
from reports.html.command_boxes import command_boxes
from reports.html.compiled_templates import bare_environment, compiled_path
from reports.html.markup import breakable, phrase, prose, unbroken
from reports.text.control_characters import encodable, visible
from reports.text.formatting import list_text
from reports.text.language import ENGLISH, Language

TEMPLATES = Path(__file__).parents[1] / "templates"


class Asset(NamedTuple):
    """An inline style sheet or script, with its hash for the Content-Security-Policy."""

    text: Markup
    hash: str


class TemplateCache(jinja2.FileSystemBytecodeCache):
    """Loads the compiled templates of the wheel, and caches others in __pycache__: compiling is slower than rendering.

    Jinja's own class fails where the folder cannot be written to or holds a damaged file: here the templates are
    compiled again.  With PYTHONDONTWRITEBYTECODE nothing is written.
    """

    def __init__(self, templates: Path) -> None:
        super().__init__(str(templates / "__pycache__"), f"page-{__version__}-%s.jinja2")
        self._templates = templates

    def get_bucket(self, environment: jinja2.Environment, name: str, filename: str | None, source: str) -> Bucket:
        """Return the code that was shipped for exactly this source, or else what the cache has."""
        path = compiled_path(self._templates, name, source)
        with suppress(OSError, ValueError, EOFError, SyntaxError, ImportError):
            code = SourceFileLoader(path.stem, str(path)).get_code(path.stem)
            if code and "debug_info" in code.co_names:  # its last statement, so the file is whole
                bucket = Bucket(environment, path.stem, checksum="")
                bucket.code = code.replace(co_filename=filename or name)  # tracebacks quote the template
                return bucket
        return super().get_bucket(environment, name, filename, source)

    def load_bytecode(self, bucket: Bucket) -> None:
        """Read a compiled template, if there is a valid one."""
        try:
            super().load_bytecode(bucket)
        except OSError, ValueError, EOFError, TypeError:
            bucket.reset()

    def dump_bytecode(self, bucket: Bucket) -> None:
        """Write a compiled template, if that is possible."""
        if sys.dont_write_bytecode:
            return
        with suppress(OSError):
            Path(self.directory).mkdir(exist_ok=True)
            super().dump_bytecode(bucket)


def environment(templates: Path = TEMPLATES, say: Language = ENGLISH) -> jinja2.Environment:
    """Return an environment that escapes every value, translates it, and makes control characters visible."""
    jinja = bare_environment(templates, finalize=partial(printable, say=say))
    jinja.bytecode_cache = TemplateCache(templates)
    jinja.filters |= {"thousands": "{:,}".format, "listed": list_text, "breakable": breakable, "unbroken": unbroken}
    jinja.filters.update(boxes=command_boxes, step_items=step_items)
    jinja.filters |= {"prose": partial(prose, say=say), "phrase": partial(phrase, say=say)}
    jinja.globals |= _gettext_functions(say) | {"language": say.code}
    jinja.globals["cached"] = lru_cache(maxsize=None, typed=True)  # typed: a Phrase is equal to its English text
    return jinja


def render_page(template: jinja2.Template, styles: Sequence[str], scripts: Sequence[str] = (), **values: Any) -> str:
    """Return the text of a page, with the style sheets and scripts of these names in it."""
    return encodable(template.render(values, styles=[*map(load_asset, styles)], scripts=[*map(load_asset, scripts)]))


def load_asset(name: str) -> Asset:
    """Return a style sheet or script of this package, without indentation and lines of comment.

    It must contain neither its own end tag nor a string of several lines.
    """
    folder = "styles" if name.endswith(".css") else "scripts"
    lines = (line.strip() for line in (TEMPLATES / folder / name).read_text(encoding="utf-8").splitlines())
    text = "".join(f"{line}\n" for line in lines if line and not line.startswith("// "))
    digest = base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()
    return Asset(Markup(text), f"'sha256-{digest}'")  # noqa: S704 -- a file of this package, and no input


def printable(value: Any, say: Language = ENGLISH) -> Any:
    """Return a value as a template prints it, not escaped yet: in its language, without control characters; "" for None."""
    if isinstance(value, Markup):
        return value
    if isinstance(value, str):
        if say.code == ENGLISH.code:
            return visible(value)
        return visible(say.text(value))
    return "" if value is None else value


def escaped(value: Any, say: Language = ENGLISH) -> Markup:
    """Return a value translated and escaped, for code that writes HTML without a template."""
    text = printable(value, say)
    return _escaped_string(text) if type(text) is str else escape(text)


@lru_cache(maxsize=1024)  # a page repeats a few names thousands of times
def _escaped_string(text: str) -> Markup:
    return escape(text)


def _gettext_functions(say: Language) -> dict[str, Callable[..., Markup]]:
    """Return the functions that templates translate with.

    Those of Jinja's extension insert words as they are; words from logs have to pass `printable` first.
    """

    @cache  # a page asks for the same few hundred messages thousands of times
    def translation(message: str) -> Markup:
        return Markup(say.gettext(message))  # noqa: S704 -- a message of the templates

    @cache
    def without_words(message: str) -> Markup:
        return translation(message) % {}

    def gettext(message: str, /, **words: Any) -> Markup:
        if not words:
            return without_words(message)
        return translation(message) % {name: printable(word, say) for name, word in words.items()}

    def ngettext(singular: str, plural: str, num: int, /, **words: Any) -> Markup:
        message = Markup(say.ngettext(singular, plural, num))  # noqa: S704 -- as above
        return message % {name: printable(word, say) for name, word in ({"num": num} | words).items()}

    return {"_": gettext, "ngettext": ngettext}
