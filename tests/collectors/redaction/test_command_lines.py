"""Of the command lines and variables of units, processes and jobs, only harmless values stay.  The rest is between « and »."""

import re

import pytest

from collectors.redaction.mask_file import Redactor
from ha_report.files.masked_values import without_numbers

COMMANDS = [
    "/opt/shop/bin/shopd --port 8080 --config=/etc/shop.conf -x «sunflower»",
    "/opt/shop/bin/shopd --other=«48151623» «-ysunflower» --user orders",
    "/opt/shop/bin/shopd --db-pass «4711» --port 5432",
    "/opt/shop/bin/shopd --url https://«ann:sunflower»@db01:8443/api",
    "/usr/bin/java -Xmx2g -Dshop.other=«sunflower» -jar /opt/shop/shop.jar",
    "/bin/sh -c 'echo «sunflower» | /opt/shop/unlock'",
    "/usr/bin/env OTHER=«/blue/harbor» /opt/shop/bin/shopd",
    "/usr/sbin/corosync -f $COROSYNC_OPTIONS",
    "/usr/sbin/crm_resource --restart -r frobnicate",
    "/bin/tar czf /var/backups/etc.tgz /etc/nginx «sunflower»",
    "/usr/bin/curl -sSfL «-psun» http://127.0.0.1/status",
    '/bin/df -P / >/var/tmp/df.last; logger -t sunflower "root file system is fine"; /opt/shop «tangerine»',
    'logger "tangerine password=«mustang»"',
    "command -v debian-sa1 > /dev/null && debian-sa1 1 1",
    "/opt/shop «sunflower;maple-raven»",
]
PLACES = [
    "ExecStart={}\nRestart=always\n",
    "ExecStartPre=-{}\n",
    "ExecStop={{ path=/opt/shop ; argv[]={} ; ignore_errors=no ; start_time=[n/a] ; code=(null) ; status=0/0 }}\n",
    "    Process: 812 ExecStart={} (code=exited, status=1/FAILURE)\n",
    "     CGroup: /system.slice/shop.service\n             └─812 {}\n",
    "             |- 812 {}\n",
    "PID USER STARTED TIME COMMAND\n812 orders Sun Dec 27 12:43:54 2026 00:00:00  \\_ {}\n\nfrobnicate\n",
    "USER PID %CPU STAT START TIME COMMAND\norders 812 0.0 Ss 12:43 0:00 {}\n",
    "UID PID PPID C STIME TTY TIME CMD\norders 812 1 0 12:43 ? 00:00:00 {}\n",
    "Nov 23 02:01:20 node01 CRON[181]: (root) CMD ({})\n",
    "Nov 23 02:01:20 node01 systemd[1]: Started run-u7.service - {}.\n",
]
OTHERS = [
    'Environment=PORT=8080 OTHER=«sunflower» "MORE=«tangerine mustang»" PIN=«4711»\n',
    "ExecStart=/opt/shop/bin/shopd \\\n  --password \\\n  «4711» \\\n  «sunflower»\nUser=orders\n",
    "Environment=...\nEnvironmentFile=-/etc/default/frobnicate\n",
    "SetCredential=«db:sunflower»\n",
    "sudo[9]: ann : PWD=/home/ann ; USER=root ; ENV=TOK=«backup» B=«a b» ; COMMAND=/usr/local/bin/deploy\n",
    "CRON[181]: (root) CMD (SVC_PASS=«4711» /usr/local/bin/backup)\n",
    "shop[9]: starting with MQTT_PASS=«sunflower» and repo1-cipher-pass=«tangerine» and ldap_pw=«mustang»\n",
    "shop[9]: cache_bypass=always first_pass=done proxy_pass=upstream\n",
]


@pytest.mark.parametrize("example", [*(place.format(command) for place in PLACES for command in COMMANDS), *OTHERS])
def test_only_harmless_arguments_stay(example):
    masked = Redactor().mask_text(re.sub("[«»]", "", example))
    assert without_numbers(masked) == re.sub("«.*?»", "******", example).replace("****** ******", "******")


def test_the_units_of_two_nodes_can_be_compared():
    redactor = Redactor()
    first, same, other = (redactor.mask_text(f"ExecStart=/opt/shop --password {word}\n") for word in ("ab", "ab", "cd"))
    assert first == same != other


def test_an_argument_that_looks_like_a_password_is_masked_in_other_files_too():
    redactor = Redactor()
    redactor.mask_text("ExecStart=/opt/shop MapleRaven4562 sunflower\n")
    assert redactor.mask_text("refused MapleRaven4562 of sunflower") == "refused ****** of sunflower"
