"""A path is changed, copied, moved or unmounted only if the files show that nobody else relies on it."""

import pytest

from tests.diagnosis.causes.two_nodes import examiner, mounts, paths
from tests.diagnosis.probes.lone_node import CLERK, changes, failure

BOOKS = paths("/srv/books drwxr-xr-x clerk")


def entries(*owners):
    rows = "".join(f"6\t-rw-------\tuid=9({owner})\tgid=9({owner})\n" for owner in owners)
    return f"# ha-report: data-folders\n==> /srv/books\n{rows}\n"


@pytest.mark.parametrize(
    ("own", "on_peer", "others", "taken_from"),
    [
        (["root"], [], "", ["root"]),
        (["backup"], [], "", []),
        (["backup", "root"], [], "", ["root"]),
        (["backup"], ["clerk"], "", ["backup"]),
        (["backup"], ["clerk", "backup"], "", []),
        (["root"], [], "primitive dump ocf:shop:dump params into=/srv/books/dumps\n", []),
    ],
)
def test_entries_are_taken_from_another_account_only_if_a_peer_shows_it(tmp_path, own, on_peer, others, taken_from):
    files = {"paths": (BOOKS, BOOKS), "accounts": (CLERK, CLERK), "data_folders": (entries(*on_peer), entries(*own))}
    finding = examiner(tmp_path)("open failed: Permission denied", "user=clerk", others=others, **files)
    assert "files in /srv/books belong to" in finding.title
    assert changes(finding) == [f"chown -R -h --from={owner} clerk /srv/books" for owner in taken_from]


@pytest.mark.parametrize(
    ("folder", "mode"), [("/var/log/books", "g+w,+t"), ("/srv/books/logs", "g+w,+t"), ("/var/spool/books", "g+w")]
)
def test_only_a_shared_folder_of_logs_becomes_sticky(tmp_path, folder, mode):
    shared = paths(f"{folder} drwxr-x--- root", f"{folder}/today").replace("gid=9(root)", "gid=9(clerk)")
    said = f"cannot create {folder}/today: Permission denied"
    finding = examiner(tmp_path)(said, "user=clerk", paths=("", shared), accounts=(CLERK, CLERK))
    assert changes(finding) == [f"chmod {mode} {folder}"]


@pytest.mark.parametrize(
    ("rights", "group", "commands"),
    [
        ("-rwx------ root", "clerk", ["chown root:clerk", "chmod u+x,g=rx"]),
        ("-rwx------ root", "users", []),
        ("-rw-r--r-- root", "users", ["chmod a+x"]),
        ("--w------- clerk", "users", ["chmod u+rx"]),
    ],
)
def test_a_closed_program_is_opened_to_the_services_account_alone(tmp_path, rights, group, commands):
    files = {
        "paths": paths(f"/opt/till/run {rights}"),
        "accounts": CLERK.replace("9(clerk) groups=9(clerk)", f"9({group}) groups=9({group})"),
    }
    finding = failure(tmp_path, "anything binfile=/opt/till/run user=clerk", "it could not be started", files)
    assert "is not executable" in finding.title
    assert changes(finding) == [f"{command} /opt/till/run" for command in commands]


@pytest.mark.parametrize(
    ("path", "parameters", "is_copied"),
    [
        ("/etc/tally/tally.conf", "config=/etc/tally/tally.conf", True),
        ("/etc/iscsi/initiatorname.iscsi", "config=/etc/tally/tally.conf", False),
        ("/etc/tally/node.key", "key=/etc/tally/node.key", False),
        ("/usr/local/tally/tally.keytab", "color=red", False),
    ],
)
def test_what_may_identify_a_node_is_not_copied_from_it(tmp_path, path, parameters, is_copied):
    listings = paths(f"{path} -rw------- root"), paths(path)
    finding = examiner(tmp_path)(f"cannot open {path}: No such file or directory", parameters, paths=listings)
    assert any("tar -C /" in text for text in changes(finding)) is is_copied
    assert ("only if all nodes are to have the same one" in finding.remedy[0]) is not is_copied


@pytest.mark.parametrize(
    ("link", "rights", "is_moved"),
    [
        ("/etc/cron.d/night", "-rw-r--r-- root", True),
        ("/var/lib/web", "drwxr-xr-x clerk", True),
        ("/etc/cron.d", "drwxr-xr-x root", False),
        ("/var/lib", "drwxr-xr-x root", False),
        ("/home/web", "drwxr-xr-x ana", False),
        ("/srv/notes", "-rw-r--r-- ana", False),
        ("/etc/ssh", None, False),
    ],
)
def test_only_what_is_the_services_is_moved_out_of_the_way(tmp_path, link, rights, is_moved):
    files = {"paths": paths(f"{link} {rights}")} if rights else {}
    said = f"{link} exists but is not a symbolic link!"
    finding = failure(tmp_path, f"symlink link={link} target=/mnt/a", said, files)
    assert finding.symptom == "symlink-file-in-the-way"
    assert any("mv -T " in text for text in changes(finding)) is is_moved


@pytest.mark.parametrize(("target", "is_moved"), [("/mnt/a -rw-r--r-- root", True), ("/mnt/a", False)])
def test_the_only_copy_is_not_moved_for_a_link_to_nothing(tmp_path, target, is_moved):
    files = {"paths": paths("/etc/web.conf -rw-r--r-- root", target)}
    said = "/etc/web.conf exists but is not a symbolic link!"
    finding = failure(tmp_path, "symlink link=/etc/web.conf target=/mnt/a", said, files)
    command = "test -L /etc/web.conf || mv -T --backup=numbered /etc/web.conf /root/web.conf.aside"
    assert (command in changes(finding)) is is_moved


def test_a_dangling_link_of_another_program_is_not_moved(tmp_path):
    link = "/etc/sudoers.d/a"
    files = {"paths": paths(link), "culprits": f"# ha-report: culprits\n==> links\n{link}\t/srv/a\n"}
    finding = failure(tmp_path, "nginx a=b", f"cannot open {link}: No such file or directory", files)
    assert "the target of the link" in finding.title
    assert changes(finding) == []


@pytest.mark.parametrize(
    ("mount", "others", "is_unmounted"),
    [
        ("/srv/web", "", True),
        ("/srv/backup", "", False),
        ("/srv/web", "\nprimitive db ocf:heartbeat:mysql params datadir=/srv/web/db", False),
        ("/srv/mysql", "\nprimitive db ocf:heartbeat:mysql params datadir=/srv/mysql\ngroup shop web db", True),
    ],
)
def test_only_a_mount_of_the_same_service_is_unmounted(tmp_path, mount, others, is_unmounted):
    said, files = "There is one or more mounts mounted under /srv.", {"disks": mounts("rw").replace("/opt", mount)}
    finding = failure(tmp_path, f"Filesystem directory=/srv{others}", said, files)
    assert finding.symptom == "filesystem-mount-below"
    assert (f"umount {mount}" in changes(finding)) is is_unmounted


def test_a_mount_point_with_the_name_of_the_service_does_not_make_what_is_below_it_its_own(tmp_path):
    said = "There is one or more mounts mounted under /srv/web."
    finding = failure(
        tmp_path, "Filesystem directory=/srv/web", said, {"disks": mounts("rw").replace("/opt", "/srv/web/mail")}
    )
    assert (finding.symptom, changes(finding)) == ("filesystem-mount-below", [])
