"""What runs on a node avoids the syntax that bash 3.2 (RHEL 5) and 4.2 (RHEL 7) misread."""

import json
import subprocess

import pytest

from collectors.node import collected_items, program
from tests.support.paths import ROOT

pytestmark = [pytest.mark.bulk, pytest.mark.shfmt]

SCOPE = program.CollectionScope(0, 0, 0, wait_s=1)
SECOND_LOGIN = program.follow_up_program(SCOPE, ["/srv"], "", ["test_hosts db"], ["/srv/log"])
OTHER_SCRIPTS = [
    ROOT / "collectors/node/fence_trial.sh",
    ROOT / "collectors/node/address_tries.sh",
    *sorted((ROOT / "collectors/watch").glob("*.sh")),
]
PROGRAMS = {
    "collect and status": program.program(SCOPE),
    "the items of the second login": SECOND_LOGIN[SECOND_LOGIN.index("\ntake_1") :],
    "the items of the discovery": "\n".join(row.command for row in collected_items.DISCOVERY),
    **{str(path.relative_to(ROOT)): path.read_text() for path in OTHER_SCRIPTS},
}


def misread_lines(text):
    """Return the lines with a pattern of `case` without its "(" inside $(...), or with a group inside ${...}."""
    done = subprocess.run(["shfmt", "--to-json"], input=text, capture_output=True, text=True, check=True)
    source, numbers = text.encode(), set()
    waiting = [(json.loads(done.stdout), frozenset())]
    while waiting:
        node, outer = waiting.pop()
        kind = node.get("Type") if isinstance(node, dict) else None
        if kind == "CaseClause" and "CmdSubst" in outer:
            starts = (item["Patterns"][0]["Pos"] for item in node.get("Items", ()))
            numbers |= {start["Line"] for start in starts if not source[: start["Offset"]].rstrip().endswith(b"(")}
        if kind == "Block" and "ParamExp" in outer:
            numbers.add(node["Pos"]["Line"])
        children = node.values() if isinstance(node, dict) else node
        waiting += [(child, outer | {kind}) for child in children if isinstance(child, dict | list)]
    return [text.splitlines()[number - 1].strip() for number in sorted(numbers)]


@pytest.mark.parametrize("name", PROGRAMS)
def test_old_bash_can_parse_it(name):
    assert misread_lines(PROGRAMS[name]) == []


@pytest.mark.parametrize(
    ("line", "is_misread"),
    [
        ("x=$(case $1 in a) echo ;; esac)", True),
        ("x=$(case $1 in (a) echo ;; esac)", False),
        ("x=${y:-$({ true; } 2>&1)}", True),
        ("x=$({ true; } 2>&1)", False),
    ],
)
def test_the_check_finds_both_forms(line, is_misread):
    assert misread_lines(line) == [line] * is_misread
