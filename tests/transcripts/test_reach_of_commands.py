"""How long a typed command holds, and which settings it reaches."""

import pytest

from ha_report.history.settings.model import Kind, SettingKey
from ha_report.history.settings.present import settings_of
from tests.support.cluster_data import data_of
from tests.transcripts.sessions import ALPHA_IN_STANDBY, failed, look, typed

BAN = SettingKey(Kind.BAN, "g_web", "alpha", "cli-ban-g_web-on-alpha")


def value_after(folder, key, *parts):
    (folder / "session.txt").write_text("".join(parts))
    with data_of(folder) as data:
        return settings_of(data).setting(key).value


@pytest.mark.parametrize(("lifetime", "value"), [("PT1H", True), ("PT1M", None), ("P5M", True)])
def test_a_ban_holds_until_it_may_have_expired(tmp_path, lifetime, value):
    ban = typed(f"pcs resource ban g_web alpha lifetime={lifetime}")
    assert value_after(tmp_path, BAN, look(0), ban, look(2, vip="Stopped")) is value


def test_a_ban_may_have_expired_if_nothing_dates_it(tmp_path):
    assert value_after(tmp_path, BAN, typed("crm resource ban g_web alpha PT1H"), look(2, vip="Stopped")) is None


@pytest.mark.parametrize(("node", "value"), [("alpha", False), ("beta", True)])
def test_a_preference_by_pcs_replaces_the_ban_from_that_node(tmp_path, node, value):
    commands = typed("pcs resource ban g_web alpha"), typed(f"pcs constraint location g_web prefers {node}")
    assert value_after(tmp_path, BAN, look(0), *commands) is value


@pytest.mark.parametrize(("version", "value"), [("2.1.5", False), ("1.1.19", True)])
def test_only_a_recent_crmsh_ends_the_standby_of_the_other_lifetime(tmp_path, version, value):
    in_standby = look(2, ALPHA_IN_STANDBY, "Started beta")
    text = look(0) + typed("crm node standby alpha reboot") + in_standby + typed("crm node online alpha")
    assert value_after(tmp_path, SettingKey(Kind.STANDBY, node="alpha"), text.replace("2.1.5", version)) is value


@pytest.mark.parametrize(("prompt", "value"), [("[root@alpha ~]#", False), ("[root@beta ~]#", True), ("#", None)])
def test_crm_failcount_clears_the_node_on_which_it_is_typed(tmp_path, prompt, value):
    before = look(2, web="Stopped", below=failed(2, "web start", "alpha", "'error'"))
    key = SettingKey(Kind.FAILURE, "web", "alpha", "start")
    text = f"{before}{prompt} crm_failcount -D -r web\n"
    assert value_after(tmp_path, key, text.replace("[root@alpha ~]#", "#") if prompt == "#" else text) is value


@pytest.mark.parametrize(("option", "value"), [("", True), ("-F", None)])
def test_a_forced_maintenance_may_delete_what_conflicts_with_it(tmp_path, option, value):
    commands = typed("crm resource unmanage web"), typed(f"crm {option} configure property maintenance-mode=true")
    assert value_after(tmp_path, SettingKey(Kind.UNMANAGED, "web"), look(0), *commands) is value
    assert value_after(tmp_path, SettingKey(Kind.MAINTENANCE), look(0), *commands) is True
