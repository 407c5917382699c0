"""No silencing: what one part of a paste tells alone is still told when another part is added.

The added part is another stored paste.  It is about other resources, stands first, and is dated a day earlier, so it
can hardly show that the trouble is over.
"""

import random
import re
from functools import cache

from ha_report.history.periods import history_of
from ha_report.results.claim import Topic
from parsers.status.recognise import looks_like_status
from tests.support.cluster_data import set_date
from tests.support.small_cases import PASTES

# The days on which the pastes were made up, and the days before them.
DAYS_BEFORE = {"May  4": "May  3", "Nov 23": "Nov 22"}
TIME_OF_DAY = re.compile(r"\d\d:\d\d:\d\d")
TEXTS = {
    name: text
    for name, paste in PASTES.items()
    for file, text in paste.files.items()
    if len(paste.files) == 1 and "/" not in file
}


@cache
def day_of(text):
    """Return the day of all times in a text; "" if it has no time, and None if it has other days."""
    dated_lines = [line for line in text.splitlines() if TIME_OF_DAY.search(line)]
    if not dated_lines:
        return ""
    return next((day for day in DAYS_BEFORE if all(day in line for line in dated_lines)), None)


def a_day_earlier(text):
    for day, before in DAYS_BEFORE.items():
        text = text.replace(f"Mon {day}", f"Sun {before}").replace(day, before)
    return text


PARTS = [name for name, text in TEXTS.items() if day_of(text) is not None]


def may_be_added(added, text, resources):
    """Say whether a part cannot show that the troubles of a text are over or wrong."""
    if looks_like_status(added) and (looks_like_status(text) or not day_of(added) or not day_of(text)):
        return False  # either may be the present state
    if day_of(added) and day_of(text) and day_of(added) != day_of(text):
        return False  # the logs have no years
    return not any(re.search(rf"\b{re.escape(name)}(?![a-z])", added) for name in resources)


def added_parts(case, count):
    """Return the names of the pastes to add.  The names decide, so a new paste changes few pairs."""
    text, resources = TEXTS[case.name], list(history_of(case.data).periods)
    others = sorted(PARTS, key=lambda name: random.Random(case.name + name).random())  # noqa: S311 - no secret
    fitting = (name for name in others if name != case.name and may_be_added(TEXTS[name], text, resources))
    return [name for name, _ in zip(fitting, range(count), strict=False)]


def news_of(case):
    """Return the finding of the headline, if that is a trouble."""
    finding = case.report.answer.headline.finding if case.data else None
    if finding is None or finding.severity == "notice" or finding.claim.topic is Topic.MISSING_DATA:
        return None
    return finding


def lasts(case, finding):
    """Say whether the files show that a trouble holds at their end, and not just fail to show that it is over."""
    return finding.claim.over_us is None and bool(finding.claim.outages or lasting_facts(case, finding))


def quoted_lines(finding):
    """Return the text of each line that a finding, or a repeat that it sums up, rests on."""
    lines = set()
    for each in (finding, *finding.links.repeats):
        lines.update(line.text for line in each.evidence)
        lines.update(line.text for part in each.wording.parts for line in part.proof)
    return lines


def tells(finding, news):
    is_same = (finding.rule, finding.symptom, finding.resource, finding.node) == (
        news.rule,
        news.symptom,
        news.resource,
        news.node,
    )
    return is_same or not quoted_lines(finding).isdisjoint(line.text for line in news.evidence)


def first_screen_findings(answer):
    headlines = [answer.headline, *(block.headline for block in answer.blocks)]
    related = [trouble.finding for trouble in answer.related_troubles]
    return [*(headline.finding for headline in headlines if headline.finding), *related, *answer.other_troubles]


def lasting_facts(case, finding):
    """Return the kind and subject of each fact of a finding that holds at the end of the files."""
    own = {*finding.claim.facts, *finding.claim.stated}
    return {(fact.kind, fact.node, fact.resource) for fact, _ in case.report.facts if fact.id in own and fact.lasts}


def is_on_first_screen(case, news, report):
    """Say whether a screen has the finding, or states what lasts of it among its state lines and events."""
    answer = report.answer
    if any(tells(each, news) for each in first_screen_findings(answer)):
        return True
    shown = {fact_id for line in answer.state_lines if line.kind == "bad" for fact_id in line.facts}
    shown.update(fact_id for link in answer.events for fact_id in link.statement.facts)
    stated = {(fact.kind, fact.node, fact.resource) for fact, _ in report.facts if fact.id in shown}
    return not stated.isdisjoint(lasting_facts(case, news))


def silenced(case, added):
    """Yield how the news of a paste is lost beside another."""
    news = news_of(case)
    with case.copy() as folder:
        [path] = folder.iterdir()
        path.unlink()
        (folder / "paste.txt").write_text(f"{a_day_earlier(TEXTS[added])}\n{TEXTS[case.name]}", encoding="utf-8")
        set_date(folder)
        with case.read(folder) as both:
            if is_on_first_screen(case, news, both.report):
                return
            if not any(tells(finding, news) for finding in both.findings):
                yield f"{news.rule} is not told beside {added}"
            elif lasts(case, news):
                yield f"{news.rule} is not on the first screen beside {added}"
