"""Tells what a person wrote around a pasted log, or in a file of notes, from what a program printed.

The tests are for lines without the header of a log: programs say "we" and ask questions, too.
"""

from ha_report.common.safe_regex import lazy_compile

_MAX_LENGTH = 600  # characters that are searched
# What people put above and below an excerpt, or above their signature.
_DIVIDER = lazy_compile(
    r"(?i)\s*(?:[-=_*~#]{4,}|-- ?|```\w*|[-=<\[ ]{1,80}(?:snip|snap|cut(?: here)?|8<|>8|/?code)[-=>\] ]{1,80})\s*"
)
_PERSONAL_WORDS = lazy_compile(
    r"(?<![\w/'\"=-])(?:I(?:'(?:m|ve|d|ll))?(?= [a-z])|[Mm]y(?= [a-z])|[Ww]e(?:'(?:re|ve|d|ll))?(?= [a-z])|[Oo]ur(?= [a-z]))"
    r"|(?i:\b(?:yesterday|today|tonight|tomorrow|last (?:night|week)|this (?:morning|afternoon|evening)|colleagues?"
    r"|any(?:one|body)|some(?:one|body) (?:said|says|told)|any (?:ideas?|hints?|help|clues?|suggestions?)|no luck|according to (?:the )?[a-z]+\W*$"
    r"|think|thinks|guess|guesses|suspects?|reckons?|believes?|the \w+ team)\b)"
)
_BEGINNING_OF_NOTE = lazy_compile(
    r"(?i)\s*(?:(?:hi|hello|dear|good (?:morning|afternoon|evening)|(?:many )?thanks|thank you|cheers)\b"
    r"|(?:(?:best|kind) )?regards\b|(?:todo|to do|p\.?s\.?|question|idea|theory|next steps?):|notes? (?:on|from|for|of) "
    r"|(?:[-*] )?(?:~|ca\.? |about |around |at )?\d{1,2}:\d\d(?: ?[ap]m)?(?::| -)? [a-z])"
)
# Words alone, without a path, a number or a quotation: a program's sentence names its object.
_PLAIN_SENTENCE = lazy_compile(r"[A-Z][A-Za-z']*(?:[,.]? [A-Za-z][A-Za-z'-]*){6,}[.?!]\s*")
_SMALL_WORD = lazy_compile(r"(?i)\b(?:the|this|that|it|is|was|were|did|and|but|so|since|after|then|what|why|how|in)\b")
_FEWEST_SMALL_WORDS = 4
_FILE_OF_NOTES = lazy_compile(r"(?i)(?:^|[/_. -])(?:notes?|readme|todo|handover|meeting[_. -]minutes)(?:[_. -][^/]*)?$")
_FILE_OF_LOG = lazy_compile(r"(?i)\.log(?:[.-]\d{1,10})?(?:\.(?:gz|bz2|xz|zst))?$")  # a service may be named "notes"


def is_divider(text: str) -> bool:
    """Say whether a line only sets an excerpt apart from the text around it."""
    return _DIVIDER.fullmatch(text[:_MAX_LENGTH]) is not None


def is_prose(text: str) -> bool:
    """Say whether a line without a header reads as a person's: a greeting, a guess, a diary's entry, or in the first person."""
    head = text[:_MAX_LENGTH]
    return bool(_BEGINNING_OF_NOTE.match(head) or _PERSONAL_WORDS.search(head))


def is_plain_sentence(text: str) -> bool:
    """Say whether a line is a sentence of everyday words.  Below a command, it may still be a program's."""
    is_sentence = _PLAIN_SENTENCE.fullmatch(text[:_MAX_LENGTH]) is not None
    return is_sentence and len(_SMALL_WORD.findall(text)) >= _FEWEST_SMALL_WORDS


def is_file_of_notes(path: str) -> bool:
    """Say whether the name of a file says that a person wrote it."""
    return bool(_FILE_OF_NOTES.search(path)) and not _FILE_OF_LOG.search(path)
