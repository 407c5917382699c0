"""The languages of reports: gettext catalogues in locale/, made by `make translations`.

The sources are in English, which needs no catalogue.  The standard library reads the catalogues of other languages;
Babel is needed only to make them (tools/translations.py).
"""

import gettext
from collections.abc import Callable, Iterable
from functools import lru_cache
from pathlib import Path
from typing import Any, NamedTuple

from ha_report.common.translation import Phrase, Piece, pieces, translated, with_words

LOCALE = Path(__file__).parents[1] / "locale"
DOMAIN = "ha-report"
LANGUAGES = ("en", "ja")


class NoTranslation(gettext.NullTranslations):
    """Gives "" for messages that a catalogue lacks, where gettext would return the message itself."""

    def gettext(self, message: str) -> str:  # noqa: ARG002 -- gettext's own interface
        """Return the empty string."""
        return ""

    def ngettext(self, msgid1: str, msgid2: str, n: int) -> str:  # noqa: ARG002 -- gettext's own interface
        """Return the empty string."""
        return ""


class Language(NamedTuple):
    """Translates phrases into one language."""

    code: str
    catalogue: gettext.NullTranslations
    change_word: Callable[[str], str] | None = None  # is applied to each word that a phrase is filled with

    def __call__(self, template: str, /, **words: Any) -> str:
        """Return a sentence in this language."""
        return self.text(Phrase(template, **words))

    def counted(self, singular: str, plural: str, number: int, /, **words: Any) -> str:
        """Return a sentence that depends on a number in this language."""
        return self.text(Phrase.counted(singular, plural, number, **words))

    def text(self, text: str) -> str:
        """Return a text in this language; what has no translation stays as it is."""
        if self.change_word:
            text = with_words(text, self.change_word)
        if self.code != "en" and isinstance(text, Phrase):
            return translated(text, self.template)
        return str(text)

    def joined(self, texts: Iterable[str], gap: str = ", ") -> str:
        """Return the non-empty texts in this language, separated by its form of `gap`."""
        return self.text(Phrase.joined(texts, gap))

    def aside(self, remark: str) -> str:
        """Return a remark in this language's brackets, to be appended to a text; nothing for an empty one."""
        return self.text(Phrase(" ({remark})", remark=remark)) if remark else ""

    def pieces(self, text: str) -> list[Piece]:
        """Return the parts of a text, each translated if the catalogue has it."""
        if self.code == "en":
            return [Piece(str(text), known=True, gap="")]
        return list(pieces(text, self.template))

    def template(self, singular: str, plural: str | None, number: int | None) -> str | None:
        """Return the translation of a template, None if the catalogue lacks it."""
        if plural is None or number is None:
            return self.catalogue.gettext(singular) or None
        return self.catalogue.ngettext(singular, plural, number) or None

    def gettext(self, message: str) -> str:
        """Return a message of the page's templates in this language."""
        return self.catalogue.gettext(message) or message

    def ngettext(self, singular: str, plural: str, number: int) -> str:
        """Return a message of the page's templates that depends on a number in this language."""
        english = singular if number == 1 else plural
        return self.catalogue.ngettext(singular, plural, number) or english


@lru_cache(maxsize=len(LANGUAGES))
def language_of(code: str) -> Language:
    """Return a language of LANGUAGES."""
    if code == "en":
        return Language(code, NoTranslation())
    catalogue = gettext.translation(DOMAIN, LOCALE, [code])
    catalogue.add_fallback(NoTranslation())
    return Language(code, catalogue)


ENGLISH = Language("en", NoTranslation())
