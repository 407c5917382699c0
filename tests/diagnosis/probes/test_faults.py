"""What a failure names is looked up on its node and on the other one, for an agent that no row knows."""

import pytest

from ha_report.cluster.config.typos import similar_names
from ha_report.results.finding_wording import Aspect
from ha_report.results.step import commands_in
from tests.diagnosis.causes.two_nodes import (
    HOSTS,
    LINK,
    PACKAGES,
    SOCKETS,
    UNKNOWN_WORDS,
    examiner,
    failed_start,
    paths,
    result,
)
from tests.support.cluster_data import diagnosed

pytestmark = pytest.mark.bulk


@pytest.fixture
def examine(tmp_path):
    return examiner(tmp_path)


def first_command(finding):
    command = next(commands_in(finding.steps))
    return command.text, *command.nodes


FAULTS = {
    "missing file": (
        "cannot open /usr/share/tally/rates: No such file or directory",
        {"paths": (paths("/usr/share/tally/rates -rw------- root"), paths("/usr/share/tally/rates"))},
        "/usr/share/tally/rates is missing",
        "ssh node01 tar -C / -cf - ./usr/share/tally/rates | tar -C / -xpf -",
    ),
    "missing folder of a log": (
        "cannot open /var/log/tally/a.log: No such file or directory",
        {"paths": (paths("/var/log/tally drwxr-x--- clerk"), paths("/var/log/tally", "/var/log/tally/a.log"))},
        "the directory /var/log/tally is missing",
        "install -d -o clerk -g clerk -m 750 /var/log/tally",
    ),
    "owner of a parent": (
        "cannot open /opt/tally/db/x: Permission denied",
        {"paths": (paths("/opt/tally drwx------ clerk"), paths("/opt/tally drwx------ root"))},
        "/opt/tally belongs to root:root instead of clerk:clerk",
        "chown clerk:clerk /opt/tally",
    ),
    "host name": (
        "Name or service not known: vault.shop.example",
        {"hosts": (HOSTS + "192.0.2.9 vault.shop.example vault\n", HOSTS)},
        "the name vault.shop.example does not resolve",
        "printf '\\n%s\\n' '192.0.2.9 vault.shop.example vault' >>/etc/hosts",
    ),
    "route": (
        "connect to 198.51.100.7: Network is unreachable",
        {"ip_route": (LINK + "198.51.100.0/24 via 192.0.2.250 dev eth0\n", LINK)},
        "there is no route to 198.51.100.7",
        "ip route add 198.51.100.0/24 via 192.0.2.250",
    ),
    "library": (
        "error while loading shared libraries: libseal-2.so.0: cannot open shared object file",
        {"versions": (PACKAGES + "libseal2-0 2.4-1\nlibother1 1.0\n", PACKAGES)},
        "the package libseal2-0 is not installed",
        "apt-get install libseal2-0",
    ),
    "account": (
        "no such user: clerk",
        {
            "accounts": [
                f"# ha-report: accounts\nclerk\t{row}\n" for row in ("uid=731(clerk) gid=731(clerk)", "missing")
            ]
        },
        "the account clerk does not exist",
        "useradd --system --uid 731 clerk",
    ),
}


@pytest.mark.parametrize(("said", "files", "title", "command"), FAULTS.values(), ids=FAULTS)
def test_a_difference_that_fits_the_error_is_the_cause_and_its_repair_comes_first(examine, said, files, title, command):
    finding = examine(said, **files)
    assert finding.title.endswith(title)
    assert finding.confidence == "certain"
    assert first_command(finding) == (command, "node02")
    assert {Aspect.SAID, Aspect.DIFFERS} <= {part.aspect for part in finding.wording.parts}
    assert examine.differences[0].is_relevant


@pytest.mark.parametrize(("said", "files", "title", "command"), FAULTS.values(), ids=FAULTS)
def test_no_repair_is_advised_if_both_nodes_are_healthy(examine, said, files, title, command):
    finding = examine(said, **{name: (texts[0], texts[0]) for name, texts in files.items()})
    assert not finding.title.endswith(title)
    assert f"$ {command}" not in finding.remedy
    assert examine.differences == []


def test_the_account_of_a_peer_is_not_created_on_a_node_with_a_directory_service(examine):
    said, files, _, _ = FAULTS["account"]
    remedy = "\n".join(examine(said, accounts=[text + "directory-service\n" for text in files["accounts"]]).remedy)
    assert "If clerk comes from a directory service" in remedy
    assert "useradd" not in remedy


def test_with_an_unknown_message_the_same_difference_is_only_likely(examine):
    _, files, title, _ = FAULTS["missing file"]
    finding = examine(UNKNOWN_WORDS.format("/usr/share/tally/rates"), **files)
    assert (finding.title.endswith(title), finding.confidence) == (True, "likely")


def test_a_difference_that_no_message_names_is_shown_but_not_blamed(examine):
    _, files, title, _ = FAULTS["missing file"]
    finding = examine("start aborted", "key=/usr/share/tally/rates", **files)
    assert title not in finding.title
    assert "/usr/share/tally/rates" in examine.differs
    assert "tally/rates" not in " ".join(finding.remedy)


def test_a_difference_is_shown_but_not_blamed_for_another_kind_of_error(examine):
    finding = examine("write to /opt/tally/db/x: No space left on device", **FAULTS["owner of a parent"][1])
    assert "belongs to" not in finding.title
    assert "/opt/tally" in examine.differs


def test_node_facts_do_not_explain_a_failure_if_the_resource_ran_there_later(examine):
    said, files, title, _ = FAULTS["missing file"]
    assert title not in examine(said, more_log=("", result(9, "node02", "start", "ok")), **files).title


def test_a_path_on_storage_that_is_mounted_elsewhere_is_not_missing(examine):
    storage = "dir=/srv/data/books\nprimitive disk ocf:heartbeat:Filesystem params directory=/srv/data"
    files = paths("/srv/data/books drwx------ clerk"), paths("/srv/data/books")
    assert "missing" not in examine(UNKNOWN_WORDS.format("/srv/data/books"), storage, paths=files).title


def test_the_data_of_a_service_is_never_copied_from_the_other_node(examine):
    files = paths("/var/lib/tally drwx------ clerk"), paths("/var/lib/tally")
    finding = examine("/var/lib/tally does not exist", paths=files)
    assert finding.title.endswith("/var/lib/tally is missing")
    assert not any("ssh" in step or "install" in step for step in finding.remedy)


def test_a_fault_of_all_nodes_is_repaired_on_all_in_one_step(examine):
    said, closed = "cannot read /etc/tally/seal.key: Permission denied", paths("/etc/tally/seal.key ---------- clerk")
    account = "# ha-report: accounts\nclerk\tuid=731(clerk) gid=731(clerk)\n"
    # Without a line of node02 up to the second start, the service might have run there in between.
    idle = "2026-11-23T02:06:31+00:00 node02 pacemaker-controld[9]:  notice: State transition S_TRANSITION_ENGINE -> S_IDLE\n"
    later = failed_start("node01", said, minute=6), idle
    finding = examine(said, "user=clerk", later, paths=(closed, closed), accounts=(account, account))
    assert finding.title.endswith("the permissions of /etc/tally/seal.key deny clerk access")
    assert "could not start on node02 or node01" in finding.title
    assert finding.remedy[:2] == (
        "Give clerk access to /etc/tally/seal.key on node02 and node01:",
        "$ chmod u+r /etc/tally/seal.key",
    )


def test_a_file_of_other_content_leaves_the_title_to_the_message(examine):
    files = [paths(f"/etc/tally/main.cf -rw-r--r-- root 1-{checksum}") for checksum in ("aa", "bb")]
    finding = examine("/etc/tally/main.cf:4: unknown word colr", paths=files)
    assert "colr" in finding.title
    assert first_command(finding) == ("sed -n 4p /etc/tally/main.cf", "node02")


@pytest.mark.parametrize(("said", "is_taken"), [("port 7420 is spoken for", True), ("no answer on port 7420", False)])
def test_the_process_on_a_port_is_named_unless_the_service_is_its_client(examine, said, is_taken):
    assert ("in use by relay" in examine(said, sockets=("", SOCKETS)).title) is is_taken


@pytest.mark.parametrize(("name", "is_misspelt"), [("sealfle", True), ("sealfile", False), ("colour", False)])
def test_a_parameter_that_is_one_letter_off_is_a_typing_error(examine, name, is_misspelt):
    agent = '# ha-report: agents\nocf:shop:tally installed\n<parameter name="sealfile">\n<content default="/etc/seal">\n</resource-agent>\n'
    finding = examine("cannot use /etc/seal", f"{name}=/opt/seal", agents=(agent, agent))
    assert finding.title.endswith(f"its parameter {name} is a misspelling of sealfile") is is_misspelt
    assert ("$ crm resource param books set sealfile /opt/seal" in finding.remedy) is is_misspelt


@pytest.mark.parametrize(
    ("name", "is_similar"),
    [("pgdta", True), ("pgdaat", True), ("pgdatas", True), ("pgdaXa", True), ("PGDATA", True), ("pgdata", False), ("pgd", False), ("gpdaat", False)],
)  # fmt: skip
def test_one_letter_is_added_left_out_replaced_or_swapped(name, is_similar):
    assert bool(similar_names(name, ["pgdata"])) is is_similar


def test_a_monitor_and_the_start_after_it_that_fail_for_one_reason_are_one_finding(examine):
    said, files, title, _ = FAULTS["missing file"]
    monitor = failed_start("node02", said, minute=4).replace("start operation", "monitor operation")
    finding = examine(said, more_log=("", monitor), **files)
    assert finding.title == f"books could not start on node02: {title}"
    assert "on node02 at 02:04:30, for the same reason" in finding.cause


@pytest.mark.parametrize(("said", "path"), [("./seal.db must be writable", "/var/lib/tally/seal.db"), ("tallyd not found", "/opt/bin/tallyd")])  # fmt: skip
def test_a_file_is_found_by_the_last_part_of_its_path(examine, said, path):
    files = paths(f"{path} -rwx------ clerk"), paths(f"{path} -r-------- clerk")
    assert first_command(examine(said, "program=/opt/bin/tallyd", paths=files)) == (f"chmod 700 {path}", "node02")


@pytest.mark.parametrize(("package", "is_its_own"), [("libseal2-0", True), ("libsealant1", False)])
def test_a_library_of_an_installed_package_is_installed_again(examine, package, is_its_own):
    installed = f"{PACKAGES}{package} 2.4-1\n"
    finding = examine(FAULTS["library"][0], versions=(installed, installed))
    assert (f"$ apt-get install --reinstall {package}" in finding.remedy) is is_its_own


def test_a_wrong_line_is_corrected_only_where_the_start_failed(examine):
    finding = examine("/etc/tally/main.cf:4: unknown word colr")
    assert finding.remedy[0] == "Correct line 4 of /etc/tally/main.cf on node02. To see that line:"


def test_a_constraint_on_a_misspelt_node_is_named(tmp_path):
    options = (
        '<nvpair id="o1" name="symmetric-cluster" value="false"/><nvpair id="o2" name="stonith-enabled" value="false"/>'
    )
    (tmp_path / "cib.xml").write_text(
        f"""<cib have-quorum="1" dc-uuid="1" epoch="3" admin_epoch="0" num_updates="1"><configuration>
        <crm_config><cluster_property_set id="o">{options}</cluster_property_set></crm_config>
        <nodes><node id="1" uname="birch"/></nodes>
        <resources><primitive id="books" class="ocf" provider="shop" type="tally"/></resources>
        <constraints><rsc_location id="l_books" rsc="books" node="brich" score="50"/></constraints></configuration>
        <status><node_state id="1" uname="birch" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>"""
    )
    assert diagnosed(tmp_path)[0].remedy[0] == "In the constraint l_books, replace brich with birch."


def test_a_folder_in_which_the_service_cannot_create_its_file_is_named(examine):
    closed = paths("/var/spool/tally drwxr-xr-x root", "/var/spool/tally/7.jnl")
    account = "# ha-report: accounts\nclerk\tuid=731(clerk) gid=731(clerk)\n"
    said = "cannot write /var/spool/tally/7.jnl: Permission denied"
    finding = examine(said, "user=clerk", paths=(closed, closed), accounts=(account, account))
    assert first_command(finding)[0] == "chown clerk /var/spool/tally"


def test_an_error_without_a_path_leads_to_the_folder_of_the_service_that_differs(examine):
    finding = examine(
        "bind: Permission denied", paths=(paths("/srv/tally drwxr-x--- clerk"), paths("/srv/tally dr-xr-x--- clerk"))
    )
    assert (first_command(finding), finding.confidence) == (("chmod 750 /srv/tally", "node02"), "likely")


@pytest.mark.parametrize(
    "said", ["Too many open files: '/srv/tally/day.db'", "Setup problem: couldn't find command: sealer"]
)
def test_a_missing_path_is_not_the_cause_of_an_error_that_says_something_else(examine, said):
    finding = examine(said, "book=/srv/tally/day.db", paths=(paths("/srv/tally/day.db"),) * 2)
    assert "day.db is missing" not in finding.title
