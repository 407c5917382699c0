"""The files of a made-up node.  Each line that must reach a bundle has a mark, such as "[[syslog 17]]"."""

import bz2
import gzip
import lzma
import os
import shutil
from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfo

RFC_3339, TRADITIONAL = "%Y-%m-%dT%H:%M:%S%z", "%b %e %H:%M:%S"
PERIOD_S = 3 * 3600  # that is collected
FAILED_S = 4800  # ago; the logs have been rotated since
PACKERS = {".gz": gzip.compress, ".bz2": bz2.compress, ".xz": lambda data: lzma.compress(data, preset=0)}
# The marks, with the number of lines.  The system log is longer than the piece that a node sends first.
MARKS = {
    "syslog": 9000, "rotated": 150, "rotated-twice": 150, "own-rule": 30, "detail": 400, "journal": 1500,
    "named-by-agent": 10, "nginx": 10, "nginx-rotated": 10, "postgresql": 10, "scheduler-input": 4,
}  # fmt: skip

CIB = """<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.0" admin_epoch="0" epoch="4" num_updates="2" dc-uuid="1" have-quorum="1">
<configuration>
<crm_config/>
<nodes><node id="1" uname="node01"/></nodes>
<resources>
<primitive id="ledger" class="ocf" provider="example" type="ledger">
<instance_attributes id="ledger-set">
<nvpair id="ledger-config" name="config" value="/etc/ledger/ledger.conf"/>
<nvpair id="ledger-user" name="user" value="backup"/>
</instance_attributes>
</primitive>
<primitive id="proxy" class="ocf" provider="heartbeat" type="nginx"/>
<primitive id="books" class="ocf" provider="heartbeat" type="pgsql">
<instance_attributes id="books-set">
<nvpair id="books-pgdata" name="pgdata" value="{pgdata}"/>
<nvpair id="books-pgdba" name="pgdba" value="backup"/>
</instance_attributes>
</primitive>
</resources>
<constraints/>
</configuration>
<status>
<node_state id="1" uname="node01" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="1">
<instance_attributes id="status-1">
<nvpair id="status-1-ledger" name="fail-count-ledger#start_0" value="INFINITY"/>
<nvpair id="status-1-books" name="fail-count-books#start_0" value="INFINITY"/>
</instance_attributes>
</transient_attributes>
</node_state>
</status>
</cib>
"""
AGENT = """#!/bin/sh
echo '<resource-agent name="ledger"><parameters>
<parameter name="inbox"><content type="string" default="/srv/ledger/inbox"/></parameter>
</parameters></resource-agent>'
"""
JOURNALCTL = '#!/bin/dash\ncase " $* " in *" --all "*" -r "*) exec tac /run/journal.txt ;; *" --all "*) exec cat /run/journal.txt ;; esac\n'


@dataclass(frozen=True)
class Layout:
    """Where and how a vendor keeps the same lines; the defaults are Debian's."""

    zone: str = "UTC"
    time_format: str = RFC_3339
    syslog: str = "/var/log/syslog"
    sudo_log: str = "/var/log/auth.log"
    rotations: tuple[str, str] = (".1", ".2.gz")
    rule: str = "local5.*\t-/var/log/ha-events"
    pgdata: str = "/var/lib/postgresql/15/main"
    postgresql_log: str = "/var/log/postgresql/postgresql-15-main.log"


class Contents:
    """Writes the files below `root`, as they are at the time `now_s`."""

    def __init__(self, root, layout, now_s):
        self.root, self.layout, self.now_s = root, layout, now_s

    def write_all(self):
        self.write_logs()
        self.write_services()
        self.write("/etc/rsyslog.conf", self.layout.rule + "\n")
        self.write("/etc/corosync/corosync.conf", "totem {\n    cluster_name: example\n}\n")
        self.write("/etc/selinux/config", "SELINUX=enforcing\n")
        self.write("/sys/fs/selinux/enforce", "1")
        self.write("/run/cib.xml", CIB.format(pgdata=self.layout.pgdata))
        self.write("/usr/bin/journalctl", JOURNALCTL)
        (self.root / "etc/localtime").symlink_to(f"/usr/share/zoneinfo/{self.layout.zone}")
        for number in range(MARKS["scheduler-input"]):
            text = f"<cib><!-- [[scheduler-input {number}]] --></cib>\n"
            self.write(f"/var/lib/pacemaker/pengine/pe-input-{number}.bz2", text, 600, "hacluster")
        for folder in (self.root, *self.root.rglob("*")):
            if folder.is_dir():
                folder.chmod(0o755)
                os.utime(folder, (self.now_s - 86400,) * 2)
        self.give("hacluster", 0o750, "/var/log/pacemaker", "/var/lib/pacemaker", "/var/lib/pacemaker/pengine")
        self.give("backup", 0o700, "/srv/ledger/data", self.layout.pgdata)

    def write_logs(self):
        layout = self.layout
        error = "ledger(ledger)[31]: ERROR: cannot open /srv/printer/queue; see /var/log/printer/printer.log"
        failure = "pacemaker-attrd[12]: notice: Setting last-failure-ledger#start_0[node01]: (unset) -> 1"
        sudo = "sudo:    oncall : TTY=pts/1 ; PWD=/ ; USER=root ; COMMAND=/usr/bin/systemctl {} ledger"
        self.log(layout.syslog, "syslog", 3000, 60)
        self.log(layout.syslog + layout.rotations[0], "rotated", 7000, FAILED_S, error)
        self.log(layout.syslog + layout.rotations[1], "rotated-twice", 9000, 7000)
        self.log("/var/log/ha-events", "own-rule", 3000, 60)
        self.log("/var/log/pacemaker/pacemaker.log", "detail", 9000, FAILED_S, failure, TRADITIONAL, "hacluster")
        self.log("/run/journal.txt", "journal", 9000, 60, time_format=RFC_3339)
        self.log("/var/log/printer/printer.log", "named-by-agent", FAILED_S + 30, FAILED_S)
        self.log("/var/log/nginx/error.log", "nginx", 3000, 60)
        self.log("/var/log/nginx/error.log" + layout.rotations[1], "nginx-rotated", FAILED_S + 30, FAILED_S)
        self.log(layout.postgresql_log, "postgresql", FAILED_S + 30, FAILED_S, owner="backup")
        self.write(layout.sudo_log, self.line(50, sudo.format("start")), 50, append=True)
        rotated = layout.sudo_log + layout.rotations[0]
        self.write(rotated, self.line(FAILED_S, sudo.format("stop")), FAILED_S, append=True)

    def write_services(self):
        self.write("/usr/lib/ocf/resource.d/example/ledger", AGENT)
        self.write("/etc/ledger/ledger.conf", "data = /srv/ledger/data\ninclude /etc/ledger/local.conf\n")
        self.write("/etc/ledger/local.conf", "listen = 127.0.0.1:7070\nupstream = http://localhost:7071/\n")
        for path in ("/srv/ledger/data/accounts", "/srv/ledger/inbox/invoice", "/srv/printer/queue"):
            self.write(path, "1\n")
        self.write(f"{self.layout.pgdata}/postgresql.conf", "logging_collector = on\n")

    def line(self, ago_s, text, time_format=None):
        moment = datetime.fromtimestamp(self.now_s - ago_s, ZoneInfo(self.layout.zone))
        return f"{moment:{time_format or self.layout.time_format}} node01 {text}\n"

    def log(self, path, mark, first_s, last_s, last_line="", time_format=None, owner="root"):
        count, filler = MARKS[mark], "nothing of note " * 14
        times_s = (first_s - (first_s - last_s) * number // count for number in range(count))
        lines = [self.line(ago_s, f"app[77]: [[{mark} {n}]] {filler}", time_format) for n, ago_s in enumerate(times_s)]
        if last_line:
            lines.append(self.line(last_s, last_line, time_format))
        self.write(path, "".join(lines), last_s, owner)

    def write(self, path, text, ago_s=86400, owner="root", append=False):
        """Write a file, compressed if its name says so; all three formats allow appending."""
        file = self.root / path.lstrip("/")
        file.parent.mkdir(parents=True, exist_ok=True)
        with file.open("ab" if append else "wb") as out:
            out.write(PACKERS.get(file.suffix, bytes)(text.encode()))
        file.chmod(0o755 if text.startswith("#!") else 0o644)
        shutil.chown(file, owner)
        os.utime(file, (self.now_s - ago_s,) * 2)

    def give(self, owner, mode, *folders):
        for folder in (self.root / path.lstrip("/") for path in folders):
            shutil.chown(folder, owner)
            folder.chmod(mode)
