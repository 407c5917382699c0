"""Finds flaws in the text of the default screen, which must not be wrapped."""

import re
from collections.abc import Sequence

LONGEST_HEADLINE = 160
REPEATED_WORDS = 8

_CITATION = re.compile(r"\s+\S+:\d+$")
_CITED_LINE = re.compile(r"  “.*”  \S+:\d+$")
_LABEL = re.compile(r"  \[[^][]*\]$")
_ABOUT_COMMAND = re.compile(r"\s*(\$ |The cluster then )")
_RAW = re.compile(r".{0,30}(\\n|#012|ocf-exit-reason:|\w\[\d+\]: +(notice|error|warning|crit):).{0,30}")
_CHORE = re.compile(r"Read what .{0,40} wrote.*|\$ (tail|less|journalctl) .*")
_TWO_CONDITIONS = re.compile(r"(Only if|If|Unless) [^:.]*: (If|Unless|Only if) .{0,30}")


def wording_flaws(screen: str, headlines: Sequence[str], *, has_service_logs: bool) -> dict[str, str]:
    """Return an example of each kind of flaw.  `headlines` are the lines of the screen that state a cause."""
    prose = [_LABEL.sub("", line) for line in screen.splitlines() if not _ABOUT_COMMAND.match(line)]
    examples = {
        "raw": _first_match(_RAW, "\n".join(line for line in prose if not _CITED_LINE.match(line))),
        "cut": next((line for line in headlines if "…" in line), None),
        "long": next((line for line in headlines if len(line) > LONGEST_HEADLINE), None),
        "twice": _repeated_words(prose),
        "clash": _contradiction(screen.partition("\n\n")[0]),
        "chore": _first_match(_CHORE, screen) if has_service_logs else None,
        "tangle": _first_match(_TWO_CONDITIONS, screen),
    }
    return {kind: example for kind, example in examples.items() if example}


def _first_match(pattern: re.Pattern[str], text: str) -> str | None:
    match = pattern.search(text)
    return match[0] if match else None


def _repeated_words(lines: Sequence[str]) -> str | None:
    first_lines: dict[str, int] = {}
    for number, line in enumerate(lines):
        words = re.findall(r"[\w/.-]*\w", _CITATION.sub("", line).lower())
        for start in range(len(words) - REPEATED_WORDS + 1):
            run = " ".join(words[start : start + REPEATED_WORDS])
            if first_lines.setdefault(run, number) != number:
                return run
    return None


def _contradiction(state: str) -> str | None:
    all_running = re.search(r"\b(\d+) of \1 resources running", state)
    if all_running and "Down now" in state:
        return all_running[0]
    if now := re.search(r"as of (\S+ )(\S+)", state):
        for since in re.finditer(r"since (?:about )?(\d{4}-\S+ )?(\d\d:\d\d:\d\d)", state):
            if (since[1] or now[1], since[2]) > now.groups():
                return f"{since[0]}, {now[0]}"
    return None
