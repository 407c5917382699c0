"""Users, groups and hosts get pseudonyms wherever logs, commands and settings name them.  A name stands between « and »."""

import re

import pytest

from tests.collectors.redaction.anonymizing import anonymous
from tests.masking.outputs import files_in, run

SUDO = "2026-11-23T02:01:20+00:00 localhost sudo: {} : TTY=pts/0 ; USER=root ; COMMAND={}\n"
PSEUDONYM = r"(?:user\d+|host\d+|(?:host\d+\.)?domain\d+\.example)"


@pytest.mark.parametrize(
    "example",
    [
        SUDO.format("«ivanova»@«corp.acme.de»", "/usr/bin/true"),
        SUDO.format(r"«ACME»\«rossi»", "/usr/bin/chown -R «nakamura»:«dbteam» /etc/shop"),
        "pkill -9 -u «rossi» and sudo -u «ivanova» and su - «nakamura»",
        "setfacl -m u:«rossi»:r /etc/shop",
        "ssh -p 22 «rossi»@«jump» uptime",
        "2026-11-23 02:01:10|install|shop|1.1-1|x86_64|«rossi»@«desk44»|repo|abcdef|",
        "su[7]: pam_unix(su:session): session opened for user root(uid=0) by «rossi»(uid=1000)",
        "pam_unix(sshd:auth): authentication failure; logname=«rossi» uid=0 ruser=«ivanova» rhost=«jump»  user=root",
        "sshd[7]: Invalid user «rossi» from ::1",
        "systemd-logind[7]: New session 4 of user «rossi».",
        "CRON[7]: («rossi») CMD (/opt/shop/nightly)",
        'type=USER_AUTH acct="«rossi»" AUID="«ivanova»"',
        'FATAL:  password authentication failed for user "«rossi»"',
        "Access denied for user '«rossi»'@'«desk44»' (using password: YES)",
        "shop\tuid=1001(«rossi») gid=50(«dbteam») groups=50(«dbteam»),10(wheel),51(«auditors»)",
        "-rw-r----- 1 «rossi» «dbteam» 256 Nov 23 02:01 shop.conf",
        "[Service]\nUser=«rossi»\nGroup=«dbteam»\n",
        "mount «filer»:/export/shop /srv and «nas-4»:/x",
        "«filer»:/export /srv nfs defaults 0 0\n//«files-2»/shop /mnt cifs ro 0 0",
        "crm cluster init -y --qnetd-hostname «osaka» --node «kyoto-2»",
        'could not translate host name "«ledger»" to address; nfs: server «filer» not responding',
        "backend shop\n  server one «web-1»:80 check\n  replicaof «cache-1» 6379\nrelayhost = [«mail-1»]:587\n",
        "binddn cn=admin,dc=«acme»,dc=com",
    ],
    ids=lambda example: example[-50:],
)
def test_a_name_gets_a_pseudonym_and_the_rest_stays(example):
    expected = PSEUDONYM.join(map(re.escape, re.split("«.*?»", example)))
    assert re.fullmatch(expected, anonymous(re.sub("[«»]", "", example)))


@pytest.mark.parametrize(
    "text",
    [
        "ocf-exit-reason:/dev/sdb1 is not there, cannot mount it",
        "smtp_tls_policy_maps = hash:/etc/postfix/tls; logging to error-log:/var/log/x",
        "chown postgres:postgres /srv/db; chown failed: Operation not permitted",
        "the --host option is required; systemctl --user restart shop; journalctl -u corosync",
        "getty@tty1.service and user@1000.service",
        "uid=0(root) gid=0(root) groups=0(root),10(wheel),999(systemd-journal)",
    ],
)
def test_system_accounts_and_words_stay(text):
    assert anonymous(text) == text


def test_a_report_replaces_a_user_whom_only_a_late_line_names(tmp_path):
    node = tmp_path / "in" / "node01"
    node.mkdir(parents=True)
    routine = SUDO.format("root", "/usr/sbin/crm_mon -1") * 300
    (node / "sudo.txt").write_text("# ha-report: sudo\n" + routine + SUDO.format("rossi", "/usr/bin/pkill shop"))
    (node / "syslog").write_text(
        "2026-11-23T01:00:00+00:00 node01 pacemaker-controld[9]:  notice: Result of start operation for shop on node01: ok\n"
        "2026-11-23T02:01:35+00:00 node01 pacemaker-controld[9]:  notice: Result of stop operation for shop on node01: error\n"
    )
    run("analyze", "--anonymize", tmp_path / "in", "-o", tmp_path / "report")
    files = files_in(tmp_path / "report")
    assert "user1 ran sudo pkill shop" in files["report.json"]
    assert [name for name, text in files.items() if "rossi" in text] == []
