"""Replaces the logs of a young lab with a past. The real lines of the faults `crash` and `down` are kept, and dated back.

node01 is the active node, and node02 logs a quarter as much. One day of noise is drawn, and repeated with other dates.
"""

import bisect
import bz2
import calendar
import os
import random
import re
import shutil
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

try:
    from isal import igzip as gzip  # five times as fast
except ImportError:
    import gzip

Line = tuple[float, str]  # a time, and the text after it

DAY = 86400
JOURNAL_DAYS = 21
STORE = Path(os.environ["AGE_STORE"])
JOURNAL_REMOTE = os.environ.get("AGE_JOURNAL_REMOTE", "/lib/systemd/systemd-journal-remote")
SHARE = {"node01": 1, "node02": 0.25}
JOURNAL_A_DAY, PROXY_A_DAY, REQUESTS_AN_HOUR, INPUTS, NEXT_INPUT = 55_000, 215_000, 55_000, 4000, 300
DAYS_BACK = {"crash": 120, "down": 9}
PERIODS = {name: tuple(map(int, (STORE / f"{name}.period").read_text().split())) for name in DAYS_BACK}
NOW = int(time.time())
TODAY = NOW - NOW % DAY
random.seed(1)


def on(node: str, script: str, text: str | None = None) -> str:
    """Return the output of a script on a node."""
    command = [STORE / "lab/unitlab", "exec", node, "sh", "-ec", script]
    return subprocess.run(command, input=text, stdout=subprocess.PIPE, check=True, encoding="latin-1").stdout


def root(node: str) -> Path:
    """Return a node's root directory, as this machine sees it."""
    return Path("/proc", Path(os.environ["HALAB_DIR"], "pid", node).read_text().split()[0], "root")


def stamp(form: str, when: float) -> str:
    """Format a time in UTC."""
    return time.strftime(form, time.gmtime(when))


def number(limit: int) -> int:
    """Return a random number below `limit`, faster than randrange does."""
    return int(random.random() * limit)


# ---- dating back
def fault_at(when: float) -> str | None:
    """Return the fault that was being staged at a time."""
    return next((name for name, (first, last) in PERIODS.items() if first <= when <= last), None)


def back(when: float) -> float:
    """Return the past time that stands for one of the young lab."""
    return when - DAYS_BACK.get(fault_at(when), 150) * DAY if NOW - DAY < when <= NOW else when


def dated_back(text: str) -> str:
    """Date back the times in a text."""
    text = re.sub(r"\b\d{10}\b", lambda m: str(back(int(m[0]))), text)
    return re.sub(
        r"[A-Z]\w\w [ \d]\d \d\d:\d\d:\d\d \d{4}",
        lambda m: stamp("%b %e %T %Y", back(calendar.timegm(time.strptime(m[0], "%b %d %H:%M:%S %Y")))),
        text,
    )


def timed(path: Path) -> list[Line]:
    """Return the lines that a log has of today."""
    return [
        (TODAY + int(line[7:9]) * 3600 + int(line[10:12]) * 60 + int(line[13:15]), line[15:])
        for line in path.read_text().splitlines(True)
        if re.match(r"\w{3} .\d \d\d:", line)
    ]


def date_back_status() -> None:
    """Date back the operations and failures in the running cluster."""
    status = on("node01", "cibadmin --query --scope status")
    on("node01", "cibadmin --modify --scope status --xml-pipe; sleep 4", dated_back(status))
    for state in status.split("<node_state ")[1:]:
        node = re.search('uname="(.*?)"', state)[1]
        for name, value in re.findall('name="((?:last-failure|fail-count)-.*?)" value="(.*?)"', dated_back(state)):
            on(node, f"attrd_updater --name '{name}' --update {value}")
    on("node01", "sleep 3; crm_resource --wait; attrd_updater --name site --update a; sleep 4")


# ---- the scheduler: one run every 15 minutes
def recheck_lines(dc: str) -> list[str]:
    """Return the lines of an idle run, with <T> and <I> for the numbers of its transition and input."""
    lines = [text for _, text in timed(root(dc) / "var/log/pacemaker/pacemaker.log") if "pacemaker-schedulerd" in text]
    ends = [index for index, text in enumerate(lines) if "Calculated transition" in text]
    controller = f".000 {dc} pacemaker-controld  [{on(dc, 'pidof pacemaker-controld').strip()}] "
    return [
        controller + "(do_state_transition) \tnotice: State transition S_IDLE -> S_POLICY_ENGINE\n",
        *(
            ".000" + re.sub(r"transition \d+(.*pe-input-)\d+", r"transition <T>\1<I>", text[4:])
            for text in lines[ends[-2] + 1 : ends[-1] + 1]
        ),
        controller
        + "(pcmk__execute_graph) \tnotice: Transition <T> (Complete=0, Pending=0, Fired=0, Skipped=0, Incomplete=0, "
        "Source=/var/lib/pacemaker/pengine/pe-input-<I>.bz2): Complete\n",
        controller + "(do_state_transition) \tnotice: State transition S_TRANSITION_ENGINE -> S_IDLE\n",
    ]


def write_inputs(dc: str, runs: list[int]) -> tuple[dict[float, int], dict[str, str]]:
    """Write the scheduler's inputs; return the number of each run's input, and the new name of each real one."""
    folder = root(dc) / "var/lib/pacemaker/pengine"
    owner = folder.stat()
    real = {
        back(path.stat().st_mtime): (path.name, dated_back(bz2.decompress(path.read_bytes()).decode()))
        for path in folder.glob("*.bz2")
        if fault_at(path.stat().st_mtime)
    }
    states = {name: dated_back((STORE / f"{name}.young").read_text()) for name in DAYS_BACK}
    times = sorted([*runs, *real])
    numbers = {when: (NEXT_INPUT - len(times) + index) % INPUTS for index, when in enumerate(times)}
    packed = None
    for when in times[-INPUTS:]:
        if packed is None or when > NOW - 10 * DAY:  # older ones are copies, to save time
            state = states["down" if when > back(PERIODS["down"][0]) else "crash"].replace(
                "<cib ", f'<cib execution-date="{when}" ', 1
            )
            packed = bz2.compress((real[when][1] if when in real else state).encode(), 5)
        path = folder / f"pe-input-{numbers[when]}.bz2"
        path.write_bytes(packed)
        os.chown(path, owner.st_uid, owner.st_gid)
        os.utime(path, (when, when))
    (folder / "pe-input.last").write_text(str(NEXT_INPUT))
    return numbers, {name: f"pe-input-{numbers[when]}.bz2" for when, (name, _) in real.items()}


def rechecks(lines: list[str], runs: list[int], numbers: dict[float, int]) -> Iterator[Line]:
    """Yield the lines of all runs."""
    for index, when in enumerate(runs):
        unborn = [word for word, name in (("docs", "down"), ("svc_cache", "crash")) if when < back(PERIODS[name][0])]
        for text in lines if when > NOW - 14 * DAY else [text for text in lines if "\tinfo" not in text]:
            if not any(word in text for word in unborn):
                yield when, text.replace("<T>", str(index)).replace("<I>", str(numbers[when]))


# ---- noise
def client() -> str:
    """Return an address for a log line."""
    return f"10.{20 + number(4)}.{number(20)}.{1 + number(250)}"


def url() -> str:
    """Return the path of a request."""
    return random.choice(["/api/orders/%d", "/api/items/%d/stock", "/static/img/%d.png", "/invoice?id=%d"]) % number(
        400_000
    )


def system_line() -> tuple[str, str, int, int, str]:
    """Return the program, unit, process, priority and message of an entry."""
    kind, pid = number(100), 3000 + number(29000)
    if kind < 25:
        text = random.choice(
            ["Started session-%d.scope - Session of User zabbix.", "session-%d.scope: Deactivated successfully."]
        )
        return "systemd", "init.scope", 1, 6, text % number(900_000)
    if kind < 35:
        return "sudo", "zabbix-agent.service", pid, 5, "  zabbix : PWD=/ ; USER=root ; COMMAND=/usr/sbin/crm_mon -1"
    if kind < 38:
        return "CRON", "cron.service", pid, 6, "(zabbix) CMD (/usr/bin/uptime >/dev/null)"
    if kind < 50:
        return "snmpd", "snmpd.service", 301, 6, f"Connection from UDP: [10.9.0.5]:{30000 + pid}->[192.168.100.101]:161"
    if kind < 52:
        return (
            "salesync",
            "salesync.service",
            344,
            3,
            f"ERROR Upload - batch {number(10**6)}: read timed out after {number(9000)} ms",
        )
    return (
        "salesync",
        "salesync.service",
        344,
        6,
        f"INFO Sync - order {number(10**7)} stored in {number(400)} ms, trace {random.getrandbits(64):016x}",
    )


def proxy_line() -> str:
    """Return a request as a proxy logs it."""
    return (
        f"haproxy[812]: {client()}:{20000 + number(40000)} fe_main be_app/app{number(4)} 0/0/{number(3)}/{number(200)}/{number(300)} "
        f'200 {number(50000)} - - ---- {number(90)}/{number(90)}/1/1/0 0/0 "GET {url()} HTTP/1.1"'
    )


CLOCK = [f"{second // 3600:02}:{second // 60 % 60:02}:{second % 60:02}" for second in range(DAY)]


def write_log(path: Path, date_form: str, noise: list[Line], events: list[Line], weeks: int) -> None:
    """A week in the file, and `weeks` rotated ones. Noise has seconds of the day, and events have times."""
    noise, events = sorted(noise, key=lambda line: line[0]), sorted(events, key=lambda line: line[0])
    seconds, lines = [second for second, _ in noise], [f"\0 {CLOCK[second]}{text}" for second, text in noise]
    times = [when for when, _ in events]
    for week in range(weeks, -1, -1):
        end = TODAY + DAY - week * 7 * DAY
        target = Path(f"{path}-{stamp('%Y%m%d', end)}.gz") if week else path
        with gzip.open(target, "wb", 1) if week else target.open("wb") as file:
            for day in range(end - 7 * DAY, end, DAY):
                pieces, done = [], 0
                for when, text in events[bisect.bisect_left(times, day) : bisect.bisect_left(times, day + DAY)]:
                    reached = bisect.bisect(seconds, when - day)
                    pieces += [*lines[done:reached], f"\0 {CLOCK[when - day]}{text}"]
                    done = reached
                pieces += lines[done : bisect.bisect(seconds, NOW - day)]
                file.write("".join(pieces).replace("\0", stamp(date_form, day)).encode())
        os.utime(target, (min(end - 1, NOW),) * 2)


def fields(node: str, machine: str, program: str, unit: str, pid: int, priority: int, message: str) -> str:
    """Return an entry in the journal's export format, without its times."""
    return (
        f"_MACHINE_ID={machine}\n_HOSTNAME={node}\n_TRANSPORT=syslog\nPRIORITY={priority}\nSYSLOG_FACILITY={10 if program == 'sudo' else 3}\n"
        f"SYSLOG_IDENTIFIER={program}\n_COMM={program[:15]}\n_PID={pid}\n_UID=0\n_SYSTEMD_UNIT={unit}\nMESSAGE={message}\n"
    )


def write_entries(node: str, path: Path, entries: list[Line]) -> None:
    """Write a journal file."""
    boot, booted = on(node, "tr -d - </proc/sys/kernel/random/boot_id; sed -n 's/^btime //p' /proc/stat").split()
    # One long field stands for the dozen that journald adds: the size is right, and it is written sooner.
    export = "".join(
        f"__REALTIME_TIMESTAMP={int(when * 1e6)}\n__MONOTONIC_TIMESTAMP={int((when - int(booted)) * 1e6)}\n"
        f"_BOOT_ID={boot}\nSYSLOG_RAW={when:<480}.\n{text}\n"
        for when, text in sorted(entries, key=lambda entry: entry[0])
    )
    subprocess.run(
        [JOURNAL_REMOTE, "--compress=no", "--output", path, "-"], input=export, encoding="latin-1", check=True
    )


def copy_to_earlier_days(path: Path, days: int) -> None:
    """Twenty times faster than writing them. The offsets are those of systemd's "Journal File Format", in words."""
    data = bytearray(path.read_bytes())
    words = memoryview(data).cast("Q")
    clocks, at = [23, 24, 25], words[11] // 8
    while at <= words[17] // 8:
        if data[at * 8] == 3:  # an entry
            clocks += [at + 3, at + 4]
        at += (words[at + 1] + 7) // 8
    for day in range(1, days + 1):
        for clock in clocks:
            words[clock] -= DAY * 10**6
        data[72:88] = os.urandom(16)  # a sequence of its own; the file's ID stays, as it is the key of the hashes
        path.with_name(f"system@day{day}.journal").write_bytes(data)


def write_journal(node: str, machine: str, noise: list[Line], events: list[Line]) -> None:
    """Replace the journal of a node."""
    folder = STORE / node / "new-journal"
    folder.mkdir()
    write_entries(node, folder / "system@day0.journal", [(NOW - (NOW - second) % DAY, text) for second, text in noise])
    copy_to_earlier_days(folder / "system@day0.journal", JOURNAL_DAYS - 1)
    write_entries(
        node, folder / "system@cluster.journal", [entry for entry in events if entry[0] > NOW - JOURNAL_DAYS * DAY]
    )
    on(
        node,
        f"journalctl --rotate; rm -f /var/log/journal/*/*@*; mv /var/log/new-journal/* /var/log/journal/{machine}; rmdir /var/log/new-journal",
    )


def real_entries(node: str) -> Iterator[Line]:
    """Yield the entries of the fault `down`, dated back."""
    first, last = PERIODS["down"]
    for entry in on(node, f"journalctl -o export --since @{first} --until @{last}").split("\n\n"):
        if found := re.search(r"^__REALTIME_TIMESTAMP=(\d+)", entry, re.MULTILINE):
            kept = re.findall(
                r"^(?!__|_BOOT_ID|_SOURCE_|SYSLOG_RAW|SYSLOG_TIME)[A-Z_]+=.*\n", entry + "\n", re.MULTILINE
            )
            yield back(int(found[1]) / 1e6), "".join(kept)


def write_access_log(path: Path) -> None:
    """Write a week of requests."""
    agent = "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/13%d.0.0.0 Safari/537.36"
    lines = [
        f'{client()} - - [\0{CLOCK[index * 3600 // REQUESTS_AN_HOUR][2:]} +0000] "GET {url()} HTTP/1.1" {200 if number(50) else 404} '
        f'{number(50000)} "https://erp.example/" "{agent % number(6)}"\n'.encode()
        for index in range(REQUESTS_AN_HOUR)
    ]
    with path.open("wb") as file:
        for hour in range(NOW - NOW % 3600 - 7 * DAY, NOW, 3600):
            file.write(
                b"".join(lines[: (NOW - hour) * len(lines) // 3600]).replace(b"\0", stamp("%d/%b/%Y:%H", hour).encode())
            )


def write_audit_logs(folder: Path) -> None:
    """Write five days of sessions."""
    folder.mkdir(exist_ok=True)
    for age in range(5):
        path, end = folder / f"audit.log.{age}".removesuffix(".0"), NOW - age * DAY
        path.write_text(
            "".join(
                f"type=USER_START msg=audit({when}.100:{when % 10**7}): pid={when % 30000} uid=988 auid=4294967295 ses=4294967295 "
                'subj=system_u:system_r:zabbix_agent_t:s0 msg=\'op=PAM:session_open grantors=pam_limits,pam_unix acct="root" '
                'exe="/usr/bin/sudo" hostname=? addr=? terminal=? res=success\'\n'
                for when in range(end - DAY, end, 3)
            )
        )
        os.utime(path, (end, end))


def age_node(node: str, scheduler: list[Line], renamed: dict[str, str]) -> None:
    """Replace all logs of a node, and date its files back."""

    def corrected(text: str) -> str:
        return re.sub(r"pe-input-\d+\.bz2", lambda m: renamed.get(m[0], m[0]), dated_back(text))

    def real(name: str) -> list[Line]:
        saved = STORE / f"{node}-{Path(name).name}.young"
        if not saved.exists():
            shutil.copyfile(logs / name, saved)
        return [(back(when), corrected(text)) for when, text in timed(saved) if fault_at(when)]

    logs, machine = root(node) / "var/log", on(node, "cat /etc/machine-id").strip()
    system = sorted((random.random() * DAY, system_line()) for _ in range(int(JOURNAL_A_DAY * SHARE[node])))
    notices = [
        (when, (m[1], "pacemaker.service", m[2], 5, " " + m[3]))
        for when, text in scheduler
        if when > NOW - 35 * DAY and (m := re.search(r"(pacemaker-\w+) *\[(\d+)\].*\t((?:notice|warning).*)", text))
    ]
    on(node, "systemctl reset-failed")
    write_journal(
        node,
        machine,
        [(second, fields(node, machine, *line)) for second, line in system],
        [(when + index % 10**5 / 1e6, fields(node, machine, *line)) for index, (when, line) in enumerate(notices)]
        + [(when, corrected(text)) for when, text in real_entries(node)],
    )
    for name in ("messages", "secure", "cron"):
        noise, events = (
            [
                (int(when), f" {node} {line[0]}[{line[2]}]: {line[4]}\n")
                for when, line in lines
                if {"sudo": "secure", "CRON": "cron"}.get(line[0], "messages") == name
            ]
            for lines in (system, notices)
        )
        if name == "messages":
            noise += [(number(DAY), f" {node} {proxy_line()}\n") for _ in range(int(PROXY_A_DAY * SHARE[node]))]
        write_log(logs / name, "%b %e", noise, events + real(name), 4)
    ping = f".500 {node} pacemaker-based     [400] (cib_process_ping) \tinfo: Reporting our current digest to node02: {'5c' * 16} for 0.16.9\n"
    write_log(
        logs / "pacemaker/pacemaker.log",
        "%b %d",
        [(second, ping) for second in range(5, DAY, 900)],
        scheduler + real("pacemaker/pacemaker.log"),
        99,
    )
    write_audit_logs(logs / "audit")
    on(
        node,
        f"""truncate -s 0 /var/log/cluster/corosync.log /var/log/salesync.log /var/log/wtmp /var/log/nginx/error.log
        for name in intranet portal erp dwh edi cache docs print; do truncate -c -s 0 /var/log/$name/$name.log; done
        find /etc /usr/local/bin /srv /san /var/lib/pacemaker/cib -maxdepth 4 -mmin -240 -exec touch -h -d '150 days ago' {{}} +
        touch -d @{back(PERIODS["down"][0])} /etc/docs /etc/docs/docs.conf""",
    )


def main() -> None:
    """Age the lab."""
    date_back_status()
    dc = on("node01", "crmadmin --dc_lookup").split()[-1]
    runs = [
        when
        for when in range(TODAY - 150 * DAY, NOW, 900)
        if not any(back(a) <= when <= back(b) for a, b in PERIODS.values())
    ]
    lines = recheck_lines(dc)
    numbers, renamed = write_inputs(dc, runs)
    for node in SHARE:
        age_node(node, list(rechecks(lines, runs, numbers)) if node == dc else [], renamed)
        print(node, "is aged", flush=True)
    write_access_log(STORE / "node01/nginx/access.log")


if __name__ == "__main__":
    main()
