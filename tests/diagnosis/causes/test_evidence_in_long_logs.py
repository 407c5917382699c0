"""In a log that is too long for a paste, only the lines of the failed service and of the kernel can be the reason of a failure."""

import re

import pytest

from tests.support.cluster_data import diagnosed, set_date

FAILED = "May  4 10:00:00 red pacemaker-controld[950]:  notice: Result of start operation for app on red: error"
STARTED = "May  4 10:00:05 blue pacemaker-controld[950]:  notice: Result of start operation for app on blue: ok"
NOISE = ["May  4 08:00:00 red cron[80]: session opened"] * 400
NGINX = "primitive app ocf:heartbeat:nginx params logfile=/opt/app/app.log port=80"
ERROR_LOG = "==> /var/log/nginx/error.log"
TOO_SMALL = '2026/05/04 09:59:58 [emerg] zone "cache" is too small'
EXPIRED = "2026-05-04 09:59:58 FATAL licence has expired"
UNKNOWN = ""


def findings(folder, files):
    for name, lines in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text("".join(f"{line}\n" for line in lines))
    set_date(folder)
    return diagnosed(folder)


def reason(folder, files):
    """Return what the finding on a failed start of nginx on red gives as its reason."""
    usual = {"crm.txt": [NGINX], "red/messages": [*NOISE, FAILED], "blue/messages": [STARTED]}
    title = findings(folder, usual | files)[0].title
    return re.sub(r"^(?:the log says|\S+ says|\S+ logged): ", "", title.partition("its agent returned 1 (error); ")[2])


@pytest.mark.parametrize(
    ("file", "lines", "expected"),
    [
        ("red/service_logs.txt", [ERROR_LOG, TOO_SMALL], 'zone "cache" is too small'),
        ("red/nginx/error.log", [TOO_SMALL], 'zone "cache" is too small'),
        ("red/service_logs.txt", ["==> /opt/app/app.log", EXPIRED], "licence has expired"),
        ("blue/service_logs.txt", [ERROR_LOG, TOO_SMALL], UNKNOWN),
        ("red/service_logs.txt", [ERROR_LOG, TOO_SMALL.replace("05/04", "05/03")], UNKNOWN),
        ("red/service_logs.txt", ["==> /var/log/other/80", EXPIRED], UNKNOWN),
        ("red/service_logs.txt", ["$ haproxy -c -f /etc/haproxy/haproxy.cfg", "[ALERT] licence has expired"], UNKNOWN),
    ],
)
def test_the_reason_is_taken_from_the_log_of_that_service_node_and_day(tmp_path, file, lines, expected):
    assert reason(tmp_path, {file: lines}) == expected


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("kernel: ledgerfs: superblock is damaged", "ledgerfs: superblock is damaged"),
        ("kernel: ledgerfs: request timed out", UNKNOWN),
        ("ledgerd[72]: licence has expired", UNKNOWN),  # it names nothing of the resource
        ("sshd[72]: Invalid user admin", UNKNOWN),
    ],
)
def test_other_programs_are_quoted_only_with_a_reason(tmp_path, line, expected):
    found = reason(tmp_path, {"red/messages": [*NOISE, f"May  4 09:59:58 red {line}", FAILED]})
    assert found == expected


@pytest.mark.parametrize(("later", "is_reported"), [([], True), ([STARTED], False)])
def test_a_lost_token_is_reported_unless_the_cluster_works_on(tmp_path, later, is_reported):
    line = "May  4 10:00:02 red corosync[900]:   [TOTEM ] Token has not been received in 750 ms"
    files = {"corosync.log": [line], "messages": [*NOISE, *later]}
    assert ("lone-report" in [finding.rule for finding in findings(tmp_path, files)]) == is_reported


@pytest.mark.parametrize("others", [0, 400])
def test_a_log_of_any_length_shows_that_a_stop_waits_for_an_unmanaged_resource(tmp_path, others):
    status = [
        "Current DC: red (version 3.0.2) - partition with quorum",
        "Online: [ red ]",
        "Full list of resources:",
        " vip\t(ocf::heartbeat:IPaddr2):\tStarted red",
        " web\t(ocf::heartbeat:apache):\tStarted red (unmanaged)",
    ]
    stopping = "May  4 07:00:00 red systemd[1]: Stopping Pacemaker High Availability Cluster Manager..."
    found = findings(tmp_path, {"status.txt": status, "messages": [stopping, *NOISE[:others]]})
    assert [finding.severity for finding in found if finding.resource == "web"] == ["error"]
