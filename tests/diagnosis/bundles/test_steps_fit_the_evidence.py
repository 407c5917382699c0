"""A finding neither denies a cause that it shows, nor advises a search that cannot succeed."""

import pytest

from tests.support.all_cases import each_case, staged
from tests.support.outputs import full_screen, only_line, screen, screen_lines, ticket

pytestmark = pytest.mark.bulk

# Words that the titles and steps must have, and words that they must not.
WORDS = {
    "field/live/fence-device-stopped": ("node02 cannot be fenced: st_halab is disabled", "no fence device for it"),
    "field/live/fence-wrong-password": ("credentials of the fence device", "Change the constraint"),
    "field/live/execd-killed": ("pacemaker-execd on node02 died with signal 9", "core file"),
    "field/live/starts-then-dies": ("its logfile parameter", "wrote to its own log"),
    "field/live/control-node-dies": ("status --from '2026-", "/var/log/syslog"),
    "field/live/slow-recovery": ("raise its timeout", "wrote to its own log"),
    "field/live/certificate-expired": ("certificate of gateway.shop.example has expired", "SSL_get_servername"),
    "field/live/nginx-bad-config": ("Correct line 3 of /etc/nginx/sites-enabled/shop.conf", "--constraints"),
    "field/live/opt-in-rule-ended": ("Correct the rule of l_shop_pilot", "Add a location constraint"),
    "field/live/promotable-without-scores": ("have it set a promotion score", "crm_mon -1rfA"),
    "field/services/kea-password-rotated": ("put its current password", "which matches the message"),
    "lab/captures/monitor-ip": ("r_ip", "--force-check"),
    "lab/captures/stop-block": ("The agent's message: badapp: cannot stop, session still open.", "--force-check"),
}


@each_case(WORDS)
def test_titles_and_steps_fit_the_evidence(case):
    text = " ".join(words for finding in case.findings for words in (finding.title, *finding.remedy))
    apt, misleading = WORDS[case.name]
    assert apt in text
    assert misleading not in text


@staged("node-frozen-typo-on-spare")
def test_the_first_step_removes_the_fault_that_outlasts_the_loss_of_a_node(case):
    assert "1. Correct line 2 of /etc/radio/encoder.conf" in only_line(screen_lines(case), " 1. ")
    assert "useradd" not in screen(case)


@staged("power-loss-costs-quorum")
def test_the_ticket_on_a_lost_node_asks_for_no_journal_that_it_has(case):
    assert "attach the event log of the BMC" in ticket(case)
    assert "journalctl -b -1" not in ticket(case)


@staged("unit-user-missing-after-kill")
def test_a_user_that_the_fix_replaces_need_not_exist(case):
    assert "Set User=hub" in ticket(case)
    assert "getent passwd labelsvc" not in ticket(case)


@staged("nginx-worker-frozen")
def test_a_process_that_outlived_the_stop_needs_no_other_port(case):
    assert "nginx (pid 12125) is probably left over from the last run of web on node02" in screen(case)
    assert "another port" not in screen(case)


@staged("port-taken-by-debug-server")
def test_a_foreign_process_is_no_leftover(case):
    assert "Stop python3 (pid 4533) on node01, or give it another port" in screen(case)


@staged("disk-full-failover", "addresses-flushed")
def test_after_a_failover_the_lack_of_a_spare_is_about_the_next_one(case):
    assert "It now runs on node02, and has no node left to fail over to" in full_screen(case)
