#!/usr/bin/python3 -S
"""Stands in for the programs of SAP's central services; it is installed under each of their names.

It has the calls that the agent SAPInstance makes, and the layout of the traces. The messages are our own.

account     ha1adm, in sapsys
programs    /usr/sap/HA1/{ASCS00,ERS10}/exe
processes   sapstartsrv, ms.sapHA1_ASCS00, enq.sapHA1_ASCS00, enqr.sapHA1_ERS10
settings    /sapmnt/HA1/profile, read at each start
ports       sapha1as: sapmsHA1 of /etc/services, and 3200; sapha1er: 3210
files       /usr/sap/HA1/ASCS00/data (8 MB) every few seconds; the instance's work and /tmp at the start
logs        dev_*, sapstart.log and sapstartsrv.log in work

    tests/lab/kinds exec node01 su - ha1adm -c 'sapcontrol -nr 00 -function GetProcessList'    # or Start, Stop
"""

import contextlib
import os
import pwd
import signal
import socket
import sys
import time

# program: its prefix in the list of processes, its description, its trace
SERVERS = {
    "msg_server": ("ms", "MessageServer", "dev_ms"),
    "enq_server": ("enq", "Enqueue Server 2", "dev_enqsrv"),
    "enq_replicator": ("enqr", "Enqueue Replicator 2", "dev_enqrepl"),
}
PROGRAM = os.path.basename(os.path.realpath(sys.argv[0]))
ROUND_SECONDS = 5


def read_profile(path):
    settings = {}
    for name in (os.path.join(os.path.dirname(path), "DEFAULT.PFL"), path):
        with open(name) as lines:
            for line in lines:
                key, equals, value = line.partition("=")
                if equals and not key.startswith("#"):
                    settings[key.strip()] = value.strip()
    return settings


def append(path, text):
    with contextlib.suppress(OSError), open(path, "a") as log:
        print(text, file=log)


def control_socket(number):
    return f"/tmp/.sapstream5{number}13"


def now():
    return time.strftime("%Y/%m/%d %H:%M:%S")


# ---- the servers


def trace(text):
    thread = f"[Thr {os.getpid()}]"
    stamp = time.strftime(f"%a %b %e %H:%M:%S:{int(time.time() % 1 * 1000):03d} %Y")
    append(SERVERS[PROGRAM][2], f"\n{thread} {stamp}\n{thread} {text}")


@contextlib.contextmanager
def vital(action):
    try:
        yield
    except OSError as error:
        reason = f"{error.errno}: {error.strerror}" if error.errno else error
        trace(f"*** ERROR => {action} failed ({reason})")
        sys.exit(1)
    except KeyError as error:
        trace(f"*** ERROR => {action} failed (parameter {error} is not set)")
        sys.exit(1)
    except (ValueError, OverflowError) as error:
        trace(f"*** ERROR => {action} failed ({error})")
        sys.exit(1)


def listen(profile, parameter):
    with vital("reading the profile"):
        host, service = profile["SAPLOCALHOST"], profile[parameter]
    with vital(f"lookup of host {host}"):
        address = socket.gethostbyname(host)
    with vital(f"lookup of service {service}"):
        port = int(service) if service.isdigit() else socket.getservbyname(service)
    with vital(f"bind to {address}:{port}"):
        listener = socket.create_server((address, port))
    trace(f"listening on {host}:{port}")
    return listener


def answer_forever(listener):
    while True:
        listener.accept()[0].close()


def keep_locks(profile):
    with vital("reading the profile"):
        backup = profile["enq/server/backup_file"]
        replica = (profile["enq/replicatorhost"], int(profile["enq/replicatorport"]))
    previous = None
    while True:
        with vital(f"write to {backup}"):
            with open(backup + ".new", "wb") as table:
                table.write(bytes(65536))
            os.replace(backup + ".new", backup)
        try:
            socket.create_connection(replica, timeout=3).close()
            state = f"replicating to {replica[0]}:{replica[1]}"
        except OSError as error:
            state = f"*** WARNING => no replication to {replica[0]}:{replica[1]} ({error})"
        if state != previous:
            trace(state)
        previous = state
        time.sleep(ROUND_SECONDS)


def shut_down(number, _frame):
    trace(f"shutting down on signal {number}")
    sys.exit(0)


def server(profile_path):
    with contextlib.suppress(OSError):
        os.replace(SERVERS[PROGRAM][2], SERVERS[PROGRAM][2] + ".old")
    signal.signal(signal.SIGINT, shut_down)
    signal.signal(signal.SIGTERM, shut_down)
    trace(f"{PROGRAM} starting with profile {profile_path}")
    with vital(f"reading {profile_path}"):
        profile = read_profile(profile_path)
    if PROGRAM == "msg_server":
        answer_forever(listen(profile, "rdisp/msserv"))
    elif PROGRAM == "enq_replicator":
        answer_forever(listen(profile, "enq/replicatorport"))
    else:
        with listen(profile, "enq/serverport"):
            keep_locks(profile)


# ---- sapstartsrv


class Instance:
    """The servers of one instance. Their pids are kept in files, so they outlive a restart of sapstartsrv."""

    def __init__(self, profile_path):
        self.profile_path = profile_path
        self.system, self.name, _host = os.path.basename(profile_path).split("_")
        self.folder = f"/usr/sap/{self.system}/{self.name}"
        self.programs = ["enq_replicator"] if self.name.startswith("ERS") else ["msg_server", "enq_server"]

    def title(self, program):
        return f"{SERVERS[program][0]}.sap{self.system}_{self.name}"

    def pid(self, program):
        with contextlib.suppress(OSError, ValueError):
            with open(f"{program}.pid") as file:
                pid = int(file.read())
            with open(f"/proc/{pid}/cmdline") as file:
                if self.title(program) in file.read():
                    return pid
        return None

    def start(self):
        append("sapstart.log", f'\nStarting at {now()}\nStartup Profile: "{self.profile_path}"')
        for program in self.programs:
            if self.pid(program):
                continue
            title = self.title(program)
            try:
                if not os.path.islink(title):
                    os.symlink(f"{self.folder}/exe/{program}", title)
                with open(f"{program}.pid", "w") as file:
                    pid = os.posix_spawn(title, [title, f"pf={self.profile_path}"], {})
                    file.write(str(pid))
                append("sapstart.log", f"({pid}) Starting: {title} pf={self.profile_path}")
            except OSError as error:
                append("sapstart.log", f"({os.getpid()}) cannot start {self.folder}/exe/{program}: {error.strerror}")

    def stop(self):
        for pid in filter(None, map(self.pid, self.programs)):
            os.kill(pid, signal.SIGINT)

    def process_list(self):
        pids = [self.pid(program) for program in self.programs]
        lines = ["OK"]
        for index, program in enumerate(self.programs):
            lines.append(f"{index} name: {program}\n{index} description: {SERVERS[program][1]}")
            lines.append(f"{index} dispstatus: {'GREEN' if pids[index] else 'GRAY'}")
        status = 0
        if all(pids):
            status = 3
        elif not any(pids):
            status = 4
        return status, "\n".join(lines)

    def answer(self, function, user):
        if function == "GetProcessList":
            return self.process_list()
        if function == "ParameterValue":
            return 0, f"OK\n0 : {self.name}"
        if function == "AccessCheck":
            return 0, "OK"
        if function not in ("Start", "Stop"):
            return 1, "FAIL: Invalid function"
        append("sapstartsrv.log", f"{function} of the instance requested by {user} at {now()}")
        if function == "Start":
            self.start()
        else:
            self.stop()
        return 0, "OK"


def note_ended_children(_number, _frame):
    with contextlib.suppress(ChildProcessError):
        while child := os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOHANG):
            how = "with status" if child.si_code == os.CLD_EXITED else "due to signal"
            append(
                "sapstart.log",
                f"({os.getpid()}) **** {now()} Child {child.si_pid} terminated {how} {child.si_status}. ****",
            )


def start_service(profile_path, user):
    instance = Instance(profile_path)
    listener = socket.socket(socket.AF_UNIX)
    try:
        account = pwd.getpwnam(user)
        os.initgroups(user, account.pw_gid)
        os.setgid(account.pw_gid)
        os.setuid(account.pw_uid)
        os.chdir(f"{instance.folder}/work")
        with open("sapstartsrv.log", "a") as log:
            print(f"sapstartsrv starting at {now()}", file=log)
        read_profile(profile_path)
        listener.bind(control_socket(instance.name[-2:]))
    except (OSError, KeyError) as error:
        sys.exit(f"sapstartsrv: {error}")
    listener.listen()
    if os.fork():
        return
    os.setsid()
    nothing = os.open(os.devnull, os.O_RDWR)
    for stream in range(3):
        os.dup2(nothing, stream)
    signal.pthread_sigmask(signal.SIG_SETMASK, [])
    signal.signal(signal.SIGCHLD, note_ended_children)
    while True:
        with contextlib.suppress(OSError, ValueError), listener.accept()[0] as client:
            function, caller = client.recv(200).decode().split()
            status, text = instance.answer(function, caller)
            client.sendall(f"{status} {text}".encode())


# ---- sapcontrol


def ask(number, function):
    try:
        with socket.socket(socket.AF_UNIX) as service:
            service.connect(control_socket(number))
            service.sendall(f"{function} {pwd.getpwuid(os.getuid()).pw_name}".encode())
            status, _, text = service.recv(4096).decode().partition(" ")
    except OSError as error:
        return 1, f"FAIL: NIECONN_REFUSED ({error.strerror})"
    return int(status), text


def control(number, function):
    if function == "WaitforStarted":
        time.sleep(3)
        if ask(number, "GetProcessList")[0] == 3:
            return 0, "OK"
        return 2, "FAIL: a process of the instance is not running"
    if function == "WaitforStopped":
        while ask(number, "GetProcessList")[0] in (0, 3):
            time.sleep(1)
        return 0, "OK"
    return ask(number, function)


def option(name):
    return sys.argv[sys.argv.index(name) + 1]


def main():
    if PROGRAM == "sapcontrol":
        status, text = control(option("-nr"), option("-function"))
        print(time.strftime("\n%d.%m.%Y %H:%M:%S"), option("-function"), text, sep="\n")
        sys.exit(status)
    profile_path = sys.argv[1].removeprefix("pf=")
    if PROGRAM == "sapstartsrv":
        start_service(profile_path, option("-u"))
    else:
        server(profile_path)


if __name__ == "__main__":
    main()
