"""A cause is not blamed, and a step is not advised, where the files show that it does not apply."""

import pytest

from tests.support.all_cases import each_case
from tests.support.outputs import full_screen, screen
from tests.support.timed_logs import CONTROLLER, line
from tests.vendors.vendor_clusters import NODES, report, result

DENIED = (
    "httpd[300]: [authz_core:error] [pid 300] [client 127.0.0.1:5000] AH01630: client denied by server configuration"
)
NO_PAGE = "apache(web)[290]: ERROR: Failed to access httpd status page."


@each_case(["field/live/fence-map-swapped"])
def test_a_device_is_not_blamed_for_a_request_that_expired_with_its_fencer(case):
    assert "restarted before the result came" in screen(case)
    assert "st_halab failed" not in full_screen(case)
    assert "--action=status" not in full_screen(case)


@pytest.mark.parametrize("is_orphaned", [True, False])
def test_only_an_orphaned_request_is_put_down_to_a_restart(tmp_path, is_orphaned):
    reason = "Initiated by earlier fencer process and presumed failed" if is_orphaned else "Agent returned error"
    failure = f"Peer node02 was not terminated (reboot) by node01 on behalf of pacemaker-controld.9: Error ({reason})"
    files = {
        "cib.txt": [NODES, "primitive st stonith:fence_ipmilan params pcmk_host_list=node02"],
        "node01/messages": [line(600, f"{CONTROLLER} {failure}")],
    }
    assert ("restarted before the result came" in report(tmp_path, files)) is is_orphaned


def failed_httpd(folder, log, settings, url="http://127.0.0.1/server-status"):
    return report(
        folder,
        {
            "cib.txt": [NODES, f'primitive web apache params configfile=/etc/apache2/apache2.conf statusurl="{url}"'],
            "node01/messages": [*(line(599, text) for text in log), result(600, "start", "web", outcome="error")],
            "node01/service_config.txt": ["# ha-report: service-config", "==> /etc/apache2/apache2.conf", *settings],
        },
    )


@pytest.mark.parametrize(
    ("rules", "is_blamed"),
    [
        (["Require ip 10.99.0.0/16"], True),
        (["Require all denied"], True),
        (["Require ip 10.99.0.0/16 127.0.0.0/8"], False),
        (["Require ip 127"], False),
        (["Require ip 10.99.0.0/16", "Require local"], False),
        (["<RequireAll>", "Require ip 10.99.0.0/16", "</RequireAll>"], False),
    ],
)
def test_a_rule_that_shuts_out_the_agent_is_named_and_statusurl_is_left_alone(tmp_path, rules, is_blamed):
    settings = ["<Location /server-status>", "SetHandler server-status", *rules, "</Location>"]
    text = failed_httpd(tmp_path, [f"{DENIED}: /srv/www/server-status", NO_PAGE], settings)
    assert (f'apache2.conf has "{rules[0]}"' in text) is is_blamed
    assert ('Add "Require local" after line 3' in text) is is_blamed
    assert "set statusurl" not in text


def test_the_rule_of_another_page_is_not_blamed(tmp_path):
    settings = ["<Location /admin>", "Require ip 10.99.0.0/16", "</Location>"]
    assert "denies the agent" not in failed_httpd(tmp_path, [f"{DENIED}: /srv/www/admin", NO_PAGE], settings)


@pytest.mark.parametrize(
    ("settings", "address"),
    [
        (["Listen 443", "Listen 8080"], "localhost:8080"),
        (["Listen 192.0.2.5:81"], "192.0.2.5:81"),
        (["Listen 8080", "Listen 80"], "localhost"),
        (["Timeout 300"], "localhost"),
    ],
)
def test_the_proposed_statusurl_is_where_httpd_listens(tmp_path, settings, address):
    text = failed_httpd(tmp_path, [NO_PAGE], settings, url="http://127.0.0.1:99/server-status")
    assert f"http://{address}/server-status" in text.partition("set statusurl")[2]


@each_case(["field/second-night/12-left-unmanaged"])
def test_maintenance_is_not_advised_to_someone_who_had_unmanaged_the_resource(case):
    assert "maintenance first" not in screen(case)
    assert "start it again, and then let the cluster manage it" in screen(case)


@pytest.mark.parametrize(
    ("message", "is_restart"),
    [
        ("systemd[1]: Stopping networking.service - Raise network interfaces...", True),
        ("dhclient[40]: DHCPREQUEST on eth0", False),
    ],
)
def test_no_kernel_setting_is_offered_against_a_restart_of_the_network(tmp_path, message, is_restart):
    log = [result(10, "start", "vip"), line(595, message), result(600, "monitor", "vip", outcome="not running")]
    configuration = [NODES, "primitive vip IPaddr2 params ip=192.0.2.5 op monitor interval=10"]
    text = report(tmp_path, {"cib.txt": configuration, "node01/messages": log})
    assert ("in standby before you restart its network" in text) is is_restart
    assert ("promote_secondaries" in text) is not is_restart


@each_case(["field/services/nginx-socket-folder-gone"])
def test_the_standby_that_moved_a_group_is_told_and_a_passed_failure_is_no_headline(case):
    assert "09:21:39 oncall put node01 in standby" in screen(case)
    assert "Then: vip" not in screen(case)
    assert "vip failed its monitor on node01" in full_screen(case)
