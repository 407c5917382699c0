"""A mount is removed, a key closed or a directory made only if that can harm nothing else."""

import pytest

from ha_report.diagnosis import advice
from tests.diagnosis.advice.clusters import data_with
from tests.support.timed_logs import logs

STATUS = {"crm_mon.txt": ["Current DC: node01 - partition with quorum", "Online: [ node01 node02 ]"]}


def file_system(name, directory):
    return f"primitive {name} ocf:heartbeat:Filesystem params device=/dev/{name} directory={directory} fstype=xfs"


@pytest.mark.parametrize(
    ("directory", "mounted", "other", "unmounted"),
    [
        ("/srv", ["/srv/shop", "/srv/shop/old"], "", ["/srv/shop/old", "/srv/shop"]),
        ("/srv/", ["/srv/shop", "/srv2/shop"], "", ["/srv/shop"]),
        ("/srv", ["/srv", "/srv/shop"], "", []),
        ("/srv", ["/srv/shop", "/srv/backup"], "", []),
        ("/srv", ["/srv/shop"], file_system("inner", "/srv/shop"), []),
        ("/srv", ["/srv/shop"], "primitive mail ocf:heartbeat:Dummy params state=/srv/shop/mail", []),
        ("/home", ["/home/shop"], "", []),
        ("/", ["/shop"], "", []),
    ],
)
def test_only_the_mounts_of_the_service_itself_are_removed(tmp_path, directory, mounted, other, unmounted):
    files = {
        "cib.txt": [
            "node 1: node01",
            file_system("disk", directory),
            "primitive shop ocf:heartbeat:Dummy",
            "group stack disk shop",
            other,
        ],
        "node01/mounts.txt": [
            "# ha-report: mounts",
            *(f"/dev/sdb{number} {path} xfs rw 0 0" for number, path in enumerate(mounted)),
        ],
    }
    with logs(tmp_path, STATUS | files) as data:
        commands = advice.unmount_below(data, "node01", directory)
    assert [each.text for each in commands] == [f"umount {path}" for path in unmounted]


@pytest.mark.parametrize(
    ("mode", "owner", "group", "change"),
    [
        ("-rw-r--r--", "postgres", "postgres", "600"),
        ("-rw-r--r--", "postgres", "root", "600"),
        ("-rw-r--r--", "postgres", "ssl-cert", None),
        ("-rw-r--r--", "root", "ssl-cert", "g-wx,o="),
        ("-rw-r--r--", "root", "root", None),
        ("drwxr-xr-x", "postgres", "postgres", None),
    ],
)
def test_a_key_is_not_closed_to_those_who_need_it(tmp_path, mode, owner, group, change):
    row = f"{mode}\tuid=9({owner})\tgid=9({group})\t1\t1\t5\t-\t/etc/shop/key"
    with logs(tmp_path, STATUS | {"node01/paths.txt": ["# ha-report: paths", row]}) as data:
        commands = advice.close_key(data, "node01", "/etc/shop/key")
    assert [each.text for each in commands] == ([f"chmod {change} /etc/shop/key"] if change else [])


@pytest.mark.parametrize(
    ("path", "agent", "programs"),
    [
        ("/var/log/shop/error.log", "nginx", ["mkdir"]),
        ("/var/log/shop/error.log", "apache", ["install"]),
        ("/srv/shop/index.html", "apache", []),
        ("logs/error.log", "nginx", []),
        ("/var/log/error.log", "apache", []),
    ],
)
def test_a_directory_is_made_only_for_a_log_with_a_place_of_its_own(path, agent, programs):
    commands = advice.create_log_directory(data_with("2.1.5", "crmsh"), path, agent)
    assert [each.text.split()[0] for each in commands] == programs


@pytest.mark.parametrize(
    ("config", "directive", "commands"),
    [
        ("/etc/apache2/apache2.conf", "RewriteRule", ["a2enmod rewrite"]),
        ("/etc/apache2/apache2.conf", "SSLProtocol", []),
        ("/etc/httpd/conf/httpd.conf", "RewriteRule", []),
    ],
)
def test_only_the_module_of_the_directive_is_enabled(config, directive, commands):
    assert [
        each.text for each in advice.enable_httpd_module(data_with("2.1.5", "crmsh"), config, directive)
    ] == commands
