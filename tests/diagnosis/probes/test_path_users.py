"""Where something could not be stopped because it is in use, the outputs of lsof and fuser tell what uses it."""

import pytest

from tests.support.cluster_data import diagnosed

STOP = "Nov 23 02:01:36 node01 pacemaker-controld[94]:  notice: Result of stop operation for {} on node01: error"
BUSY = {
    "Filesystem": "Filesystem(r_x)[158]:    ERROR: Couldn't unmount /srv/data, giving up!",
    "ZFS": "ZFS(r_x)[158]:    ERROR: cannot unmount '/srv/data': pool or dataset is busy",
    "LVM-activate": "LVM-activate(r_x)[158]:    ERROR: vg0: failed to deactivate.",
    "nfsserver": "nfsserver(r_x)[158]:    ERROR: Failed to unmount /srv/data",
}
LSOF = "java    6140 app 10u   REG  254,3    16384 1048618 {}"
FUSER = ["                     USER        PID ACCESS COMMAND", "{}:           root     kernel mount {}"]
FUSER.append("                     app        6140 F.c.. java")
CONFIGURED = "primitive r_fs ocf:heartbeat:Filesystem params device=/dev/mapper/vg0-web directory=/srv/data fstype=xfs"


def first_title(folder, output, agent="Filesystem", prompt="[root@node01 ~]# lsof", later=""):
    """Return the title of the first finding on a failed stop and the `output` of a command."""
    log = [f"Nov 23 02:01:35 node01 {BUSY[agent]}", STOP.format("r_x"), *([later] if later else [])]
    (folder / "messages").write_text("".join(f"{line}\n" for line in log))
    (folder / "output.txt").write_text("".join(f"{line}\n" for line in [prompt, *output]))
    (folder / "crm.txt").write_text(f"primitive r_x ocf:heartbeat:{agent}\n{CONFIGURED}\n")
    return next(finding.title for finding in diagnosed(folder))


@pytest.mark.parametrize("agent", BUSY)
def test_the_process_that_uses_what_an_agent_could_not_stop_is_named(agent, tmp_path):
    assert "in use by java (pid 6140)" in first_title(tmp_path, [LSOF.format("/srv/data/store/a.db")], agent)


@pytest.mark.parametrize("path", ["/srv/data", "/dev/mapper/vg0-web"])
def test_fuser_names_it_by_the_mount_point_or_the_device(path, tmp_path):
    lines = [line.format(path, "/srv/data") for line in FUSER]
    assert "in use by java (pid 6140)" in first_title(tmp_path, lines, "LVM-activate")


def test_processes_elsewhere_are_not_blamed(tmp_path):
    unmounted = [line.format("/srv/data", "/") for line in FUSER]  # then fuser -m lists all that use "/"
    assert "java" not in first_title(tmp_path, unmounted)
    assert "java" not in first_title(tmp_path, [LSOF.format("/srv/database/a.db")])
    assert "java" not in first_title(tmp_path, [LSOF.format("/srv/data/a.db")], prompt="[root@node02 ~]# lsof")


def test_clients_of_a_resource_that_runs_again_are_not_blamed(tmp_path):
    started = STOP.format("r_x").replace("stop", "start").replace("error", "ok").replace("02:01:36", "02:05:00")
    assert "java" not in first_title(tmp_path, [LSOF.format("/srv/data/a.db")], later=started)


def test_a_list_in_the_log_itself_is_read(tmp_path):
    lines = [f"Nov 23 02:01:35 node01 {BUSY['Filesystem']}", STOP.format("r_x"), "", "[root@node01 ~]# lsof /srv/data"]
    (tmp_path / "post.txt").write_text("\n".join([*lines, LSOF.format("/srv/data/a.db"), ""]))
    finding = diagnosed(tmp_path)[0]
    assert "in use by java (pid 6140)" in finding.title
    assert 5 in [line.line for line in finding.evidence]


def test_at_most_three_processes_are_named(tmp_path):
    lines = [LSOF.format("/srv/data/a.db").replace("6140", str(pid)) for pid in range(11, 16)]
    assert first_title(tmp_path, lines).endswith("by java (pid 11), java (pid 12), java (pid 13) and 2 more")


@pytest.mark.parametrize(
    ("pids", "users"),
    [([11], "java (pid 11)"), ([11, 12, 13], "java (pid 11), java (pid 12) and java (pid 13)")],
)
def test_up_to_three_processes_are_all_named(tmp_path, pids, users):
    lines = [LSOF.format("/srv/data/a.db").replace("6140", str(pid)) for pid in pids]
    assert first_title(tmp_path, lines).endswith(f"by {users}")
