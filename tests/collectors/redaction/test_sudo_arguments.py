"""Of a command that sudo logged, bundles and reports keep only what a diagnosis needs.  The rest stands between « and »."""

import json
import re

import pytest

from collectors.redaction.mask_file import Redactor
from ha_report.files.sudo_arguments import without_private_arguments
from tests.masking.outputs import files_in, run

LINE = "2026-11-23T02:01:20+00:00 node01 sudo: alice : TTY=pts/0 ; USER=root ; COMMAND={}\n"
COMMANDS = [
    "/opt/shop/bin/shop --login «admin Kx7pQ2z»",
    "/opt/shop/bin/shop --config=/etc/shop.conf --code=«Kx7pQ2z -xKx7pQ2z»",
    "/opt/shop/bin/unlock «/Kx7pQ2z/Zk2»",
    "/etc/init.d/shop start «Kx7pQ2z»",
    "/bin/sh -c echo «Kx7pQ2z ; tee» /etc/shop.conf",
    "/bin/bash --login -c 'sapcontrol -nr 00 -function Stop'",
    "/usr/bin/su - ha1adm -c 'HDB stop'",
    "/bin/sh -c 'cd /srv && systemctl stop shop; «unlock Kx7pQ2z»'",
    "/bin/sh -c 'unlock «Kx7pQ2z;otter|maple»'",
    "/bin/sh -c '«CODE=Kx7pQ2z shop»'",
    "/bin/sh -c 'mount /srv $(«unlock Kx7pQ2z)»'",
    "/bin/sh -c 'rm /run/shop' «shop Kx7pQ2z»",
    "/bin/bash -c 'foo start «sunny42»'",
    "/bin/bash -c 'cd /srv; «foo» start «sunny42»'",
    "/bin/bash -c 'podman stop shop-web'",
    "/bin/sh /opt/unlock -c «otter»",
    "/usr/sbin/zpool export tank",
    "/usr/bin/nmcli connection down bond0",
    "/usr/bin/nmcli connection modify bond0 macsec.mka-cak «Kx7pQ2z»",
    "/usr/bin/sapcontrol -nr 00 -user «ha1adm Kx7pQ2z -function» Stop",
    "/usr/bin/sapcontrol -nr 00 -function CreatePSECredential «a.pse Kx7pQ2z»",
    "/usr/bin/docker compose down",
    "/opt/shop/ctl add «ann upgrade»",
    "/usr/sbin/ip xfrm «state add proto esp enc aes 0xKx7pQ2z»",
    "/usr/bin/systemctl set-environment «LOGIN=Kx7pQ2z»",
    "/usr/bin/zypper ar https://updates/x?«Kx7pQ2z» shop",
    '/usr/sbin/cibadmin --modify --xml-text <nvpair id="nv7" value="«Kx7pQ2z»"/>',
    "/usr/sbin/pcs resource update shop login=«Kx7pQ2z0» port=8080",
    "/usr/sbin/pcs resource create vip ocf:heartbeat:IPaddr2 ip=10.0.0.1 clone_of=SAPHanaTopology",
    "/usr/bin/systemctl stop nginx",
    "/usr/bin/timeout 60 crm_resource --restart -r ldap",
    "/usr/bin/nohup shop --login «admin Kx7pQ2z»",
    "/usr/sbin/nginx -s stop",
    "/usr/bin/podman stop shop-web",
    "/usr/bin/chmod 600 /usr/lib/ocf/resource.d/heartbeat/IPaddr2",
    "/usr/bin/install -m 600 /root/new /usr/lib/ocf/resource.d/heartbeat/IPaddr2",
    "/usr/bin/vi /usr/lib/ocf/resource.d/heartbeat/IPaddr2",
]


def marked(example, mask=r"\1"):
    return re.sub("«(.*?)»", mask, example)


@pytest.mark.parametrize("example", COMMANDS)
def test_a_command_reads_the_same_before_and_after_it_is_masked(example):
    assert Redactor().mask_text(LINE.format(marked(example))) == LINE.format(marked(example, "******"))
    for command in (marked(example), marked(example, "******"), marked(example, "...")):
        assert without_private_arguments(command).replace("******", "...") == marked(example, "...")


@pytest.mark.parametrize(
    "example",
    [
        LINE.format("/usr/bin/sed ... /etc/hosts"),
        "Nov 23 02:01:20 node01 sudo: alice : (command continued) «admin Kx7pQ2z» /etc/shop.conf\n",
        "Nov 23 02:01:20 node01 sudo: bob : command not allowed ; TTY=pts/0 ; COMMAND=/opt/shop «Kx7pQ2z»\r\n",
        """type=USER_CMD msg='cwd="/root" cmd=«73686F70204B7837» exe="/usr/bin/sudo" terminal=pts/0 res=success'""",
    ],
)
def test_other_forms_of_the_line_are_masked(example):
    assert Redactor().mask_text(marked(example)) == marked(example, "******")


@pytest.mark.parametrize(
    "example",
    [
        "/opt/ctl failover till oak «Kx7pQ2z»",
        "/opt/ctl --node oak --resource=till",
        "/opt/ctl «ann till»",
        "/opt/ctl -x «till» --code=«oak»",
    ],
)
def test_nodes_and_resources_stay_unless_they_may_be_a_password(example):
    redactor = Redactor()
    redactor.learn("cib.xml", b'<cib><node uname="oak"/><primitive id="till"/></cib>')
    assert redactor.mask_text(LINE.format(marked(example))) == LINE.format(marked(example, "******"))
    assert without_private_arguments(marked(example), {"oak", "till"}) == marked(example, "...")


def test_a_journal_in_json_keeps_its_syntax():
    entry = {"MESSAGE": 'alice : USER=root ; COMMAND=/opt/shop "Kx7pQ2z"', "_PID": "7"}
    masked = json.loads(Redactor().mask_text(json.dumps(entry)))
    assert masked == entry | {"MESSAGE": "alice : USER=root ; COMMAND=/opt/shop ******"}


@pytest.mark.parametrize(("name", "head"), [("sudo.txt", "# ha-report: sudo\n"), ("auth.log", "")])
def test_a_report_on_a_bundle_that_was_never_masked_has_none_of_them(tmp_path, name, head):
    node = tmp_path / "in" / "node01"
    node.mkdir(parents=True)
    lines = (LINE.replace(":20+", f":{second:02}+").format(marked(each)) for second, each in enumerate(COMMANDS))
    (node / name).write_text(head + "".join(lines))
    result = (
        "2026-11-23T{}+00:00 node01 pacemaker-controld[9]:  notice: Result of start operation for shop on node01: {}\n"
    )
    (node / "syslog").write_text(result.format("01:00:00", "ok") + result.format("02:01:35", "error"))
    run("analyze", tmp_path / "in", "-o", tmp_path / "report")
    files = files_in(tmp_path / "report")
    assert '"command": "sapcontrol -nr 00 -function Stop"' in files["report.json"]
    assert "shop --login ..." in files["report.json"]
    assert [name for name, text in files.items() if "Kx7pQ2z" in text] == []
