"""Where the files have what it takes, a step has its command, or names the file, the line and the value."""

import subprocess

import pytest

from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.absent_nodes import corosync_stop_steps, previous_boot_steps, stall_steps
from ha_report.diagnosis.advice.packages_and_files import command_to_move_aside, command_to_move_aside_for_link
from ha_report.history.operations.folded_failures import failures
from ha_report.results.step import commands_in
from tests.diagnosis.advice.clusters import data_with
from tests.diagnosis.causes.two_nodes import PACKAGES, examiner, paths
from tests.support.all_cases import each_case, staged

DEBIAN, RED_HAT = "2.1.5-1+deb12u1", "2.1.7-5.el9"
ADDRESS = "primitive vip ocf:heartbeat:IPaddr2 params ip=192.0.2.55\n"


def config(text):
    return [f"# ha-report: service-config\n==> /etc/tally/tally.conf\n{text}\n\n"] * 2


@pytest.mark.parametrize(
    ("version", "program", "commands"),
    [
        (RED_HAT, "/usr/sbin/httpd", ["yum install httpd"]),
        (DEBIAN, "fuser", ["apt-get install psmisc"]),
        (DEBIAN, "httpd", ["apt-get install apache2", "systemctl stop apache2", "systemctl disable apache2"]),
        (DEBIAN, "/opt/shop/bin/httpd", []),
        (DEBIAN, "tallyd", []),
        ("2.1.5", "fuser", ["apt-get install psmisc", "yum install psmisc", "zypper install psmisc"]),
        ("2.1.5", "httpd", []),
    ],
)
def test_a_program_is_installed_with_the_tool_of_the_distribution(version, program, commands):
    assert [each.text for each in advice.install_program(data_with(version, None), program, "node01")] == commands


@pytest.mark.parametrize(("more", "commands"), [("", [("apt-get install psmisc", "node02")]), ("psmisc 23.6-1\n", [])])
def test_a_package_is_installed_only_if_the_node_lacks_it(tmp_path, more, commands):
    step = examiner(tmp_path)("Setup problem: couldn't find command: fuser", versions=[PACKAGES + more] * 2).steps[0]
    assert step.sentence.startswith("Install fuser on node02")
    assert [(each.text, *each.nodes) for each in step.commands] == commands


def test_what_is_moved_aside_twice_is_kept_twice(tmp_path):
    folder = tmp_path / "it's $HOME"
    command = command_to_move_aside(str(folder))
    for name in ("first", "second"):
        folder.mkdir()
        (folder / name).touch()
        subprocess.run(["sh", "-c", command.text], check=True)
    assert not folder.exists()
    assert sorted(path.name for path in tmp_path.glob("*/*")) == ["first", "second"]


@pytest.mark.long
@each_case(["busy_night/13-cron-file-in-way"])
def test_a_file_in_the_way_is_also_moved_where_no_start_was_tried(case):
    command = next(commands_in(case.report.answer.plan))
    assert command.text == "test -L /etc/cron.d/cache || mv -T --backup=numbered /etc/cron.d/cache /root/cache.aside"
    assert sorted(command.nodes) == ["node01", "node02"]


@pytest.mark.parametrize("knows_target", [False, True])
def test_a_link_that_the_resource_has_made_since_is_not_moved_aside(tmp_path, knows_target):
    place, wanted = tmp_path / "night jobs", tmp_path / "not mounted"
    place.write_text("in the way")
    command = command_to_move_aside_for_link(str(place), str(wanted) if knows_target else "")
    subprocess.run(["sh", "-c", command.text], check=True)
    assert not place.exists()
    place.symlink_to(wanted)
    subprocess.run(["sh", "-c", command.text], check=True)
    assert place.is_symlink()
    assert (tmp_path / "night jobs.aside").read_text() == "in the way"


@pytest.mark.parametrize(("checksum", "nodes"), [("1-1", "node02 and node01"), ("1-2", "node02:")])
def test_a_rejected_line_is_corrected_wherever_the_file_is_the_same(tmp_path, checksum, nodes):
    listings = [paths(f"/etc/tally/tally.conf -rw-r--r-- root {each}") for each in (checksum, "1-1")]
    changed_s = 1795399380  # 02:03, after the start on node01
    listings = [listing.replace("\t1\t1\t", f"\t{changed_s}\t{changed_s}\t") for listing in listings]
    said = '/etc/tally/tally.conf:2: unknown directive "max_szie"'
    finding = examiner(tmp_path)(said, paths=listings, service_config=config("mode plain\nmax_szie 9"))
    assert finding.steps[0].sentence.startswith(f"Correct line 2 of /etc/tally/tally.conf on {nodes}")


def test_a_rejected_line_is_left_alone_if_another_node_has_started_with_it(tmp_path):
    listings = [paths("/etc/tally/tally.conf -rw-r--r-- root 1-1")] * 2
    said = '/etc/tally/tally.conf:2: unknown directive "max_size"'
    finding = examiner(tmp_path)(said, paths=listings, service_config=config("mode plain\nmax_size 9"))
    assert finding.steps[0].sentence.startswith("Leave /etc/tally/tally.conf as it is")


@pytest.mark.parametrize(
    ("group", "words"), [("group shop vip books\n", "Replace 192.0.2.50 with 192.0.2.55"), ("", "Correct 192.0.2.50")]
)
def test_an_address_that_nobody_has_gives_way_to_that_of_the_service(tmp_path, group, words):
    said = "bind to 192.0.2.50:80 failed: Cannot assign requested address"
    step = examiner(tmp_path)(said, others=ADDRESS + group, service_config=config("listen 192.0.2.50")).steps[0]
    assert step.sentence.startswith(f"{words} in line 1 of /etc/tally/tally.conf on node02")
    assert bool(step.commands) == bool(group)


@each_case(["field/busy/01-vip-no-subnet"])
def test_the_address_that_was_probably_meant_is_named_but_cannot_be_pasted(case):
    step = case.report.answer.plan[0].alternatives[0]  # the first choice is to undo the change
    assert "10.20.31.60 may be a typo for 10.20.30.60" in step.sentence
    [command] = step.commands
    assert command.blanks


@staged("node-frozen-typo-on-spare")
def test_a_system_log_is_to_be_read_only_if_the_files_lack_it(case):
    failure = failures(case.data)[-1]
    for node, is_needed in ((failure.node, False), ("node09", True)):
        assert any(step.commands for step in previous_boot_steps(case.data, node, failure.time_us)) == is_needed
        assert any(corosync_stop_steps(case.data, node, failure.time_us)) == is_needed
        assert any(commands_in(stall_steps(case.data, node, 9, failure.time_us))) == is_needed
