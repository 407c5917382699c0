"""A measured time is worded by `duration_text`; only the placeholders listed here are followed by a unit of time."""

import re

import pytest

from ha_report.common.phrases import offset_text
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

# The placeholders of Python, TOML rows, Jinja, gettext and JavaScript.
WITH_UNIT = re.compile(
    r"(?:\{([^{}\n]*)\}+|%\((\w+)\)[sd]|(\w+)\)? [+~] [\"'`]) (?:ms|s|secs?|min|h|(?:second|minute|hour|day)s?)\b"
)
WORDING = {"ha_report/common/phrases.py": {"count"}}
# Settings, limits and offsets of time zones, which have to be exact.
CONFIGURED = {
    "collectors/fence_trial.py": {"timeout", "timeout_s", "waited"},
    "collectors/node/conversation.py": {"self.access.idle_timeout_s", "self.limits.grace_s // 60"},
    "collectors/node/login_errors.py": {"access.idle_timeout_s"},
    "collectors/watch/site_program.py": {"LIMIT_S"},
    "ha_report/assistant/search_tool.py": {"TIME_LIMIT_S"},
    "ha_report/cluster/model/changes.py": {"after", "before"},
    "ha_report/cluster/nodes/token_timeout.py": {"seconds"},
    "ha_report/commands/collect_options.py": {"row.limit_s"},
    "ha_report/views/configuration_table.py": {"operation.timeout_ms / 1000"},
    "ha_report/diagnosis/advice/bundles.py": {"seconds"},
    "ha_report/diagnosis/advice/operations.py": {"seconds"},
    "ha_report/diagnosis/checks/resources.py": {"seconds"},
    "ha_report/diagnosis/probes/units/results.py": {"own"},
    "ha_report/diagnosis/rules/daemons/daemon_errors.py": {"timeout"},
    "ha_report/diagnosis/rules/operations/timeouts.py": {"seconds"},
    "ha_report/fleet/fault_names.toml": {"own"},
    "ha_report/knowledge/data/agents/mysql.toml": {"allowed"},
    "ha_report/knowledge/data/agents/sap_hana.toml": {"seconds"},
    "ha_report/knowledge/data/checks/corosync.toml": {"advised", "consensus", "token"},
    "ha_report/knowledge/data/checks/fence_winner.toml": {"seconds"},
    "ha_report/knowledge/data/checks/hana.toml": {"advised", "timeout"},
    "ha_report/knowledge/data/checks/measurements.toml": {"limit", "timeout"},
    "ha_report/knowledge/data/checks/resources.toml": {"advised", "seconds", "timeout"},
    "ha_report/knowledge/data/checks/sap_enqueue.toml": {"advised"},
    "ha_report/knowledge/data/checks/sbd.toml": {"least", "msgwait", "sync", "timeout", "watchdog"},
    "ha_report/knowledge/data/daemons/corosync_start.toml": {"value"},
    "ha_report/knowledge/data/daemons/pacemaker_controller.toml": {"least"},
    "ha_report/knowledge/data/daemons/sbd.toml": {"seconds", "sync", "watchdog"},
    "ha_report/knowledge/data/daemons/sbd_running.toml": {"limit"},
    "ha_report/knowledge/data/lone_reports.toml": {"token"},
    "parsers/choose_year_and_zone.py": {"minutes % 60"},
    "parsers/text/journal_file.py": {"_TIMEOUT_S"},
    "reports/templates/audit.html.j2": {"limit"},
}
# A margin keeps the unit of its limit: "119 s of 120 s" must not become "2 min of 120 s".
MARGINS = {
    "ha_report/knowledge/data/checks/measurements.toml": {"seconds"},
    "reports/templates/audit.html.j2": {"longest"},
}
# Figures that are repeated as another program printed them.
QUOTED = {
    "ha_report/diagnosis/advice/operations.py": {"pause"},
    "ha_report/diagnosis/rules/addresses/unreachable.py": {"time_ms"},
    "ha_report/diagnosis/rules/operations/timeouts.py": {"pause"},
    "ha_report/knowledge/data/agents/mysql.toml": {"lag"},
    "ha_report/knowledge/data/daemons/pacemaker_join.toml": {"seconds"},
    "ha_report/knowledge/data/daemons/quorum_device.toml": {"ms"},
    "ha_report/knowledge/data/daemons/sbd_running.toml": {"seconds"},
}
NO_NUMBER = {"ha_report/diagnosis/causes/preceding_events.py": {"node"}}


def placeholders_in(text):
    return {re.split(r"[|:]", "".join(groups))[0].strip() for groups in WITH_UNIT.findall(text)}


def test_no_other_text_writes_a_unit_of_time_itself():
    found = {
        (path.relative_to(ROOT).as_posix(), name)
        for package in ("ha_report", "collectors", "parsers", "reports")
        for suffix in ("py", "toml", "j2", "js")
        for path in (ROOT / package).rglob(f"*.{suffix}")
        for name in placeholders_in(path.read_text(encoding="utf-8"))
    }
    tables = (WORDING, CONFIGURED, MARGINS, QUOTED, NO_NUMBER)
    assert found == {(file, name) for table in tables for file, names in table.items() for name in names}


@pytest.mark.parametrize(
    "text", ["{took:.1f} s", "{{ took | round }} min", "%(took)s s", "${took} ms", 'took + " hours"']
)
def test_each_form_of_placeholder_is_noticed(text):
    assert placeholders_in(text) == {"took"}


def test_an_offset_has_its_sign():
    assert [offset_text(0.24), offset_text(-300)] == ["+0.2 s", "-5 min"]
