"""`ha-report lines` prints the merged logs, masked and harmless, and `show` leads to it."""

import json
import shlex
import subprocess
import sys

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.reports.html.logged import WITH_UNDATED_LOG, write_bundle
from tests.support.timed_logs import failed, line, started, write


@pytest.fixture(scope="module")
def bundle(tmp_path_factory):
    first = [
        *started(0),
        line(20, "setup[2]: password=Tr0ub4dor-x9"),
        *(line(second, "clock[3]: tick") for second in range(30, 4000, 50)),
        line(2995, "shop[7]: login with Tr0ub4dor-x9 went \x1b]0;odd\x07 \x9b"),
        failed(3000),
        *started(3005),
    ]
    second = ["2026-11-23T09:49:56+09:00 node02 lookup[4]: slow answer", *started(3900, "node02")[:1]]
    return write(tmp_path_factory.mktemp("a bundle"), {"node01/syslog": sorted(first), "node02/syslog": second})


def run(*arguments):
    return CliRunner().invoke(main, [*map(str, arguments)], catch_exceptions=False)


def programs(bundle, *options):
    rows = map(json.loads, run("lines", bundle, "--format", "json", *options).stdout.splitlines())
    return [row["program"] for row in rows if row["program"] != "pacemaker-controld"]


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ("--around 00:50", "clock clock clock shop lookup clock"),
        ("--around 00:50 --unusual", "shop lookup"),
        ("--around 00:50 -t 00:49:55 -f 00:49:50", "shop"),
        ("--around node02/syslog:1 -u", "shop lookup"),
        ("--incident 1 -u", "shop lookup"),
        ("--node NODE02", "lookup"),
        ("--resource shop", "shop"),
        ("--grep SLOW|login", "shop lookup"),
        ("--grep sl.w", "lookup"),
        ("--grep Tr0ub", ""),
        ("--grep Tr0ub --no-redact", "setup shop"),
    ],
)
def test_options_narrow_the_lines(bundle, options, expected):
    assert programs(bundle, *options.split()) == expected.split()


def test_a_line_has_its_time_in_one_zone_its_node_and_its_place(bundle):
    printed = run("lines", bundle, "--around", "node02/syslog:1").stdout.splitlines()
    assert printed[0].startswith("2026-11-23 UTC+00:00")
    assert "> 00:49:56.000 node02 lookup: slow answer  node02/syslog:1" in printed


@pytest.mark.parametrize("form", ["text", "json"])
def test_secrets_from_outside_the_period_and_control_characters_are_not_printed(bundle, form):
    printed = run("lines", bundle, "-f", "00:49", "--format", form).stdout
    assert "login with ****** went" in printed
    assert "Tr0ub" not in printed
    assert printed.replace("\n", "").isprintable()


@pytest.mark.parametrize(
    ("options", "status", "message"),
    [
        ("--node node09", 1, "They have: node01, node02"),
        ("--resource web", 1, "They have: shop"),
        ("--around syslog:1", 1, "several files"),
        ("--around node02/syslog:99", 1, "has no line 99"),
        ("--around nowhere.log:3", 1, "neither a time nor FILE:LINE"),
        ("--around 00:50 --incident 1", 2, "not both"),
        ("--grep (", 2, "backslash"),
        ("--around 2020-01-01T00:00", 0, "the logs cover 2026-11-23 00:00:00"),
    ],
)
def test_a_mistake_is_named(bundle, options, status, message):
    result = run("lines", bundle, *options.split())
    assert (result.exit_code, result.stdout) == (status, "")
    assert message in result.stderr


def test_the_command_at_the_end_of_show_can_be_pasted(bundle):
    prompt, program, *arguments = shlex.split(
        run("show", "--all", bundle, "--timezone", "Asia/Tokyo").stdout.splitlines()[-1]
    )
    assert (prompt, program) == ("$", "ha-report")
    assert "09:49:56.000 node02 lookup: slow answer" in run(*arguments).stdout


def test_show_leads_to_the_lines_also_where_no_operation_failed(tmp_path):
    fencing = "pacemaker-controld[9]:  notice: Peer node02 was not terminated (reboot) by node01 on behalf of pacemaker-controld.9: Error"
    write(tmp_path, {"node01/syslog": [line(5, "switch[4]: port is down"), line(9, fencing)]})
    last = run("show", "--all", tmp_path).stdout.splitlines()[-1]
    assert last.startswith("$ ha-report lines ")
    assert "port is down" in run(*shlex.split(last)[2:]).stdout


def test_an_incident_names_its_first_trouble_and_has_the_story_between_its_lines(bundle):
    printed = run("lines", bundle, "--incident", "1", "-u", "--timezone", "Asia/Tokyo").stdout.splitlines()
    assert printed[1].startswith("The first trouble below is at 09:50:00: ")
    assert [text[:10] for text in printed[2:5]] == ["* 09:49:55", "* 09:49:56", "= 09:50:00"]


def test_the_banners_of_a_boot_are_routine_and_trouble_has_its_own_sign(tmp_path):
    signs = {
        "systemd[1]: Reached target Timers.": " ",
        "systemd[1]: Reached target System Reboot.": "*",
        "systemd[1]: user@0.service: Failed with result 'timeout'.": "!",
        "corosync[5]:   [QB    ] server name: cmap": " ",
        "pacemakerd[6]:  notice: Starting Pacemaker 2.1.5": "*",
        "pacemaker-fenced[7]:  notice: Starting Pacemaker fencer": " ",
        "pacemaker-execd[8]:  info: shop start (call 4, PID 9) exited with status 1": "*",
        "pacemaker-based[9]:  info: ++ /cib/status/node_state[@id='1']: <lrm_resource id='shop'/>": " ",
        "shop[7]: No space left on device": "!",
    }
    write(tmp_path, {"node01/syslog": [*(line(second, text) for second, text in enumerate(signs)), failed(20)]})
    assert [text[0] for text in run("lines", tmp_path).stdout.splitlines()[1:-1]] == list(signs.values())
    assert programs(tmp_path, "--resource", "shop") == ["pacemaker-execd", "shop"]


def test_a_log_without_times_is_named_and_can_be_read(tmp_path):
    bundle = write_bundle(tmp_path, WITH_UNDATED_LOG)
    assert "--around node01/service_logs.txt:5 (/var/log/app.err)" in run("lines", bundle).stderr
    assert run("lines", bundle, "--around", "node01/service_logs.txt:5").stdout.splitlines()[-2:] == [
        "  node01/service_logs.txt:4  password=******",
        "> node01/service_logs.txt:5  out of widgets",
    ]


def test_a_cited_file_that_is_no_log_is_printed_masked(tmp_path):
    files = {"node01/corosync.conf": "totem {\n  version: 2\n}\n# \x1b]0;\n", "node01/authkey": "Qv7wholeFile\n"}
    around = "lines", write_bundle(tmp_path, WITH_UNDATED_LOG | files), "--around"
    row = json.loads(run(*around, "corosync.conf:1", "--grep", "version", "--format", "json").stdout)
    assert (row["time"], row["line"], row["text"]) == (None, 2, "  version: 2")
    assert run(*around, "corosync.conf:1").stdout.replace("\n", "").isprintable()
    assert "has no line 9" in run(*around, "corosync.conf:9").stderr
    assert "Qv7" not in run(*around, "authkey:1").output


def test_a_closed_pipe_ends_it_quietly(tmp_path):
    write(tmp_path, {"syslog": [*started(0), *(line(second, "shop[7]: order") for second in range(9000))]})
    command = shlex.join([sys.executable, "-m", "ha_report", "lines", str(tmp_path)])
    done = subprocess.run(["sh", "-c", f"{command} | head -2"], capture_output=True, text=True, check=True)
    assert (len(done.stdout.splitlines()), done.stderr) == (2, "")
