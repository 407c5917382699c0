"""The needs of twelve services on a lab cluster, whose spare is healthy in one bundle and has hidden faults in the other.

PostgreSQL, on storage that moves, and nginx have OCF agents; Apache, Redis, HAProxy, ngIRCd, Tinyproxy and five programs
of tests/lab/scenarios/spare have units.  The healthy spare has its own certificate, names, addresses and log level.
"""

import re
import tarfile

import pytest
from click.testing import CliRunner

from collectors.node.need_questions import calls_for
from ha_report.audit.rehearsal import rehearsal_of
from ha_report.commands.main import main
from ha_report.reading.read_sources import read_cluster_data
from ha_report.results.step import lines_of
from tests.audit.clusters import problem_texts
from tests.support.long_cases import first_is_quick
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

BUNDLES = ROOT / "tests/data/needs"
HOME, SPARE = "node01/needs.txt", "node02/needs.txt"


def run(*arguments):
    return CliRunner().invoke(main, [*map(str, arguments)], catch_exceptions=False)


def edited(folder, *changes, bundle="healthy"):
    """Unpack a healthy bundle; a change is a file, an expression and its replacement."""
    with tarfile.open(BUNDLES / f"{bundle}.tar.xz") as archive:
        files = {entry.name: archive.extractfile(entry).read().decode() for entry in archive if entry.isfile()}
    for name, old, new in changes:
        files[name], count = re.subn(old, new, files[name])
        assert count, old
    for name, text in files.items():
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_text(text)
    return folder


def problems(source):
    with read_cluster_data([str(source)], None, lambda _line: None) as (data, _):
        rehearsal = rehearsal_of(data, with_resources=False)
    return [
        " ".join((text, *lines_of(problem.fix)))
        for text, problem in zip(problem_texts(rehearsal), rehearsal.problems, strict=True)
    ]


def added(file, *rows):
    return file, r"\Z", "".join(row.replace(" ", "\t", 2) + "\n" for row in rows)


def access(path, letters, account=r"\S+"):
    return SPARE, rf"(access\t-\t{path} {account}) .*", rf"\1 {letters}"


def gone(path):
    return access(rf"{path}(?:/\S*)?", "-")


def other_text(path):
    return SPARE, rf"(digest\t\S+\t{path} \S+) \S+ \S+", r"\1 1 2"


def mounted(node, directory, options="rw"):
    return f"{node}/disks.txt", r"(cat /proc/mounts\n)", rf"\1/dev/sdb {directory} ext4 {options} 0 0\n"


def only_at_home(path, *rows):
    return [added(HOME, f"access - {path} root esrw", *rows), added(SPARE, f"access - {path} root -")]


def optional_file(*rows, secrets="-"):
    path = "/etc/default/rds"
    at_home = only_at_home(path, f"usual rds {path} -", f"digest rds {path} k 1 1 {secrets}", *rows)
    return [*at_home, added(SPARE, f"optional rds {path}")]


def pid_file_of(owner):
    """The account of a service that starts as root owns /run, but only at home."""
    rows = "names tinyproxy /run/a.pid -", f"status - /run/a.pid {owner} root 640 1 1"
    run_folder = "access - /run tinyproxy edsrwx", "status - /run tinyproxy root 755 1 1"
    return only_at_home("/run/a.pid", *rows, *run_folder)


def test_a_healthy_cluster_takes_ten_lines_and_its_differences_are_no_alarm():
    done = run("audit", "--check", BUNDLES / "healthy.tar.xz")
    assert (done.exit_code, done.stdout.splitlines()[0]) == (
        0,
        "Nothing was found that stands in the way of a failover",
    )
    assert len(done.stdout.splitlines()) <= 10
    assert done.stdout.count("tinyproxy.conf") == 1
    assert not re.search("ngircd.conf|nginx.conf|tls", done.stdout)


HIDDEN = (
    "Will fail.*postgres has the user ID 9992",
    "Will fail.*node01 has /var/log/nginx; node02 does not.*install -d",
    "Will fail.*site-packages/cuesheet; node02 does not",
    "Will fail.*libjemalloc.so.2; node02 does not",
    "Will fail.*db-vip resolves to 192.168.200.50 on node01, but does not resolve",
    "Will fail.*will not work on node02.*listen on 192.168.100.101, which only node01 has",
    "Will fail.*tinyproxy cannot write to /var/log/tinyproxy/tinyproxy.log",
    "Will fail.*tls.crt and .*tls.key have different public keys",
    "Will fail.*rds cannot read /etc/rds/licence.key.*getfacl",
    "Will fail: If node01 is lost, rtsp runs.*ip_unprivileged_port_start",
    "Will fail.*/var/lib/rota is full",
    "Will fail.*python3 .* is using port 8081",
    "At risk.*A secret in /etc/redis/redis.conf differs[^$]*$",
    "At risk.*Only node01 loads mod_alias.so",
)


def test_each_hidden_fault_is_reported_once_in_six_lines():
    done = run("audit", "--check", BUNDLES / "stale.tar.xz")
    paragraphs = done.stdout.split("\n\n")[1:-1]
    texts = [" ".join(paragraph.split()) for paragraph in paragraphs]
    assert [fault for fault in HIDDEN if sum(bool(re.match(fault, text)) for text in texts) != 1] == []
    assert (done.exit_code, len(texts)) == (4, len(HIDDEN))
    assert max(len(paragraph.splitlines()) for paragraph in paragraphs) <= 6
    assert "nonlocal" not in done.stdout


def test_a_server_that_may_start_without_its_address_is_not_promised_a_third_node(tmp_path):
    third = ("node01/cib.xml", "</nodes>", '<node id="3" uname="node03"/></nodes>')
    edited(tmp_path, third, bundle="stale")
    texts = [" ".join(paragraph.split()) for paragraph in run("audit", tmp_path).stdout.split("\n\n")]
    [text] = [text for text in texts if "listen on 192.168.100.101" in text]
    assert re.match("At risk.*will not work on node02", text)


def test_why_answers_with_the_same_tests():
    assert "rds cannot read" in " ".join(run("why", BUNDLES / "stale.tar.xz", "rds", "node02").stdout.split())


def test_a_failure_without_any_message_is_explained_by_an_unmet_need(tmp_path):
    failed = r'(?s)(<node_state [^>]*uname="node02".*?<lrm_rsc_op id="rds_last)_0"[^>]*?(last-rc-change="\d+")[^>]*'
    result = r'\1_failure_0" operation_key="rds_start_0" operation="start" transition-key="1:9:0:a" call-id="99" rc-code="1" op-status="0" interval="0" \2/'
    folder = edited(tmp_path, access("/etc/rds/licence.key", "es", "rds"), ("node01/cib.xml", failed, result))
    (folder / "node01/crm_mon.txt").unlink()
    assert "rds cannot read /etc/rds/licence.key" in " ".join(run("show", folder).stdout.split())


@pytest.mark.parametrize(
    ("changes", "status"),
    [([(SPARE, "end\t-\ttests\n", "")], 3), ([(HOME, "(?s).+", ""), (SPARE, "(?s).+", "")], 0)],
    ids=["tests timed out", "an older bundle"],
)
def test_without_the_tests_the_headline_claims_no_success(tmp_path, changes, status):
    done = run("audit", "--check", edited(tmp_path, *changes))
    assert (done.exit_code, "not everything was checked" in done.stdout.splitlines()[0]) == (status, True)


PROXY, REDIS = "/etc/haproxy/haproxy.cfg", "/etc/redis/redis.conf"
UNMET = {
    "one fault of many services": ([gone("/usr/bin/python3.11")], "will fail.* podcast, rota, rds, rtsp and playout run nowhere"),
    "a mode": ([access("/opt/rds/bin/rds", "esr"), (SPARE, "(/opt/rds/bin/rds root root) 755", r"\1 644")], "will fail.*cannot execute.*chmod 755"),
    "noexec": ([access("/opt/rds/bin/rds", "esr"), mounted("node02", "/opt/rds", "noexec")], "will fail.*mounted noexec"),
    "a group": ([access(REDIS, "es", "redis"), (SPARE, r"(id\t-\tredis \S+) .*", r"\1 gid=9(x)"), ("node02/accounts.txt", "redis\t.*\n", "")], "will fail.*Add redis to the group redis"),
    "a file that root may read": ([access("/etc/tinyproxy/tinyproxy.conf", "es", "tinyproxy")], "at risk.*unless root reads"),
    "no mount": ([gone("/opt/rds/bin"), mounted("node01", "/opt/rds")], "will fail.*/opt/rds is mounted on node01, but not"),
    "no data directory": ([gone("/var/lib/redis")], "will fail.*Restore or create /var/lib/redis"),
    "a dead link": ([gone("/opt/rds/bin"), added(SPARE, "link - /opt/rds/bin /opt/rds/2")], "will fail.*is a link to /opt/rds/2"),
    "no link to the storage": ([added(HOME, "link - /var/lib/redis /srv/data/redis")], "will fail.*leads to the shared"),
    "an old path": ([added(SPARE, "names rds /etc/old -", "access - /etc/old root -")], "will fail.*the unit names /etc/old"),
    "no directory in /run": ([gone("/run/tinyproxy")], "at risk.*unless the service creates it.*at each boot"),
    "one made by hand": ([(SPARE, "at-boot\t-\t/run/ircd\n", "")], "at risk.*After the next boot"),
    "a sandbox": ([("node02/units.txt", "-/var/lib/redis ", "")], "will fail.*ProtectSystem=strict keeps redis-server.service from"),
    "a lock": ([access("/var/lib/rota/rota.lock", "esrw")], "at risk.*has the lock file"),
    "an empty key": ([access("/etc/podcast/tls.key", "erw")], "will fail.*is empty on node02"),
    "an open key": ([(SPARE, "(tls.key podcast root) 600", r"\1 644")], "at risk.*Everybody may read"),
    "no ldconfig": ([added(HOME, "code rds /opt/a.so process", "library - a.so /opt/a.so"), *(added(file, "access - /opt/a.so root esr") for file in (HOME, SPARE))], "will fail.*run ldconfig"),
    "a variable": ([added(HOME, "setting rds REGION -")], "at risk.*looks up REGION"),
    "CRLF": ([added(SPARE, "crlf rds /opt/rds/bin/rds")], "will fail.*CRLF"),
    "an old certificate": ([(SPARE, r"(certificate\tpodcast\t)\d+", r"\g<1>1700000000")], "at risk.*expired at 2023"),
    "a rejected file": ([other_text(PROXY), (SPARE, f"(config-test\t-\t{PROXY}) 0", r"\1 1")], "will fail.*haproxy rejects it"),
    "a malformed file": ([added(HOME, f"syntax haproxy {PROXY}"), added(SPARE, f"syntax haproxy {PROXY} bracket")], "at risk.*unbalanced brackets"),
    "an open quote": ([added(HOME, f"syntax haproxy {PROXY}"), added(SPARE, f"syntax haproxy {PROXY} quote")], "at risk.*unclosed quotation mark"),
    "a lost semicolon": ([added(HOME, f"syntax haproxy {PROXY}"), added(SPARE, f"syntax haproxy {PROXY} terminator")], "at risk.*without a semicolon"),
    "a stray line": ([added(HOME, f"syntax haproxy {PROXY}"), added(SPARE, f"syntax haproxy {PROXY} assignment")], "at risk.*assigns nothing"),
    "an old release": ([("node02/versions.txt", "5:7.0", "5:6.2")], "at risk.*redis-.* 5:6.2"),
    "an old address": ([(name, "192.168.200.50", "192.168.200.9") for name in (SPARE, "node02/hosts")], "will fail.*db-vip resolves to 192.168.200.9 on node02"),
    "nobody's address": ([(SPARE, "192.168.100.102", "192.168.100.9")], "will fail.*which node02 does not have"),
    "another port": ([other_text(REDIS), (SPARE, "\t6379 ", "\t6380 ")], "at risk.*listens on port 6379"),
    "another server": ([other_text(PROXY), (SPARE, "db-vip:80", "192.168.200.9:80")], "at risk.*but 192.168.200.9:80 on node02"),
    "an unknown server": ([other_text(PROXY), (SPARE, "host\thaproxy\tdb-vip:80 ", "unresolved\thaproxy\t")], "at risk.*a host that does not resolve"),
    "a local server": ([added(HOME, "peer rds 127.0.0.1:25"), ("node01/sockets.txt", r"\Z", 'tcp LISTEN 0 9 127.0.0.1:25 0.0.0.0:* users:(("exim",pid=7,fd=3))\n')], "at risk.*uses exim"),
    "no group of the unit": ([added(SPARE, "no-group - irc")], "will fail.*group irc, which node02 lacks"),
    "no group of shared data": ([(HOME, "(status\t-\t/srv/data/pg) postgres postgres", r"\1 root ssl-cert"), *((name, r",103\(ssl-cert\)", "") for name in (SPARE, "node02/accounts.txt"))], "at risk.*in the group ssl-cert on node01"),
    "a failed dependency": ([("node02/units.txt", r"(?s)(Id=rds.service\n.*?Requires=)", r"\1db.service "), ("node02/units.txt", "(ha-report: units\n)", r"\1Id=db.service\nLoadState=loaded\nActiveState=failed\n\n")], "at risk.*requires db.service"),
    "a misspelt setting": ([added(HOME, "digest rds /etc/a k 1 1 - 1 1"), added(SPARE, "digest rds /etc/a k 2 2 - 2 1")], "at risk.*may be misspelt"),
    "an optional file with a secret": (optional_file(secrets="1"), "at risk.*has /etc/default/rds"),
    "an optional file with a path": (optional_file("names rds /etc/rds/licence.key /etc/default/rds"), "at risk.*has /etc/default/rds"),
    "a directory of all services": (pid_file_of("tinyproxy"), "will fail.*cannot write to /run .*of their own.* namei -l /run$"),
    "a library without a package": (only_at_home("/opt/a.so", "code rds /opt/a.so process", "library - a.so /opt/a.so"), "will fail.*Copy /opt/a.so.*on node02: . ldconfig"),
    "a UID that is taken": ([(name, r"\brds(\s)(uid=.*)", rf"rds\1missing\n{start}other\1\2") for name, start in ((SPARE, "id\t-\t"), ("node02/accounts.txt", ""))], "will fail(?!.*useradd).*belongs to other"),
    "a limit": ([added(SPARE, "files rds 2000 -"), ("node02/units.txt", r"LimitNOFILE=\d+", "LimitNOFILE=1024")], "will fail.* rds runs.*needs 2000"),
}  # fmt: skip


@pytest.mark.parametrize("name", first_is_quick(list(UNMET)))
def test_an_unmet_need_is_one_problem(tmp_path, name):
    changes, expected = UNMET[name]
    found = problems(edited(tmp_path, *changes))
    assert [bool(re.match(expected, problem)) for problem in found] == [True], found


def test_a_file_that_root_creates_needs_no_rights_of_the_account(tmp_path):
    assert problems(edited(tmp_path, *pid_file_of("root"))) == []


def test_an_optional_file_that_holds_no_need_is_only_a_difference(tmp_path):
    text = run("audit", "--all", edited(tmp_path, *optional_file())).stdout
    assert re.match(r"(?s)Nothing was found.*raise no alarm:[^:]*/etc/default/rds", text)


def test_differences_that_touch_no_need_are_no_problem(tmp_path):
    changes = (
        ("node02/versions.txt", r"5:7\.0\.\d+", "5:7.0.99"),
        ("node01/sysctl.txt", "ip_nonlocal_bind = 0", "ip_nonlocal_bind = 1"),
        *((name, "uid=710", "uid=810") for name in (SPARE, "node02/accounts.txt")),
        mounted("node01", "/var/lib/redis"),
        other_text(REDIS),
        gone("/etc/apache2/conf-enabled/security.conf"),
    )
    text = run("audit", "--all", edited(tmp_path, *changes)).stdout
    assert text.startswith("Nothing was found")
    assert re.search(r"raise no alarm:[^:]*redis.conf[^:]*nonlocal_bind[^:]*redis-server", text)


def test_the_same_advice_on_many_resources_takes_one_line(tmp_path):
    preferences = "".join(
        f'<rsc_location id="l-{name}" rsc="{name}" node="node01" score="900"/>'
        for name in ("web", "rds", "rota", "rtsp")
    )
    folder = edited(
        tmp_path, ("node01/cib.xml", "<constraints>", f"<constraints>{preferences}"), gone("/var/lib/redis")
    )
    assert "\nAdvice on 4 resources [stickiness]\n" in run("audit", folder).stdout


def test_an_audit_with_a_risk_also_names_the_limits_of_its_tests(tmp_path):
    no_carrier = "node02/ip_addr.txt", "UP,LOWER_UP", "UP,NO-CARRIER"
    no_processes = HOME, r"(?m)^process\t.*\n", ""
    edited(tmp_path, no_carrier, no_processes)
    (tmp_path / "node02/crm_configure.txt").write_text("node 1: node01\nnode 2: node02\nprimitive spare Dummy \\\n")
    output = " ".join(run("audit", "--all", tmp_path).output.split())
    expected = (
        "; not everything was checked",
        "what depends on the incomplete node02/crm_configure.txt",
        "(it may fail there)",
        "was found: only declared needs were tested.",
    )
    assert [text for text in expected if text not in output] == []


def prepared_by(command):
    return "node02/units.txt", r"\+?/bin/cp /etc/gen.template /etc/gen/gen.conf", command


OWN_PATHS = {
    "as recorded": ([], None),
    "a redirection": ([prepared_by("/bin/sh -c 'envsubst </etc/gen.template >/etc/gen/gen.conf'")], None),
    "an unknown helper": ([prepared_by("/usr/local/bin/prepare")], "At risk.*gen.conf.*unless the service creates"),
    "no template": ([gone("/etc/gen.template")], "Will fail.*gen.template"),
    "no directory for the copy": ([gone("/etc/gen")], "Will fail.*has /etc/gen;"),
    "no file of its own": ([gone("/etc/hostcfg/node02.conf")], "Will fail.*node02.conf, which does not exist"),
    "no directory of its own": (
        [added(SPARE, "access - /opt/apps/hosts/node02 root -")],
        "At risk.*has no /opt/apps/hosts/node02",
    ),
    "the other's file is named": ([added(SPARE, "names hostcfg /etc/hostcfg/node01.conf -")], "Will fail.*node01.conf"),
    "older than the process": ([(HOME, r"(tmpw5nb3m3n app app 700) .*", r"\1 9 9")], "Will fail.*tmpw5nb3m3n"),
}


@pytest.mark.parametrize("name", OWN_PATHS)
def test_a_spare_needs_neither_the_paths_of_another_node_nor_those_that_the_start_makes(tmp_path, name):
    changes, expected = OWN_PATHS[name]
    found = problems(edited(tmp_path, *changes, bundle="own-paths"))
    assert len(found) == (1 if expected else 0), found
    assert all(re.search(expected, problem, re.IGNORECASE) for problem in found), found


def test_each_node_is_asked_for_its_own_form_of_a_path():
    needs = {"db1.example.org": {"app": {"cwd": {"/srv/db1/log", "/srv/db10"}}}, "db2.example.org": {}}
    tested = calls_for("db2.example.org", needs)[0].split()
    assert "/srv/db2/log" in tested
    assert "/srv/db20" not in tested
