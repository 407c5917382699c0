#!/usr/bin/python3 -S
"""Stands in for an Oracle instance, its listener and their tools; it is installed under each of their names.

It has the calls that the agents oracle and oralsnr make, and the layout of the logs. Its wording is no authority.

account     oracle, in oinstall and dba
programs    bin of the home in /etc/oratab
processes   ora_{pmon,dbw0,lgwr,smon}_ORCL, tnslsnr
settings    dbs/initORCL.ora and network/admin of the home, read at each start
ports       orcl-vip: 1521
files       /u02/oradata/ORCL and /u03/arch (8 MB) every few seconds;
            /u01/app/oracle/admin/ORCL/adump and /dev/shm at the start
logs        the alert log and the listener's log, below /u01/app/oracle/diag

While the database cannot archive, it stays open for sysdba, so its monitor passes; it cannot be opened again.

    tests/lab/kinds exec node01 su - oracle -c sqlplus    # select status from v$instance; startup; shutdown immediate
    tests/lab/kinds exec node01 su - oracle -c 'lsnrctl status'    # or start, stop
"""

import contextlib
import fcntl
import os
import re
import select
import socket
import subprocess
import sys
import time
from datetime import datetime

PROGRAM = os.path.basename(sys.argv[0])
HOME = os.environ.get("ORACLE_HOME", "")
SID = os.environ.get("ORACLE_SID", "")
BASE = "/u01/app/oracle"
INSTANCE_SOCKET = f"\0oracle-{SID}"
ARCHIVES_KEPT = 4
ROUND_SECONDS = 10


class Refusal(Exception):
    """A stack of numbered errors."""


@contextlib.contextmanager
def failing_as(*stack):
    try:
        yield
    except OSError as error:
        raise Refusal("\n".join([*stack, f"Linux-x86_64 Error: {error.errno}: {error.strerror or error}"])) from None


def log(path, text):
    with contextlib.suppress(OSError):
        os.makedirs(os.path.dirname(path), exist_ok=True)
        with open(path, "a") as file:
            print(datetime.now().astimezone().isoformat(), text, sep="\n", file=file)


def launch(program, *arguments):
    """Starts a daemon, and returns what it says before it closes its output."""
    with failing_as(f"cannot execute {HOME}/bin/{program}"):
        daemon = subprocess.Popen(
            [f"{HOME}/bin/{program}", *arguments],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            start_new_session=True,
            text=True,
        )
    return daemon.stdout.read().strip()


def close_output():
    os.dup2(os.open(os.devnull, os.O_WRONLY), 1)


# ---- the instance


def read_parameters():
    path = f"{HOME}/dbs/init{SID}.ora"
    failure = "ORA-01078: failure in processing system parameters"
    with failing_as(failure, f"LRM-00109: could not open parameter file '{path}'"), open(path) as file:
        parameters = dict(re.findall(r"(?m)^(?:\*\.)?(\w+) *= *'?([^'\n]*)", file.read()))
    known = {
        "db_name",
        "diagnostic_dest",
        "audit_file_dest",
        "control_files",
        "db_create_file_dest",
        "log_archive_dest",
        "memory_target",
    }
    if unknown := parameters.keys() - known:
        raise Refusal(f"LRM-00101: unknown parameter name '{min(unknown)}'\n{failure}")
    if missing := known - parameters.keys():
        raise Refusal(f"{failure}: {min(missing)} is not set")
    return parameters


class Instance:
    def __init__(self):
        self.parameters = read_parameters()
        self.traces = (
            f"{self.parameters['diagnostic_dest']}/diag/rdbms/{self.parameters['db_name'].lower()}/{SID}/trace"
        )
        self.status = "STARTED"
        self.background = {}
        self.sequence = 0
        self.archiver_stuck = False

    def alert(self, text):
        log(f"{self.traces}/alert_{SID}.log", text)

    def start(self):
        self.alert(f"Starting ORACLE instance (normal) (OS id: {os.getpid()})")
        size = re.fullmatch(r"(\d+)([MG])", self.parameters["memory_target"])
        if not size:
            raise Refusal("ORA-01078: failure in processing system parameters: invalid memory_target")
        needed = int(size[1]) << {"M": 20, "G": 30}[size[2]]
        memory = os.statvfs("/dev/shm")
        if memory.f_bavail * memory.f_frsize < needed:
            self.alert(f"WARNING: /dev/shm has {memory.f_bavail * memory.f_frsize} bytes free, and {needed} are needed")
            raise Refusal("ORA-00845: MEMORY_TARGET not supported on this system")
        audit_file = f"{self.parameters['audit_file_dest']}/{SID}_ora_{os.getpid()}.aud"
        with failing_as("ORA-09925: Unable to create audit trail file"), open(audit_file, "w") as file:
            file.write("STARTUP\n")
        lock_file = f"{HOME}/dbs/lk{SID}"
        with failing_as(f"ORA-09968: unable to lock file {lock_file}"), open(lock_file, "w") as file:
            file.write(f"{os.getpid()}\n")
        for name in ("dbw0", "lgwr", "smon"):
            process = subprocess.Popen(
                [f"ora_{name}_{SID}"], executable="/bin/cat", stdin=subprocess.PIPE, stdout=subprocess.DEVNULL
            )
            self.background[name] = process
            self.alert(f"{name.upper()} started with OS id={process.pid}")

    def check_control_file(self):
        path = self.parameters["control_files"]
        stack = ("ORA-00210: cannot open the specified control file", f"ORA-00202: control file: '{path}'")
        with failing_as(*stack), open(path, "r+b") as file:
            fcntl.lockf(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            if file.read(7) != b"control":
                raise Refusal(f"ORA-00227: corrupt block detected in control file\n{stack[1]}")

    def check_data_files(self):
        for number, name in enumerate(("system01.dbf", "users01.dbf"), start=1):
            path = f"{self.parameters['db_create_file_dest']}/{name}"
            stack = (f"ORA-01157: cannot identify/lock data file {number}", f"ORA-01110: data file {number}: '{path}'")
            with failing_as(*stack), open(path, "r+b") as file:
                fcntl.lockf(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
                if file.read(4) != b"data":
                    raise Refusal(f"ORA-01122: database file {number} failed verification check\n{stack[1]}")

    def archive(self):
        folder = self.parameters["log_archive_dest"]
        path = f"{folder}/1_{self.sequence + 1}.arc"
        stack = (
            f"ORA-16038: log 1 sequence# {self.sequence + 1} cannot be archived",
            f'ORA-19504: failed to create file "{path}"',
        )
        with failing_as(*stack), open(path, "wb") as file:
            file.write(bytes(65536))
        self.sequence += 1
        self.alert(f"Thread 1 advanced to log sequence {self.sequence} (LGWR switch)")
        with contextlib.suppress(OSError):
            os.remove(f"{folder}/1_{self.sequence - ARCHIVES_KEPT}.arc")

    def work(self):
        """What it refuses ends the instance. A stuck archiver only keeps ordinary users out."""
        for name, process in self.background.items():
            if process.poll() is not None:
                raise Refusal(f"Background process {name.upper()} (ospid: {process.pid}) died unexpectedly")
        if self.status != "OPEN":
            return
        self.check_control_file()
        self.check_data_files()
        try:
            self.archive()
            self.archiver_stuck = False
        except Refusal as refusal:
            self.archiver_stuck = True
            self.alert(refusal)

    def alter(self, statement):
        self.alert(statement)
        try:
            self.check_control_file()
            self.status = "MOUNTED"
            if statement.endswith("open"):
                self.check_data_files()
                self.archive()
                self.status = "OPEN"
        except Refusal as refusal:
            self.alert(refusal)
            return "ERROR at line 1:\n" + str(refusal).partition("\nLinux")[0]
        self.alert(f"Completed: {statement}")
        return ""

    def execute(self, statement):
        if statement in ("alter database mount", "alter database open"):
            return self.alter(statement)
        if statement.startswith("shutdown"):
            self.alert(f"Shutting down ORACLE instance ({statement.split()[-1]})\nInstance shutdown complete")
            self.status = "DOWN"
            return "ORACLE instance shut down."
        if statement.startswith("connect") and self.archiver_stuck:
            return "ORA-00257: Archiver error. Connect AS SYSDBA only until resolved."
        if "dba_" in statement and self.status != "OPEN":
            return "ORA-01219: database or pluggable database not open"
        if statement == "oradebug ipc":
            log(f"{self.traces}/{SID}_ora_ipc.trc", "no shared memory segments")
        answers = {
            "select status": self.status,
            "select profile": "OCFMONPROFILE",
            "select username": "OCFMON OPEN",
            "select 'count'": "COUNT0",
            "oradebug setmypid": "Statement processed.",
            "oradebug tracefile_name": f"{self.traces}/{SID}_ora_ipc.trc",
        }
        return next((answer for start, answer in answers.items() if statement.startswith(start)), "")

    def serve(self):
        listener = socket.create_server(INSTANCE_SOCKET, family=socket.AF_UNIX)
        close_output()
        due = 0.0
        while self.status != "DOWN":
            if time.monotonic() >= due:
                self.work()
                due = time.monotonic() + ROUND_SECONDS
            if select.select([listener], [], [], 2)[0]:
                with contextlib.suppress(OSError), listener.accept()[0] as client:
                    client.sendall(self.execute(client.recv(4096).decode()).encode())


def oracle():
    instance = Instance()
    try:
        instance.start()
        instance.serve()
    except Refusal as refusal:
        instance.alert(f"{refusal}\nPMON (ospid: {os.getpid()}): terminating the instance")
        raise


def send(statement):
    try:
        with socket.socket(socket.AF_UNIX) as instance:
            instance.connect(INSTANCE_SOCKET)
            instance.sendall(statement.encode())
            return instance.recv(4096).decode()
    except OSError:
        return "ORA-01034: ORACLE not available"


def start_up(statement):
    if not send("select status").startswith("ORA-"):
        return "ORA-01081: cannot start already-running ORACLE - shut it down first"
    errors = launch("oracle", f"ora_pmon_{SID}") or send("alter database mount")
    if not errors and statement == "startup":
        errors = send("alter database open")
    return errors or "ORACLE instance started."


def sqlplus():
    for line in sys.stdin:
        statement = line.strip().rstrip(";").lower()
        if not statement or statement.startswith(("set ", "exit")):
            continue
        if statement.endswith("as sysdba"):
            if "dba" not in subprocess.check_output(["id", "-Gn"], text=True).split():
                raise Refusal("ORA-01017: invalid username/password; logon denied")
            continue
        answer = start_up(statement) if statement.startswith("startup") else send(statement)
        if answer and statement.startswith("connect"):
            raise Refusal(answer)
        if answer:
            print(answer)


# ---- the listener


def address_of(name, file_name):
    path = os.environ.get("TNS_ADMIN", f"{HOME}/network/admin") + "/" + file_name
    with failing_as(f"TNS-03505: Failed to resolve name {name} in {path}"), open(path) as file:
        entry = re.search(rf"(?ims)^{name} *=.*?\(HOST *= *([\w.-]+)\)\s*\(PORT *= *(\d+)\)", file.read())
    if not entry:
        raise Refusal(f"TNS-03505: Failed to resolve name {name} in {path}")
    return entry[1], int(entry[2])


def described(address):
    return f"(ADDRESS=(PROTOCOL=TCP)(HOST={address[0]})(PORT={address[1]}))"


def tnslsnr():
    name = sys.argv[1].lower()
    path = f"{BASE}/diag/tnslsnr/{socket.gethostname()}/{name}/trace/{name}.log"
    listener = socket.socket()
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    try:
        address = address_of(name, "listener.ora")
        with failing_as(f"Error listening on: {described(address)}", "TNS-12560: TNS:protocol adapter error"):
            listener.bind(address)
            listener.listen()
    except Refusal as refusal:
        log(path, refusal)
        raise
    log(path, f"Listening on: {described(address)}")
    close_output()
    request = b""
    while request != b"stop":
        with contextlib.suppress(OSError), listener.accept()[0] as client:
            client.settimeout(5)
            request = client.recv(100)
            client.sendall(b"TNS")
    log(path, f"No longer listening on: {described(address)}")


def call_listener(address, request):
    print(f"Connecting to {described(address)}")
    with failing_as("TNS-12541: TNS:no listener"), socket.create_connection(address, timeout=10) as listener:
        listener.sendall(request.encode())
        if listener.recv(3) != b"TNS":
            raise Refusal("TNS-12537: TNS:connection closed")


def lsnrctl():
    command = sys.argv[1]
    name = sys.argv[2] if len(sys.argv) > 2 else "LISTENER"
    if command != "start":
        call_listener(address_of(name, "listener.ora"), command)
    elif errors := launch("tnslsnr", name, "-inherit"):
        raise Refusal(errors)
    print("The command completed successfully")


def tnsping():
    call_listener(address_of(sys.argv[1], "tnsnames.ora"), "ping")
    print("OK (0 msec)")


if __name__ == "__main__":
    try:
        {"oracle": oracle, "sqlplus": sqlplus, "tnslsnr": tnslsnr, "lsnrctl": lsnrctl, "tnsping": tnsping}[PROGRAM]()
    except Refusal as stack:
        print(stack)
        sys.exit(1)
