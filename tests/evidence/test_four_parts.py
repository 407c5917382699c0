"""The evidence on a failure of a program that ha-report has never seen."""

import json

import pytest
from click.testing import CliRunner

from ha_report.answer.chosen_evidence import with_evidence
from ha_report.commands.main import main
from ha_report.diagnosis.engine import findings_of
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.from_failures import trouble_of_failure
from ha_report.history.operations.folded_failures import failures
from tests.support.timed_logs import CONTROLLER, at, failed, line, logs, started, write

pytestmark = pytest.mark.bulk

GOOD_RUN = [
    *started(0),
    line(1, "shop[701]: error: no plugin 17"),
    line(1000, f"{CONTROLLER} Result of stop operation for shop on node01: ok"),
]
FAILED_START = started(3000, result="error")
CONFIG = "/etc/shop/main.conf"


def evidence(folder, rows, files=None):
    files = {"node01/syslog": sorted(rows), "node02/syslog": started(9, "node02")[:1], **(files or {})}
    with logs(folder, files) as data:
        return evidence_on(data, trouble_of_failure(data, failures(data)[0])).clues


def texts(clues):
    return [clue.text for clue in clues]


def sudo(second, command, account="root"):
    return line(second, f"sudo[50]:      ann : PWD=/ ; USER={account} ; COMMAND={command}")


def test_the_said_part_omits_lines_that_a_good_start_also_logs(tmp_path):
    passage = ["error: no plugin 18", "reading the catalogue", "catalogue is of version 9", "error: giving up"]
    rows = [line(3001 + number / 10, f"shop[702]: {text}") for number, text in enumerate(passage)]
    said = evidence(tmp_path, [*GOOD_RUN, *FAILED_START, *rows, line(3001, "other[5]: error: mine")]).said
    assert texts(said) == ["reading the catalogue", "catalogue is of version 9", "giving up"]
    assert said[-1].rank == 0


@pytest.mark.parametrize("section", ["shop.service", "shop"])
def test_a_good_start_before_the_logs_counts_too(tmp_path, section):
    earlier = ["# ha-report: last-starts", f"==> {section}", line(-9000, "shop[3]: cannot find plugin")]
    earlier += ["==> mail", line(-8000, "shop[4]: new")]
    rows = [*FAILED_START, line(3001, "shop[702]: cannot find plugin"), line(3001, "shop[702]: new")]
    assert texts(evidence(tmp_path, rows, {"node01/last_starts.txt": earlier}).said) == ["new"]


@pytest.mark.parametrize("is_in_window", [True, False])
def test_an_error_that_the_agent_logs_at_a_good_start_is_not_the_headline(tmp_path, is_in_window):
    usual, new = "till(shop)[7]: ERROR: coupon plugin not found", "till(shop)[7]: ERROR: the drawer is jammed"
    files = {"node01/syslog": sorted([*FAILED_START, line(3001, usual), line(3001.5, new)])}
    if is_in_window:
        files["node01/syslog"][:0] = sorted([*GOOD_RUN, line(1, usual)])
    else:
        files["node01/last_starts.txt"] = ["# ha-report: last-starts", "==> shop", line(-9000, usual)]
    with logs(tmp_path, files) as data:
        assert findings_of(data)[0].title.endswith("the drawer is jammed")


def test_a_first_monitor_that_comes_late_looks_back_to_the_start(tmp_path):
    assert texts(evidence(tmp_path, [*started(0), line(3, "shop[702]: bad line"), failed(95)]).said) == ["bad line"]


def test_a_talkative_program_does_not_push_out_another(tmp_path):
    words = (f"{a}{b}{c}" for a in "ghijklmnopqr" for b in "ghijklmnopqr" for c in "ghijklmnopqr")
    rows = [line(2999, f"chatty[5]: cannot {word}") for word in words]
    rows += [line(second, "backup[3]: tape failed") for second in range(18, 3000, 20)]
    found = evidence(tmp_path, [*started(0), *rows, line(2990, "lookup[4]: request timed out"), failed(3000)])
    assert {clue.program for clue in found.unusual if clue.rank < 2} == {"chatty", "lookup"}
    assert "backup" not in {clue.program for clue in found.unusual}


def test_the_done_part_has_commands_and_jobs_until_the_service_ended(tmp_path):
    rows = [
        line(2985, "CRON[9]: (root) CMD (/opt/tidy)"),
        line(2986, "systemd[1]: Reloading proxy.service - Proxy..."),
        line(2987, "systemd[1]: Stopping store.service - Store..."),
        line(2988, "systemd[1]: Starting nightly.service - Job..."),
        sudo(2989, "/bin/bash", "shopadm"),
        sudo(2990, "/usr/bin/kill -KILL 701"),
        line(2991.5, "systemd[1]: shop.service: Main process exited, code=killed, status=9/KILL"),
        sudo(2995, "/usr/bin/kill -KILL 999"),
    ]
    assert texts(evidence(tmp_path, [*started(0), *rows, failed(3000)]).done) == [
        "cron ran /opt/tidy",
        "proxy.service was reloaded",
        "store.service was stopped",
        "nightly.service started",
        "ann ran bash as shopadm",
        "ann ran sudo kill -KILL 701",
    ]


def status(mode="-rw-r-----", size=9, changed=-500, modified=None, checksum="aa", content="text"):
    times = f"{at(modified or changed) // 10**6}\t{at(changed) // 10**6}"
    return f"{mode}\tuid=0(root)\tgid=0(root)\t{times}\t{size}\t1-{checksum}\t{CONFIG}\ncontent\t{content}\t{CONFIG}"


def differences(folder, name, heading, own, other):
    files = {f"{node}/paths.txt": ["# ha-report: paths", status()] for node in ("node01", "node02")}
    files |= {f"node01/{name}": [heading, own], f"node02/{name}": [heading, other]}
    return "; ".join(texts(evidence(folder, [*GOOD_RUN, *FAILED_START], files).differs)).removeprefix(CONFIG).strip()


@pytest.mark.parametrize(
    ("own", "other", "expected"),
    [
        (status(), status(), ""),
        (f"missing\t{CONFIG}", status(), "is missing, but exists on node02"),
        (status(), f"missing\t{CONFIG}", "exists, but not on node02"),
        (status("drw-r-----"), status(), "is a directory, but a file on node02"),
        (status(), status("drw-r-----"), "is a file, but a directory on node02"),
        (status("-rw-------"), status(), "is root:root 600; on node02: root:root 640"),
        (status(size=0, changed=2000), status(), "is empty, but not on node02 (changed on node01 at 00:33:20)"),
        (status(content="utf-16"), status(), "holds utf-16 data; on node02: text"),
        (status(size=5, checksum="bb"), status(), "(5 bytes) differs from the copy on node02 (9 bytes)"),
        (
            status("-rw-------", size=5),
            status(),
            f"is root:root 600; on node02: root:root 640; {CONFIG} (5 bytes) differs from the copy on node02 (9 bytes)",
        ),
        (status(changed=2000, content="binary"), status(content="binary"), "holds binary data (changed at 00:33:20)"),
        (status(changed=2000), status(), "was modified at 00:33:20"),
        (status(size=0, changed=2000), status(size=0), "was emptied at 00:33:20"),
        (
            status(changed=2000, modified=-500),
            status(),
            "was replaced or moved, or its owner or mode was set (now root:root 640) at 00:33:20",
        ),
        pytest.param(status(size=0, changed=3100), status(), "", id="changed after the failure"),
    ],
)
def test_a_path_is_compared_with_the_other_node_and_the_last_start(tmp_path, own, other, expected):
    assert differences(tmp_path, "paths.txt", "# ha-report: paths", own, other) == expected


@pytest.mark.parametrize(
    ("own", "other", "expected"),
    [
        ("port 81", "port 80", "has “port 81”; on node02: “port 80”"),
        ("port 80\ntls on", "port 80", "has “tls on”, which node02 lacks"),
        ("port 80", "port 80\ntls on", "lacks “tls on”, which node02 has"),
    ],
)
def test_a_configuration_is_compared_line_by_line(tmp_path, own, other, expected):
    heading = f"# ha-report: service-config\n==> {CONFIG}"
    assert differences(tmp_path, "service_config.txt", heading, own, other).endswith(expected)


def test_only_the_accounts_of_the_service_are_compared(tmp_path):
    own, other = (
        f"shop\tuid={uid}(shop) gid=5(shop) groups=5(shop)\nmail\tuid={uid}(mail) gid=8(mail) groups=8(mail)"
        for uid in (5, 6)
    )
    assert (
        differences(tmp_path, "accounts.txt", "# ha-report: accounts", own, other)
        == "shop (account): uid 5; on node02: uid 6"
    )


def test_its_file_systems_are_compared(tmp_path):
    disk = "/dev/sdb 1G 1G 0 {}% /etc/shop\n\n$ cat /proc/mounts\n/dev/sdb /etc/shop ext4 {} 0 0"
    heading = "Filesystem      Size  Used Avail Use% Mounted on"
    assert differences(tmp_path, "disks.txt", heading, disk.format(100, "ro"), disk.format(5, "rw")) == (
        "/etc/shop is mounted with ro, but not on node02; The file system /etc/shop is full"
    )


def test_all_outputs_show_the_evidence_masked_and_the_screen_shows_it_once(tmp_path):
    rows = [
        line(3001, "shop[702]: catalogue is of version nine"),
        line(3001, 'lookup[4]: {"level":"error","msg":"directory hangs","password":"Tr0ub4dor-x9"}'),
        line(3001, "CRON[9]: (root) CMD (/opt/tidy)"),
    ]
    own_log = ["==> /var/log/shop/out.log", "last words without a time"]
    files = {"node01/syslog": sorted([*GOOD_RUN, *FAILED_START, *rows]), "node01/service_logs.txt": own_log}
    source, report = str(write(tmp_path / "in", files)), tmp_path / "report"
    screen = CliRunner().invoke(main, ["show", source], catch_exceptions=False).stdout
    CliRunner().invoke(main, ["analyze", "-o", str(report), source], catch_exceptions=False)
    observed = json.loads((report / "report.json").read_text())["findings"][0]["observed"]
    written = [json.dumps(observed), (report / "report.md").read_text(), next(report.glob("*.html")).read_text()]
    for words in ("catalogue is of version nine", "last words without a time"):
        assert " ".join(screen.split()).count(words) == 1, screen
        assert all(words in text for text in written)
    assert "/opt/tidy" in written[0]  # nothing ties that job to the failure, or the error of lookup
    assert "/opt/tidy" not in screen
    assert all("directory hangs" in text for text in written)
    assert "directory hangs" not in screen
    assert not any("Tr0ub" in text for text in (screen, *written))
    assert len(screen.splitlines()) <= 40


def test_a_lost_node_has_its_last_unusual_line(tmp_path):
    lost = line(3000, f"{CONTROLLER} Node node01 state is now lost", "node02")
    files = {
        "node01/syslog": [*started(0), line(2995, "guest[4]: info: freeze called")],
        "node02/syslog": [line(1, f"{CONTROLLER} Node node01 state is now member", "node02"), lost],
    }
    screen = CliRunner().invoke(main, ["show", str(write(tmp_path, files))], catch_exceptions=False).stdout
    assert "Shortly before 00:49:55 guest: “freeze called”" in " ".join(screen.split())


def test_every_failed_resource_has_its_evidence(tmp_path):
    results = (f"{CONTROLLER} Result of start operation for app{number} on node01: error" for number in range(35))
    with logs(tmp_path, {"node01/syslog": [line(second, text) for second, text in enumerate(results)]}) as data:
        findings = with_evidence(data, findings_of(data))
    assert len({finding.resource for finding in findings if finding.observed}) == 35


@pytest.mark.parametrize(("echoed", "is_listed"), [("ha-report-is-root >&2", False), ("******", False), ("hi", True)])
def test_the_login_of_the_collector_is_no_activity(tmp_path, echoed, is_listed):
    login = sudo(3001, f"/bin/sh -c 'echo {echoed}; exec /bin/sh -s'")
    assert bool(evidence(tmp_path, [*GOOD_RUN, *FAILED_START, login]).done) is is_listed
