"""What must hold of the report on any story.  Each property yields its faults."""

import math
import re
from collections import Counter
from collections.abc import Iterator

from tests.lab.stories.drawing import NODES
from tests.lab.stories.following import holds_after
from tests.lab.stories.story import DISABLED, SLACK_S, Story, clock, seconds

_WORDS_FOR_HOLDS = {
    "failures": r"(banned(: \S+)? from|blocked on) (node0. and )?{node}",
    "blocked": "blocked on {node}",
    "ban": r"cli-ban-\S+{node}",
    "move": "cli-prefer",
    "standby": "{node} (is )?in standby",
    "disabled": "(?i)disabled",
    "offline": "Node (down|lost): {node}",
}


def state(story: Story) -> Iterator[str]:
    """The service is called down, disabled or running as it is.  Doubt passes only where the cluster cannot know."""
    troubles = {outage["trouble"] for outage in story.report["state"]["outages"]}
    is_still_lost = any(("offline", death["node"]) in story.holds for death in story.deaths)
    is_unfenced = is_still_lost and not story.truth["setup"]["fencing"]
    is_blocked = any(kind == "blocked" for kind, _ in story.holds)
    may_doubt = is_unfenced or is_blocked or story.view == "dc-log"
    if DISABLED in story.visible_holds:
        is_right = bool(story.report["state"]["disabled"])
    elif story.is_down:
        is_right = "down" in troubles or (may_doubt and bool(troubles))
    else:
        is_right = not troubles or (troubles == {"unsure"} and story.view == "dc-log")
    if not is_right:
        yield f"it is called {troubles or 'running'}, and runs on {story.end['runs_on']}"


def since(story: Story) -> Iterator[str]:
    """The present outage is dated between its true beginning and the first line that proves it."""
    said = [seconds(outage["since"]) for outage in story.report["state"]["outages"]]
    if not (story.is_down and said):
        return
    last, first = story.outages[-1], min(filter(None, said), default=0)
    if not last.begin - story.truth["monitor_interval"] - SLACK_S <= first <= last.proven + SLACK_S:
        yield f"down since {clock(last.begin)}, not {clock(first)}"


def _reported_downtime(story: Story) -> tuple[float, float]:
    """Return the least and the most, of the service that was down longest."""
    least, most = Counter(), Counter()
    for incident in story.report["incidents"]:
        for service in incident["services"]:
            bounds = service["seconds"]
            least[service["service"]] += bounds["least"] or 0
            most[service["service"]] += math.inf if bounds["most"] is None else bounds["most"]
    return max(least.values(), default=0), max(most.values(), default=0)


def downtime(story: Story) -> Iterator[str]:
    """The downtime of all incidents contains the true one."""
    least, most = _reported_downtime(story)
    slack = SLACK_S * len(story.outages)
    whole = sum(outage.end - outage.begin for outage in story.outages)
    unplanned = sum(outage.end - outage.begin for outage in story.unplanned_outages)
    if least > whole + slack or most < unplanned - slack:
        yield f"{least:.0f} to {most:.0f} s, but it was {unplanned:.0f} s"


def tight(story: Story) -> Iterator[str]:
    """The downtime counts what the files prove, and no outage reaches back further than the monitor's interval."""
    least, _ = _reported_downtime(story)
    proven = sum(outage.end - outage.proven for outage in story.unplanned_outages)
    if least < proven - SLACK_S * len(story.outages):
        yield f"at least {least:.0f} s, but the files prove {proven:.0f} s"
    failed_checks = [failure["time"] for failure in story.failures if failure["action"] == "monitor"]
    for fact in story.report["facts"]:
        if fact["kind"] not in ("down", "unseen") or fact["how"] != "failure":
            continue
        earliest, latest = seconds(fact["begin"]["earliest"]) or 0, seconds(fact["begin"]["latest"]) or 0
        was_found_by_check = any(abs(time - latest) < SLACK_S for time in failed_checks)
        if was_found_by_check and latest - earliest > story.truth["monitor_interval"] + 2 * SLACK_S:
            yield f"the outage found at {clock(latest)} reaches back to {clock(earliest)}"


def blame(story: Story) -> Iterator[str]:
    """While the service is down, its incident is not titled after a trouble that it had survived."""
    lasting = [each for each in story.report["incidents"] if each["lasts"] and each["finding"] is not None]
    if story.is_down and lasting:
        finding = story.report["findings"][lasting[-1]["finding"]]
        if finding["time"] and seconds(finding["time"]) < story.outages[-1].begin - SLACK_S:
            yield f"the outage of {clock(story.outages[-1].begin)} is put down to {finding['rule']} at {finding['time']}"


def labels(story: Story) -> Iterator[str]:
    """No later fault is the beginning, none holds once the service has run on its node again, and a clean move is no incident."""
    first = seconds((story.verdict["cause"] or {}).get("time"))
    leading = seconds((story.verdict["keeps_down"] or {}).get("time"))
    if first and leading and leading < first - SLACK_S:
        yield f"the fault of {clock(first)} is the beginning, under a headline on the earlier one of {clock(leading)}"
    planned = [outage for outage in story.outages if outage not in story.unplanned_outages]
    clean_moves = [outage.begin for outage in planned if outage.end - outage.begin < 2 * SLACK_S]
    for incident in story.report["incidents"]:
        for link in incident["account"]:
            if link["role"] == "fault" and link["holds"] and _ran_again(story, link):
                yield f"still said to hold: {link['text']}"
        begin = seconds(incident["begin"]["latest"]) or 0
        if incident["finding"] is None and any(abs(time - begin) < SLACK_S for time in clean_moves):
            yield f"a requested move is incident {incident['number']}"


def _ran_again(story: Story, link: dict) -> bool:
    time = seconds(link["time"]["latest"]) or math.inf
    return any(change["time"] > time and link["node"] in change["service"] for change in story.truth["changes"])


def told(story: Story) -> Iterator[str]:
    """Each failure that nobody cleared, and each lost node, has a row, in order, and the rows end where the service runs."""
    times = [time for time, _ in story.rows]
    if times != sorted(times):
        yield "the rows are out of order"
    cleared = max((move["time"] for move in story.moves("repair")), default=0)
    for failure in story.failures:
        count = _count_rows_on(story, failure)
        if failure["time"] > cleared and count != 1:
            yield f"{count} rows for the failed {failure['action']} of {failure['resource']} at {clock(failure['time'])}"
    token = story.truth["token"]
    for death in story.deaths:
        first, last = clock(death["time"] - token), clock(death["time"] + 2.3 * token)
        if not any(first <= time <= last and death["node"] in text for time, text in story.rows):
            yield f"no row for the loss of {death['node']}"
    on_service = [text for _, text in story.rows if re.search(r"\b(g_svc|vip|app|fs)\b", text)]
    if not story.is_down and story.end["runs_on"][0] not in "".join(on_service[-1:]):
        yield f"it runs on {story.end['runs_on'][0]}, but the last row on it is {on_service[-1:]}"


def _count_rows_on(story: Story, failure: dict) -> int:
    near = [clock(failure["time"] + shift) for shift in (-1, 0, 1)]
    count = 0
    for time, text in story.rows:
        is_then = time in near or any(each in text for each in near)  # a row may count repeats
        is_about_it = failure["resource"] in text and failure["node"] in text
        if is_then and is_about_it and not re.search("started|moved|banned|blocked|threshold", text):
            action = re.search(r"\b(start|stop)\b", text)
            count += failure["action"] == (action[0] if action else "monitor")
    return count


def holds(story: Story) -> Iterator[str]:
    """Whatever still keeps the service off a node, or pulls it to one, is on the first screen."""
    for kind, node in sorted(story.visible_holds, key=str):
        is_in_plan = kind == "move" and (kind, node) not in holds_after(story, "repair")
        if not (is_in_plan or re.search(_WORDS_FOR_HOLDS[kind].format(node=node), story.text)):
            yield f"not named: {kind} {node}"


def restores(story: Story) -> Iterator[str]:
    """The steps that are meant to restore the service leave it a node to run on."""
    left = holds_after(story, "restore")
    if DISABLED in story.visible_holds:
        if DISABLED in left and any(step["purpose"] == "restore" for step in story.report["plan"]):
            yield "the steps that should restore it leave it disabled"
    elif story.is_down and DISABLED not in story.holds:
        hidden = story.holds - story.visible_holds
        is_blocked = any(kind == "blocked" for kind, _ in left)
        closed = {node for kind, node in left - hidden if kind != "move"}
        if is_blocked or closed.issuperset(NODES):
            yield f"still down after the steps: {sorted(left, key=str)}"


def repairs(story: Story) -> Iterator[str]:
    """The whole plan leaves no failed or lost node behind.  What an administrator asked for may stay."""
    stopped = {move["node"] for move in story.moves("cluster-stop")}
    for kind, node in sorted(holds_after(story, "protect", "restore", "rejoin", "repair"), key=str):
        if kind in ("failures", "no interface") or (kind == "offline" and node not in stopped):
            yield f"left after the plan: {kind} {node}"


PROPERTIES = (state, since, downtime, tight, blame, labels, told, holds, restores, repairs)


def faults_of(story: Story) -> dict[str, list[str]]:
    """Return the faults by the name of their property; a property that holds has no entry."""
    faults = {check.__name__: list(check(story)) for check in PROPERTIES}
    return {name: texts for name, texts in faults.items() if texts}
