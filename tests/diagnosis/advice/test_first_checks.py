"""Without a cause, a report claims none, and gives the checks that suit the agent or the message."""

import subprocess

import pytest

from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.symptom_steps import command_of
from ha_report.knowledge.first_checks import all_first_checks, first_checks_of
from ha_report.knowledge.row_steps import Advice
from ha_report.results.claim import Basis
from ha_report.results.step import StepKind, commands_in
from tests.support.cluster_data import diagnosed
from tests.support.each_row import for_each
from tests.support.excerpts import agent, controller, line, result, row, start, status
from tests.support.outputs import printed, unwrapped

MOST_USED = (
    "IPaddr2 Filesystem apache nginx pgsql pgsqlms mysql galera drbd LVM-activate VirtualDomain nfsserver exportfs"
    " SAPInstance SAPHana systemd:httpd"
).split()
ERROR, TIMEOUT = "'error' (1): call=3, status='complete'", "'error' (1): call=3, status='Timed Out'"


def failed_status(kind, answer, operation="start", reason="", state="Stopped"):
    action = f"* web_{operation}_0 on red {answer}, exitreason='{reason}', last-rc-change='Mon May  4 10:00:00 2026', exec=9ms"
    return status(row("web", state, kind)) + f"\nFailed Resource Actions:\n{action}\n"


def first_finding(folder, **files):
    for name, text in files.items():
        (folder / name).write_text(text)
    return diagnosed(folder)[0]


def texts(finding):
    return [command.text for command in commands_in(finding.steps)]


@for_each(MOST_USED)
def test_each_common_agent_has_checks_for_an_error_and_for_a_timeout(name):
    assert 1 <= len(first_checks_of(name, "error")) <= 3
    assert 1 <= len(first_checks_of(name, "timeout")) <= 3


def test_all_checks_only_read():
    entries = {entry for steps in all_first_checks().values() for step in steps for entry in step.commands}
    calls = {entry for entry in entries if isinstance(entry, Advice)}
    assert {getattr(advice, call.function) for call in calls} == {advice.kernel_log}
    assert all(command_of(entry).action.only_reads for entry in entries - calls)


@pytest.mark.parametrize(
    ("kind", "answer", "operation", "command"),
    [
        ("ocf::heartbeat:apache", ERROR, "start", "apachectl configtest"),
        ("ocf::heartbeat:apache", TIMEOUT, "start", "server-status"),
        ("ocf::heartbeat:Filesystem", TIMEOUT, "stop", "grep ^D"),
        ("systemd:shop", TIMEOUT, "start", "systemctl list-jobs"),
    ],
)
def test_the_checks_suit_the_agent_and_the_way_it_failed(tmp_path, kind, answer, operation, command):
    state = "FAILED red (blocked)" if operation == "stop" else "Stopped"
    finding = first_finding(tmp_path, status=failed_status(kind, answer, operation, state=state))
    [check] = [step for step in finding.steps if any(command in each.text for each in step.commands)]
    assert (check.kind, finding.basis) == (StepKind.SEARCH, Basis.NONE)


@pytest.mark.parametrize(
    ("kind", "parameters", "present", "absent"),
    [
        ("apache", "configfile=/etc/httpd/conf/httpd.conf", "apachectl configtest", " -f "),
        ("apache", "configfile=/srv/shop.conf", " -t -f /srv/shop.conf", "/var/log/httpd"),
        ("apache", "httpd=/opt/bin/httpd configfile=/opt/a.conf", "/opt/bin/httpd -t -f /opt/a.conf", "apachectl"),
        ("nginx", "configfile=/srv/shop.conf", "-c /srv/shop.conf", "/var/log/nginx"),
        ("tomcat", "catalina_home=/opt/cat catalina_out=/srv/cat.log", "tail -n 50 /srv/cat.log", "catalina.out"),
        ("tomcat", "catalina_home=/opt/cat catalina_rotate_log=YES", "ss -ltnp", "catalina.out"),
        ("oracle", "sid=SHOP home=/srv/ora/product/19/db", "find /srv/ora -name", "/u01"),
        ("oracle", "sid=SHOP home=/oracle/SHOP/19", "find /oracle/SHOP -name", "/u01"),
        ("podman", "image=shop reuse=true", "podman logs --tail 50 web", "docker"),
        ("podman", "image=shop", "podman ps --all", "podman logs"),
    ],
)
def test_the_checks_follow_the_parameters(tmp_path, kind, parameters, present, absent):
    configuration = f"primitive web {kind} \\\n\tparams {parameters}\n"
    finding = first_finding(tmp_path, status=failed_status(f"ocf::heartbeat:{kind}", ERROR), crm=configuration)
    assert present in "\n".join(texts(finding))
    assert absent not in "\n".join(texts(finding))


@pytest.mark.parametrize("agent_type", ["pgsql", "mysql", "redis", "nginx", "SAPInstance"])
@pytest.mark.parametrize("operation", ["start", "monitor"])
def test_only_a_start_is_said_to_wait_for_the_service(tmp_path, agent_type, operation):
    text = failed_status(f"ocf::heartbeat:{agent_type}", TIMEOUT, operation).replace("monitor_0", "monitor_10000")
    steps = first_finding(tmp_path, status=text).steps
    assert any(step.sentence.startswith("The agent waits") for step in steps) is (operation == "start")
    assert any(step.kind is StepKind.SEARCH for step in steps)


def test_a_monitor_without_checks_of_its_own_gets_those_of_any_timeout():
    assert first_checks_of("Filesystem", "monitor_timeout") == first_checks_of("Filesystem", "timeout") != ()


def run_check(command, folder):
    return subprocess.run(["sh", "-c", command.text], cwd=folder, capture_output=True, text=True, check=True).stdout


@pytest.mark.parametrize(("directory", "is_listed"), [("{}", True), ('"{}"', True), ("./", False)])
def test_the_files_of_redis_are_not_looked_for_in_the_current_directory(tmp_path, directory, is_listed):
    (tmp_path / "redis.conf").write_text(f"dir {directory.format(tmp_path)}\n")
    command = advice.databases.REDIS_FILES.fill(config=str(tmp_path / "redis.conf"))
    assert ("redis.conf" in run_check(command, tmp_path)) is is_listed


def test_another_httpd_is_tested_with_the_variables_that_the_agent_gives_it(tmp_path):
    (tmp_path / "variables").write_text("export APACHE_RUN_DIR=/run/shop\n")
    (tmp_path / "httpd").write_text('#!/bin/sh\necho "$APACHE_RUN_DIR $*"\n')
    (tmp_path / "httpd").chmod(0o755)
    command = advice.services.OWN_HTTP_CONFIGURATION.fill(envfiles="./variables", httpd="./httpd", configfile="/a b")
    assert run_check(command, tmp_path) == "/run/shop -t -f /a b\n"


def test_an_agent_that_gives_its_reason_gets_no_checks(tmp_path):
    text = failed_status("ocf::heartbeat:apache", ERROR, reason="the licence has expired")
    assert "apachectl configtest" not in texts(first_finding(tmp_path, status=text))


@pytest.mark.parametrize(
    ("kind", "answer", "command"),
    [
        ("nginx", "'not installed' (5)", "nginx -t -c /etc/nginx/nginx.conf"),
        ("apache", "'not configured' (6)", "apachectl configtest"),
    ],
)
def test_a_return_code_alone_is_no_cause(tmp_path, kind, answer, command):
    text = failed_status(f"ocf::heartbeat:{kind}", f"{answer}: call=3, status='complete'")
    finding = first_finding(tmp_path, status=text)
    assert finding.basis is Basis.NONE
    assert command in texts(finding)
    assert all(step.kind is StepKind.SEARCH or step.is_clean_up for step in finding.steps)


def test_a_reason_about_parameters_still_has_them_corrected(tmp_path):
    text = failed_status(
        "ocf::shop:till", "'not configured' (6): call=3, status='complete'", reason="two options clash"
    )
    assert "correct the parameter that the agent rejects" in first_finding(tmp_path, status=text).remedy[0]


@pytest.mark.parametrize(
    ("words", "looks_at_address"),
    [
        ("unable to bind to 192.0.2.7:7410", True),
        ("giving up: cannot bind 192.0.2.7:7410: Address already in use", False),
    ],
)
def test_a_port_that_cannot_be_opened_is_looked_at(tmp_path, words, looks_at_address):
    log = f"[root@red ~]# tail -1 /var/log/till/server.log\n2026-05-04 10:00:00.530 4410 ERROR till.main {words}\n"
    finding = first_finding(tmp_path, paste=failed_status("systemd:till", ERROR) + log)
    assert any(words in part.sentence for part in finding.wording.parts)
    assert "ss -ltnp" in texts(finding)
    assert ("ip -o addr show to 192.0.2.7" in texts(finding)) == looks_at_address


def test_a_traceback_names_its_program(tmp_path):
    crash = 'Traceback (most recent call last): File "/usr/bin/lunctl", line 3, in <module> run() KeyError: 7'
    finding = first_finding(tmp_path, messages=agent(0, f"ERROR: {crash}", program="lun") + result(0, "start", 1))
    assert "lunctl crashed" in finding.cause
    assert finding.remedy[0].startswith("Find out why lunctl crashes on red")


@pytest.mark.parametrize(
    "row", ["clerk 4242 rsync", "clerk     4242     1  0 10:00 ?        S      0:00 /usr/bin/rsync -a /srv/a /srv/b"]
)
def test_a_failed_unmount_names_the_processes_that_got_a_signal(tmp_path, row):
    said = ("ERROR: Couldn't unmount /srv/a; trying cleanup with TERM", f"INFO: sending signal TERM to: {row}")
    log = "".join(agent(5, text, program="Filesystem") for text in said)
    finding = first_finding(tmp_path, messages=start(0) + log + result(6, "stop", 1))
    assert "such as rsync (pid 4242), which the agent tried to end" in finding.cause


def test_a_daemon_that_is_not_running_before_its_start_has_not_exited(tmp_path):
    finding = first_finding(tmp_path, messages=agent(0, "ERROR: rpc-statd is not running", program="nfsserver"))
    assert "normal in a probe" in finding.cause


def test_the_directory_of_a_link_is_created_and_the_link_is_not(tmp_path):
    said = "ERROR: ln: failed to create symbolic link '/etc/till/a.conf': No such file or directory"
    finding = first_finding(tmp_path, messages=agent(0, said, program="symlink") + result(0, "start", 7))
    assert "mkdir -p /etc/till" in texts(finding)
    assert not any("Restore" in step for step in finding.remedy)


def test_the_scheduler_s_probe_names_the_node_of_a_stray_copy(tmp_path):
    scheduled = (
        "notice: Operation web_monitor_0 found resource web active on blue",
        "ERROR: Resource lsb::till:web appears to be active on 2 nodes.",
    )
    log = (
        line(0, "blue", "heartbeat", "info: blue Heartbeat shutdown complete.")
        + line(90, "blue", "heartbeat", "info: Configuration validated. Starting heartbeat 3.0.5")
        + "".join(line(110, "red", "pengine", text) for text in scheduled)
        + controller(110, "red", "Initiating action 5: stop web_stop_0 on red (local)")
        + controller(118, "red", "Initiating action 7: start web_start_0 on red (local)")
    )
    finding = first_finding(tmp_path, messages=log)
    assert (finding.rule, finding.node) == ("started-outside", "blue")
    assert "till" in texts(finding)[0]
    assert "on request" not in printed("show", tmp_path)


def test_a_long_list_of_stopped_services_begins_with_the_one_that_failed(tmp_path):
    others = "".join(f" {name}\t(ocf::heartbeat:Dummy):\tStopped\n" for name in ("api", "bus", "cache", "dns"))
    (tmp_path / "status").write_text(
        failed_status("ocf::heartbeat:Dummy", ERROR).replace(" web\t", f"{others} web\t", 1)
    )
    assert unwrapped(printed("show", tmp_path)).startswith("Down now: web, api")
