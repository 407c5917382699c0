"""A company's own program and agent, whose messages are made up anew for each incident."""

import json
from pathlib import Path
from random import Random

from benchmarks.incidents.names import PEER_PORT, Names, word
from benchmarks.incidents.services import LIBRARIES, Service

HERE = Path(__file__).parent
# {0} is what a step works on, {1} the system's words for the error, and NOUN a made-up word.
_STEPS = {
    "read": ("cannot take the NOUN from {0}", "NOUN {0} is of no use", "no NOUN without {0}"),
    "parse": ("{0} makes no sense to the NOUN reader", "NOUN table rejects {0}", "stumbled over {0}"),
    "load": ("NOUN plug-in {0} stays out", "could not attach {0} as NOUN", "{0} did not give us a NOUN"),
    "run": ("NOUN helper {0} did not come up", "no answer from {0}, the NOUN tool"),
    "reserve": ("NOUN pool wants {0} handles", "could not set aside {0} NOUN slots"),
    "resolve": (
        "who is {0}? The NOUN needs it",
        "NOUN partner {0} is a stranger",
        "lookup of NOUN {0} came to nothing",
    ),
    "connect": ("NOUN link to {0} stays dark", "no handshake with the NOUN at {0}", "gave up calling {0}"),
    "listen": ("NOUN gate {0} will not open", "could not claim {0} for the NOUN", "{0} is not ours"),
    "write": ("NOUN journal {0} was not laid down", "could not put the NOUN into {0}", "checkpoint {0} lost"),
}
_REASONS = (": {1}", " ({1})", " [{1}]", " - {1}")
_LEVELS = ("ERROR ", "FATAL: ", "E{number} ", "[crit] ", "{code}-{number}E ", "!! ", "")
_LAST_WORDS = ("NOUN halted", "giving up", "start-up abandoned, code 3", "leaving the NOUN as it is")
_GRUMBLES = ("WARN no NOUN cache, going on without", "error count of the NOUN reset", "NOUN profile is deprecated")
_EXIT_REASONS = ("NOUN did not come up", "launch refused", "start of the NOUN failed", "")


def _wording(random: Random) -> dict[str, str]:
    def chosen(texts: tuple[str, ...]) -> str:
        return random.choice(texts).replace("NOUN", word(random))

    level = random.choice(_LEVELS).format(number=random.randint(100, 9999), code=word(random)[:3].upper())
    reason = random.choice(_REASONS)
    steps = {step: level + chosen(texts) + reason for step, texts in _STEPS.items()}
    return steps | {"end": level + chosen(_LAST_WORDS), "grumble": chosen(_GRUMBLES), "exit": chosen(_EXIT_REASONS)}


def _agent(names: Names, program: str, reason: str, log: str) -> str:
    text = (HERE / "inhouse_agent.sh").read_text()
    if log:
        reason = f"{reason or 'not started'}, see {log}"
    for key, value in {"APP": names.app, "PROGRAM": program, "REASON": reason}.items():
        text = text.replace(f"@{key}@", value)
    return text


def inhouse(names: Names, random: Random) -> Service:
    """Return a daemon that writes to its standard error, to syslog or to a log of its own."""
    home, app, spool = f"/opt/{names.company}", names.app, f"{names.volume}/{word(random)}"
    program, agent = f"{home}/bin/{app}d", f"/usr/lib/ocf/resource.d/{names.company}/{app}"
    config, key = f"/etc/{app}/{word(random)}.conf", f"/etc/{app}/{word(random)}.{random.choice(['lic', 'dat'])}"
    library, tool = f"{home}/lib/lib{word(random)}.so.{random.randint(1, 9)}", f"/usr/bin/{word(random)}"
    package, directive = f"{names.company}-{word(random)}", f"{word(random)}_workers"
    channel, log, wording = random.choice(["stderr", "syslog", "log"]), f"/var/log/{app}/run.log", _wording(random)
    built_in = {"key": key, "library": library, "tool": tool, "directive": directive, "channel": channel, "log": log}
    return Service(
        agent=f"ocf:{names.company}:{app}",
        parameters={"config": config, "spool": spool, "user": app, "port": str(names.port)},
        files={
            program: "#!/usr/bin/python3 -S\n" + (HERE / "inhouse_program.py").read_text(),
            f"{program}.json": json.dumps(built_in | wording),
            agent: _agent(names, program, wording["exit"], log if channel == "log" else ""),
            config: f"peer = {names.peer}\npeer_port = {PEER_PORT}\n{directive} = 4\n",
            key: word(random) + "\n",
            f"/run/package{tool}": "#!/bin/sh\n",
            "/run/package/DEBIAN/control": f"""
                Package: {package}
                Version: 2.{random.randint(0, 20)}
                Architecture: all
                Maintainer: {names.company}
                Description: tools for {app}
            """,
        },
        setup=f"""
            useradd --system {app}; install -d -o {app} -g {app} {spool} /var/log/{app}
            chmod 755 {program} {agent} /run/package{tool}; chown {app}: {key}; chmod 600 {key}
            install -D {LIBRARIES}/libz.so.1 {library}
            dpkg-deb -Znone --build /run/package /var/cache/apt/archives/{package}_2_all.deb; rm -r /run/package
            dpkg --install --force-unsafe-io /var/cache/apt/archives/{package}_2_all.deb
        """,
        stop_commands=(f"pkill -u {app}", f"killall {app}d"),
        client_error=f"curl -s http://{names.address}:{names.port}/",
        config=config,
        directive=directive,
        host=names.peer,
        needed_files=(key, config),
        library=library,
        packages=(package,),
        wrong_modes=((spool, "755", "555"), (key, "600", "200"), (tool, "755", "644")),
        account=app,
        owned=(spool, key),
        wrong_parameters={"spool": f"{names.volume}/{word(random)}", "config": f"/etc/{app}/{word(random)}.conf"},
        limit=(f"/etc/security/limits.d/{word(random)}.conf", f"{app} - nofile {random.randint(32, 90)}"),
        needs_peer=True,
    )
