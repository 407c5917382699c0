"""What a report shows as a quotation stands in the lines that it cites."""

import re

from ha_report.answer.chosen_evidence import with_evidence
from ha_report.cluster.model.core import Source
from ha_report.common.translation import Phrase


def words_of(text):
    return re.findall(r"[^\W_]+", re.sub(r"&#?\w{2,4};|#0\d\d|\\+[nrt]|\x1b\[[\d;]*m", " ", text))


def stands_in(quotation, text):
    """Each clause is there word for word; a quotation joins lines with punctuation, and leaves out with "…"."""
    quotation = re.sub(r"&#?\w{2,4};", " ", quotation)  # the semicolon of an entity ends no clause
    clauses = re.split(r"…|[;:,.] |\n|\*{6}\S*", quotation)
    lines = ["".join(words_of(line)) for line in text.split("\n")]
    letters = ("".join(words_of(clause)) for clause in clauses)
    return all(
        each in "".join(lines) or any(runs_over(each, lines[first:]) for first in range(len(lines))) for each in letters
    )


def runs_over(letters, lines):
    """A clause ends one line and goes on in the next, after that line's header."""
    for line in lines:
        if letters in line:
            return True
        taken = max(count for count in range(len(letters)) if line.endswith(letters[:count]))
        if not taken:
            return False
        letters = letters[taken:]
    return False


def quotations_in(title):
    """Yield the texts of several words that were filled into a title.  Our own words are phrases, so these are a program's."""
    if isinstance(title, Phrase):
        for part in (*title.parts, *title.words.values()):
            yield from quotations_in(part)
    elif isinstance(title, str) and re.search(r"[A-Za-z]{2} [a-z]+ [a-z]{2}", title):
        yield title


def misquotations(case):
    for finding in with_evidence(case.data, case.findings):
        quotations = [(part.words, part.proof) for part in finding.wording.parts if part.words]
        quotations += [(line.text, [line]) for line in finding.evidence]
        cited = {*finding.evidence, *(line for part in finding.wording.parts for line in part.proof)}
        quotations += [(words, cited) for words in quotations_in(finding.title)]
        if finding.observed:
            clues = (*finding.observed.said, *finding.observed.unusual)
            quotations += [(clue.text, clue.proof) for clue in clues if clue.program]
        for words, lines in quotations:
            sources = sorted(Source(line.file, line.line) for line in lines)
            if not stands_in(words, "\n".join(case.data.quotes.evidence(source).text for source in sources)):
                yield f"{finding.rule}: {words!r} is not in {sources}"
