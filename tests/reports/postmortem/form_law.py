"""What every postmortem must share with the list.  It needs no labels."""

import re

from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.incidents.chain.model import ChainRole
from ha_report.views.postmortem.title import LONGEST_TITLE
from ha_report.wording.times import for_how_long
from reports.findings.chain_texts import WHY_IT_LASTED, link_text

SECONDS = {"s": 1, "min": 60, "h": 3600, "days": 86400}
MAX_ROUNDING = 1.4  # the figures may differ by a quarter, and their middle is rounded to whole minutes


def differences_from_list(report):
    """Yield how the drafts of a report fail to be the form, with the cause and the downtime of their rows."""
    for draft, entry in (
        (report.postmortem, report.main_incident),
        *((tab.postmortem, tab.entry) for tab in report.tabs),
    ):
        if not (entry or draft.form):
            continue
        yield from (f"an empty row: {row}" for row in draft.form if not row.contents)
        if len(draft.title) > LONGEST_TITLE:
            yield f"a long title: {draft.title}"
        if entry:
            yield from differences_from_row(draft, entry)
    for answer, entry in ((report.answer, report.main_incident), *((tab.answer, tab.entry) for tab in report.tabs)):
        if entry:
            yield from differences_from_headline(answer.from_first_fault.headline, entry.chain.fault)
            yield from differences_from_notes(answer, entry)
    yield from differences_in_names(report)
    yield from unproved_certainties(report)
    if not report.main_incident:
        yield from differences_from_unnoticed(report)


def differences_in_names(report):
    """The screen calls a service that is down by the name in its row.  The stopped parts may follow that name."""
    entry = report.main_incident
    if not (entry and entry.so_far):
        return
    service, name = entry.downtimes[0].service, entry.names[0]
    for shown in (shown for line in report.answer.state_lines if line.trouble == "down" for shown in line.names):
        shown_service = shown.words.get("service") if isinstance(shown, Phrase) else shown
        if shown_service == service and re.split(r" \((?:only|at least) ", shown)[0] != name:
            yield f"the screen has {shown!r}, the list {name!r}"


def unproved_certainties(report):
    """A cause is called certain only if it has a line of the files as its proof."""
    for link in (link for entry in report.incidents for link in entry.chain.links):
        if link.claim is not None and link.confidence == "certain" and not link.proof:
            yield f"certain, although no line shows it: {link.text}"


def differences_from_headline(headline, fault):
    """The screen and the page have the fault of the chain: the same finding, or else the same sentence."""
    if headline.finding and not headline.missing_spare:
        numbers = [each.number for each in (headline.finding, *headline.finding.links.repeats)]
        is_same = fault.claim in numbers
    else:
        is_same = fault.text.startswith(headline.text)
    if not is_same:
        yield f"the screen has {headline.text!r}, the chain {fault.text!r}"


def differences_from_notes(answer, entry):
    """Under "Why it lasted", the screen has nothing but obstacles of the chain, and of a past incident all findings."""
    note = dict(answer.notes).get(WHY_IT_LASTED, "")
    shown = {finding.number for finding in answer.findings}
    for link in sorted(entry.chain.of_role(ChainRole.OBSTACLE), key=lambda link: -len(link.text)):
        if link_text(link) in note:
            note = note.replace(link_text(link), "")
        elif not (entry.lasts or link.claim is None or link.claim in shown):
            yield f"the screen lacks {link.text!r}"
    if note.strip(". "):
        yield f"only the screen has {note!r}"


def differences_from_unnoticed(report):
    """The outage of a finding on a running service is among the rows that the cluster did not notice."""
    finding = report.headline.finding
    if finding is None or finding.rule not in ("clients-refused", "service-not-serving"):
        return
    impact = report.postmortem.form[0].contents
    rows = [row for row in report.overview.unnoticed if row.account[-1].node == finding.node]
    if finding.claim.over_us is None:  # an outage that is over is another trouble
        rows = [row for row in rows if row.end is None]
    figures = [rf"{re.escape(row.name)} [a-z ]+ down ?{re.escape(for_how_long(row.elapsed))}" for row in rows]
    if rows and not any(re.match(figure, impact) for figure in figures):
        yield f"the list has {[row.sentence for row in rows]}, the postmortem {impact!r}"


def differences_from_row(draft, entry):
    rows = {row.label: row.contents for row in draft.form}
    impact = rows.get("Impact", "")
    if not re.search(r".*".join(pattern_of(link.text) for link in entry.chain.links), rows["Cause"]):
        yield f"the list has {entry.title!r}, the postmortem {rows['Cause']!r}"
    if shared := re.match(r"[^.]+ were down for about ([\d.]+) (s|min|h|days)", impact):  # of nearly equal figures
        yield from (f"the postmortem lacks {name}" for name in entry.services if name not in impact)
        shared_us = float(shared[1]) * SECONDS[shared[2]] * SECOND
        for service, (least_us, most_us) in entry.downtimes[:1]:
            if not least_us / MAX_ROUNDING <= shared_us <= most_us * MAX_ROUNDING:
                yield f"the list has {service} {least_us}-{most_us} us, the postmortem {impact!r}"
        return
    for service, (_, length) in zip(entry.names[:1], entry.downtimes, strict=False):
        figure = for_how_long(length)
        if entry.so_far:
            figure = for_how_long(entry.so_far) if any(entry.so_far) else ""
        if not re.match(rf"(?:.+? \()?{re.escape(service)}\)? [a-z ]+ down ?{re.escape(figure)}", impact):
            yield f"the list has {service} {figure}, the postmortem {impact!r}"


def pattern_of(text):
    """Return a regular expression for a text without the names of people."""
    pattern = re.sub(r"/home/[^/ ]+", "/home/[^/ ]+", re.escape(text))
    for login in logins_in(text):
        pattern = pattern.replace(re.escape(login), ".+")
    return pattern


def logins_in(text):
    if isinstance(text, Phrase):
        yield from filter(None, [text.words.get("user")])
        for inner in text.parts or text.words.values():
            yield from logins_in(inner)
