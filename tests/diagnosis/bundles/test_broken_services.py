"""Services that were broken for real: the first finding names what was done to them."""

import re

import pytest

from tests.support.cluster_data import DATA, diagnosed

pytestmark = pytest.mark.bulk

CASES = re.split(r"^=== ", (DATA.parent / "service_failures.txt").read_text(), flags=re.MULTILINE)[1:]


@pytest.mark.parametrize("case", CASES, ids=lambda case: case.partition(" ")[0])
def test_the_first_finding_is_what_was_broken(case, tmp_path):
    head, *files = re.split(r"^--- ", case, flags=re.MULTILINE)
    _, symptom, words = head.rstrip("\n").split(" | ")
    (tmp_path / "node01").mkdir()
    for file in files:
        name, _, text = file.partition("\n")
        (tmp_path / "node01" / name).write_text(text)
    first = diagnosed(tmp_path)[0]
    assert first.symptom == symptom
    assert words.strip() in first.title
    assert first.evidence


def test_ten_agents_are_broken_in_two_ways_each():
    agents = [re.search(r"^primitive \S+ (\S+)", case, re.MULTILINE)[1] for case in CASES]
    assert sum(agents.count(agent) > 1 for agent in set(agents)) >= 10


UNKNOWN = """\
Nov 23 02:01:33 node01 engine(r_app)[157]: INFO: starting
Nov 23 02:01:34 node01 engine(r_app)[157]: WARNING: seat 44 is old
Nov 23 02:01:34 node01 engine(r_app)[157]: ERROR: The ledger wants seat 45
Nov 23 02:01:35 node01 engine(r_app)[157]: ERROR: Engine failed to start
Nov 23 02:01:35 node01 pacemaker-controld[95]:  notice: Result of start operation for r_app on node01: error (Engine failed to start)
"""


def test_what_an_unknown_agent_says_is_quoted_as_its_own_message_and_its_reason_leads(tmp_path):
    (tmp_path / "messages").write_text(UNKNOWN)
    first = diagnosed(tmp_path)[0]
    assert first.title == "r_app could not start on node01: The ledger wants seat 45"
    assert "The agent also wrote: seat 44 is old. The agent also wrote: Engine failed to start." in first.cause


def test_the_log_of_an_unknown_service_is_quoted_where_a_parameter_names_it(tmp_path):
    (tmp_path / "node01").mkdir()
    (tmp_path / "node01/messages").write_text(UNKNOWN)
    (tmp_path / "node01/crm_configure.txt").write_text("primitive r_app ocf:acme:engine params log=/srv/engine.log\n")
    (tmp_path / "node01/service_logs.txt").write_text(
        "==> /srv/engine.log\n2026-11-22 02:01:34 ERROR of yesterday\n2026-11-23 02:01:34 ERROR seat 45 is taken\n"
    )
    finding = diagnosed(tmp_path)[0]
    cause = finding.cause
    assert finding.title.endswith("engine.log says: seat 45 is taken")
    assert "yesterday" not in cause
