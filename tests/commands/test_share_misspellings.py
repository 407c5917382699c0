"""`share` keeps a cause that rests on a misspelt word, and does not keep the word.  All values are made up."""

import pytest

from ha_report.reporting.sharing import public_copy
from tests.commands.sharing import everything_public, run, written

CIB = """<cib epoch="1"><configuration><nodes><node id="1" uname="kyoto7"/></nodes><resources>
<primitive id="db" class="ocf" provider="heartbeat" type="{agent}"><instance_attributes id="db-set">
<nvpair id="db-{name}" name="{name}" value="{value}"/></instance_attributes></primitive>
</resources></configuration><status/></cib>"""
LOG = """\
2026-05-04T10:00:00+00:00 kyoto7 {agent}(db)[2200]: ERROR: {error}
2026-05-04T10:00:00+00:00 kyoto7 pacemaker-controld[950]:  notice: Result of start operation for db on kyoto7: {result}
"""
NOT_WRITABLE = "Directory /var/lib/pgsql/data is not writable by postgres"


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def shared(agent, name, value, error="The start failed", result="not configured"):
    written("in/cib.xml", CIB.format(agent=agent, name=name, value=value))
    written("in/messages", LOG.format(agent=agent, error=error, result=result))
    return " ".join(run("share", "in").output.split())


@pytest.mark.parametrize(
    ("agent", "name", "value", "word", "cause"),
    [
        ("pgsql", "pgdta", "/srv", "pgdta", "pgdataa is a misspelling of pgdata"),
        ("pgsql", "pgdataa", "/srv", "pgdataa", "pgdatta is a misspelling of pgdata"),
        ("pgsql", "monitor_uesr", "postgres", "uesr", "monitor_userr is a misspelling of monitor_user"),
        ("portblock", "action", "blokc", "blokc", "action=blockk is not valid"),
    ],
)
def test_a_misspelling_becomes_another_misspelling(agent, name, value, word, cause):
    printed = shared(agent, name, value)
    assert cause in printed
    assert "another cause" not in printed
    assert word not in everything_public()


def test_an_unknown_parameter_that_resembles_none_gets_a_plain_stand_in():
    shared("pgsql", "marigold", "/srv")
    assert 'name="word1"' in everything_public()


def test_the_user_is_warned_if_only_the_message_is_left_of_a_cause(monkeypatch):
    monkeypatch.setattr(public_copy, "misspelt_stand_ins", lambda *_: {})
    printed = shared("pgsql", "pgdta", "/srv", NOT_WRITABLE, "insufficient privileges")
    assert "another cause, because pgdta had to be replaced" in printed
