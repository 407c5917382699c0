"""The in-house daemon, which runs in the nodes: PROGRAM CONFIG SPOOL PORT PIDFILE.  PROGRAM.json has its wording."""

import ctypes
import json
import os
import socket
import subprocess
import sys
import syslog
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

HANDLES = 120


class Daemon:
    """Fails at the first thing that it needs and lacks."""

    def __init__(self, program: str) -> None:
        self.built_in: dict[str, str] = json.loads(Path(f"{program}.json").read_text())
        syslog.openlog(Path(program).name, syslog.LOG_PID, syslog.LOG_DAEMON)

    def say(self, text: str, level: int = syslog.LOG_ERR) -> None:
        """Write a line to the program's one channel."""
        if self.built_in["channel"] == "syslog":
            syslog.syslog(level, text)
        elif self.built_in["channel"] == "log":
            with Path(self.built_in["log"]).open("a") as log:
                print(time.strftime("%Y-%m-%d %H:%M:%S"), text, file=log)
        else:
            print(text, file=sys.stderr)

    @contextmanager
    def step(self, name: str, subject: object) -> Iterator[None]:
        """Give a context in which an error ends the program."""
        try:
            yield
        except (OSError, ValueError) as problem:
            self.say(self.built_in[name].format(subject, getattr(problem, "strerror", None) or problem))
            self.say(self.built_in["end"])
            sys.exit(3)

    def settings(self, config: Path) -> dict[str, str]:
        """Return what the configuration says."""
        with self.step("read", config):
            lines = [line.split(" = ") for line in config.read_text().splitlines()]
        for number, (key, *_) in enumerate(lines, 1):
            with self.step("parse", f"{config}:{number}"):
                if key not in ("peer", "peer_port", self.built_in["directive"]) and not key.startswith("#"):
                    raise ValueError(repr(key))
        return {line[0]: line[-1] for line in lines}

    def check_machine(self, spool: Path) -> None:
        """Use the files, and write to the spool."""
        with self.step("read", self.built_in["key"]):
            Path(self.built_in["key"]).read_text()
        with self.step("load", Path(self.built_in["library"]).name):
            ctypes.CDLL(self.built_in["library"])
        with self.step("run", self.built_in["tool"]):
            subprocess.run([self.built_in["tool"]], check=True)
        with self.step("reserve", HANDLES):
            for handle in [socket.socket() for _ in range(HANDLES)]:
                handle.close()
        with self.step("write", journal := spool / f"{os.getpid()}.jnl"):
            journal.write_bytes(bytes(65536))

    def serve(self, config: str, spool: str, port: str, pidfile: str) -> None:
        """Start, go to the background, and accept connections."""
        self.say(self.built_in["grumble"], syslog.LOG_WARNING)
        settings = self.settings(Path(config))
        self.check_machine(Path(spool))
        with self.step("resolve", settings["peer"]):
            peer = socket.gethostbyname(settings["peer"])
        with self.step("connect", f"{peer}:{settings['peer_port']}"):
            socket.create_connection((peer, int(settings["peer_port"])), 3).close()
        with self.step("listen", f"*:{port}"):
            server = socket.create_server(("", int(port)))
        if child := os.fork():
            Path(pidfile).write_text(f"{child}\n")
            return
        os.setsid()
        os.closerange(0, 3)
        while True:
            server.accept()[0].close()


if __name__ == "__main__":
    Daemon(sys.argv[0]).serve(*sys.argv[1:])
