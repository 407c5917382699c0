"""Compares what the parts of a report say is running at the end."""

from ha_report.cluster.config.lookups import parents_of, primitives_in
from ha_report.common.times import microseconds
from ha_report.diagnosis.why.placement_answers import answers_of
from ha_report.history.client_path.unreachable import with_whole_groups
from ha_report.history.periods import history_of
from ha_report.incidents.present_state import present_state
from ha_report.views.build_report import build_report
from reports.exports import report_json
from reports.timeline.lane_members import with_members


def full_report(data, findings):
    return build_report(data, findings, version="0", answers=answers_of(data))


def disagreements(data, report):
    """Yield where first line, timeline, story, `why` and report.json differ on what runs at the end."""
    written = report_json.document_without_events(report)
    outages = {outage["resource"]: outage["trouble"] for outage in written["state"]["outages"]}
    troubles = {name: trouble for held, trouble in outages.items() for name in primitives_in(data, held)}
    # These are down to their clients, but run.
    out_of_reach = set(with_whole_groups(data, present_state(data).unreachable))
    down = {name for name, trouble in troubles.items() if trouble == "down"} - out_of_reach
    not_running = {name for name, trouble in troubles.items() if trouble in ("down", "unsure")}
    broken_groups = {row.parent for row in data.resources if row.id in not_running}
    broken_groups |= {parent.id for name in not_running for parent in parents_of(data, name)}
    running = {name for name in history_of(data).periods if present_state(data).is_down(name) is False}
    first_line = " ".join(part.full_text for part in report.state_lines)
    facts = {fact.id: fact for fact, _ in report.facts}
    claims = {
        "the first line has nothing down": {*outages} if "Nothing is down" in first_line else set(),
        "the list of resources has running": {row["id"] for row in written["resources"] if row["node"] and row["role"] not in ("Stopped", "Starting") and not row["failed"]} & down,
        "placement has running": {stay["resource"] for stay in written["placement"] if stay["to"] is None} & down,
        "what cannot be reached does not run, or is not down": out_of_reach - (running & not_running),
        "downtime has down": {gap["resource"] for gap in written["downtime"] if gap["to"] is None} & running,
        "why has running": {entry["resource"] for entry in written["why"] if entry["verdict"] == "runs"} & down,
        "the story has down": {facts[name].resource for step in report.story if step.kind == "down-for-good" for name in step.facts} - down,
        "the timeline has down": last_bars(report, "down") - not_running - broken_groups,
        "the timeline has running": (last_bars(report, "started") - down_at_last_moment(report)) & (down | {outage.group for outage in report.state.outages if outage.trouble == "down" and outage.name not in out_of_reach}),
    }  # fmt: skip
    yield from (f"{claim}: {sorted(names)}" for claim, names in claims.items() if names)
    missing = {
        finding.node
        for finding in report.findings
        if finding.title.startswith(("No logs from", "The logs have no cluster"))
    }
    if quoted := missing & {event.writer for event in data.event_rows}:
        yield f"no log is said to be read of {sorted(quoted)}"


def down_at_last_moment(report):
    """Return the services whose outage begins just where the timeline ends, and so has no bar."""
    end_us = microseconds(report.timeline.end) if report.timeline else 0
    return {outage.name for outage in report.state.outages if outage.since_us == end_us}


def last_bars(report, state):
    """Return the resources and groups whose lane ends in a state, if the timeline reaches the end of the files."""
    timeline = report.timeline
    if (
        timeline is None
        or timeline.end < report.window[1]
        or any(stay.begin >= timeline.end for stay in report.placement)
    ):
        return set()
    lanes = (
        lane
        for lane in with_members([*timeline.resources, *timeline.quiet_lanes])
        if lane.kind in ("resource", "group")
    )
    return {lane.name for lane in lanes if {bar.state for bar in lane.bars if bar.end == timeline.end} == {state}}
