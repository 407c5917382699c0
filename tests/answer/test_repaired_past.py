"""A repaired past changes nothing.

If the logs are cut at the last moment when all was well and nothing was left behind, the state, the headline and the
steps stay the same.
"""

import json
import lzma
import tomllib

import pytest

from tests.support.cluster_data import DATA
from tests.support.outputs import printed

LIFE = DATA.parent / "life"
STATUSES = tomllib.loads((LIFE / "statuses.toml").read_text())


def verdict_on(folder, name, nodes, first_lines):
    """Return the verdict on the status `name`, and on the logs of `nodes` from their `first_lines` up to that status."""
    status = STATUSES[name]
    for node in nodes:
        lines = lzma.decompress((LIFE / f"{node}.log.xz").read_bytes()).splitlines(keepends=True)
        (folder / node).mkdir(parents=True)
        (folder / node / "ha-log").write_bytes(b"".join(lines[first_lines[node] : status["lines"][node]]))
    (LIFE / f"{name}.txt").copy(folder / status["node"] / "crm_mon.txt")
    return json.loads(printed("show", "--format", "json", "--timezone", "UTC", folder))


def gist_of(verdict):
    """Return the state, the headline and the changes that the steps make, without their wording."""
    state, leading = verdict["state"], verdict["keeps_down"] or verdict["cause"]
    commands = [command for step in verdict["plan"] for command in step["commands"]]
    changes = [command["action"] for command in commands if command["effect"] not in ("reads", "side effects")]
    return {
        "outages": {(outage["resource"], outage["trouble"]) for outage in state["outages"]},
        "down": {*state["fence_devices_down"], *(node["node"] for node in state["nodes_down"])},
        "headline": (leading["rule"], leading["node"]),
        "resource": leading["resource"],
        "changes": {(action["verb"], action["resource"], action["node"]) for action in changes},
    }


@pytest.mark.long
@pytest.mark.parametrize("has_all_logs", [True, False], ids=["all logs", "one log"])
@pytest.mark.parametrize("name", STATUSES)
def test_the_answer_is_that_of_the_logs_since_all_was_well(tmp_path, name, has_all_logs):
    status = STATUSES[name]
    nodes = list(status["lines"]) if has_all_logs else [status["node"]]
    whole = gist_of(verdict_on(tmp_path / "whole", name, nodes, dict.fromkeys(nodes, 0)))
    assert whole == gist_of(verdict_on(tmp_path / "cut", name, nodes, status["clean"]))
    assert whole["resource"] == status["resource"]
