"""A repair changes an owner or mode, or copies a file, only where the files show that this is safe."""

import pytest

from ha_report.results.step import commands_in
from tests.diagnosis.causes.two_nodes import examiner, mounts, paths

CLERK = "# ha-report: accounts\nclerk\tuid=731(clerk) gid=731(clerk)\n"
NOT_MOUNTED = mounts("rw").replace("/dev/sda2 /opt ext4 rw 0 0\n", "")
MOUNTED = NOT_MOUNTED + "nas:/books /data nfs4 rw 0 0\n"


def changes(finding):
    return [each.text for each in commands_in(finding.steps) if not (each.action.only_reads or each.action.resumes)]


def denied(tmp_path, folder, own, on_peer=None, **more):
    """Return the finding on a file that clerk cannot create in a folder with some rights."""
    listing = [paths(f"{folder} {rights}", f"{folder}/a") if rights else paths() for rights in (on_peer, own)]
    said = f"cannot write {folder}/a: Permission denied"
    finding = examiner(tmp_path)(said, "user=clerk", paths=listing, accounts=(CLERK, CLERK), **more)
    assert folder in finding.title
    return finding


@pytest.mark.parametrize("folder", ["/srv/tally", "/srv/books/spool", "/home/clerk"])
def test_a_folder_that_is_named_after_the_service_is_given_to_it(tmp_path, folder):
    assert changes(denied(tmp_path, folder, "drwx------ root")) == [f"chown clerk {folder}"]


@pytest.mark.parametrize(
    ("folder", "owner"),
    [("/root", "root"), ("/home/tally", "root"), ("/etc/pki/tls", "root"), ("/data", "root"), ("/srv/tally", "alice")],
)
def test_any_other_folder_is_only_looked_at(tmp_path, folder, owner):
    finding = denied(tmp_path, folder, f"drwx------ {owner}")
    assert f"clerk needs access to {folder}" in finding.remedy[0]
    assert changes(finding) == []


def test_a_folder_that_another_resource_uses_is_not_taken(tmp_path):
    other = "primitive backup ocf:shop:saver params source=/srv/tally/old\n"
    assert changes(denied(tmp_path, "/srv/tally", "drwx------ root", others=other)) == []


@pytest.mark.parametrize(("folder", "commands"), [("/data", ["chmod 777 /data"]), ("/root", []), ("/home/alice", [])])
def test_a_working_node_shows_the_right_mode_except_of_a_home(tmp_path, folder, commands):
    assert changes(denied(tmp_path, folder, "drwx------ root", "drwxrwxrwx root")) == commands


def test_a_mount_point_does_not_get_the_owner_of_the_peers_mount(tmp_path):
    finding = denied(tmp_path, "/data", "drwxr-xr-x root", "drwxr-xr-x clerk", disks=(MOUNTED, NOT_MOUNTED))
    assert "nas:/books mounted on /data" in finding.remedy[0]
    assert changes(finding) == []


def missing(tmp_path, path, on_peer, **more):
    listing = on_peer, paths(on_peer.split()[-1])
    return examiner(tmp_path)(f"cannot open {path}: No such file or directory", paths=listing, **more)


@pytest.mark.parametrize(
    ("path", "on_peer"),
    [
        ("/etc/tally/a.conf", paths("/etc/tally drwxr-xr-x root")),
        ("/etc/tally/a.map", paths("/etc/tally/a.map -rw-r--r-- root").replace("\t5\t", "\t900000000\t")),
        ("/data/orders", paths("/data/orders -rw-r--r-- clerk")),
    ],
    ids=["a directory", "a large file", "what may be data"],
)
def test_only_a_small_file_of_software_or_settings_is_copied(tmp_path, path, on_peer):
    finding = missing(tmp_path, path, on_peer)
    assert finding.remedy[0].startswith("Restore or create")
    assert changes(finding) == []


def test_what_a_peer_has_mounted_is_not_copied(tmp_path):
    program = "/data/bin/tally"
    finding = missing(tmp_path, program, paths(f"{program} -rwxr-xr-x root"), disks=(MOUNTED, NOT_MOUNTED))
    assert "nas:/books mounted on /data" in finding.remedy[0]
    assert changes(finding) == []


def test_a_mount_point_of_fstab_gets_its_mount_and_no_other_owner(tmp_path):
    for node in ("node01", "node02"):
        (tmp_path / node).mkdir()
        (tmp_path / node / "fstab").write_text("# ha-report: fstab\nnas:/books /srv/tally nfs4 defaults 0 0\n")
    finding = denied(tmp_path, "/srv/tally", "drwxr-xr-x root", disks=(NOT_MOUNTED, NOT_MOUNTED))
    assert finding.remedy[0] == "Mount /srv/tally on node02."
    assert changes(finding) == []
