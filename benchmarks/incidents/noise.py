"""Harmless trouble and harmless changes before an incident."""

from dataclasses import dataclass
from random import Random

from benchmarks.incidents.names import Names, word
from benchmarks.incidents.services import Service


@dataclass(frozen=True)
class Noise:
    """Something that happens, and is not the cause."""

    kind: str
    script: str  # runs as root, with `admin COMMAND` for sudo
    decoy: str = ""  # a title that has this word blames the noise
    everywhere: bool = False  # else on the service's node
    fails: str = ""  # a resource


def _chatter(random: Random) -> Noise:
    program = f"{word(random)}-{random.choice(['backup', 'monitor', 'sync'])}"
    message = random.choice(
        [
            f"error: cannot open /var/lib/{program}/state: No such file or directory",
            f"upload to 198.51.100.{random.randint(2, 250)}:443 failed: Connection refused",
            f"ERROR could not read /etc/{program}/token: Permission denied",
        ]
    )
    loop = f'while :; do logger -i -p daemon.err -t {program} "{message}"; sleep 3; done'
    script = f"echo '{loop}' >/run/chatter; setsid sh /run/chatter >/dev/null 2>&1 </dev/null &"
    return Noise("another program's errors", script, program, everywhere=random.random() < 0.5)


def noises(service: Service, names: Names, random: Random) -> list[Noise]:
    """Return all that can happen to this service."""
    archive, account, state = f"/mnt/{word(random)}", word(random), f"/run/Dummy-{names.bystander}.state"
    full = f"mkdir {archive}; mount -t tmpfs -o size=1m /dev/sdc1 {archive}; head -c 1000k /dev/zero >{archive}/old"
    recovery = f"""
        rm {state}; for _ in $(seq 60); do [ -e {state} ] || sleep .5; done; sleep 1
        admin crm_resource --cleanup --resource {names.bystander}
    """
    return [
        _chatter(random),
        Noise("a client's errors", f"for _ in 1 2 3; do {service.client_error} || true; done"),
        Noise("another file system is nearly full", full, archive, everywhere=True),
        Noise("a new account", f"admin useradd {account}; admin chmod 640 /etc/motd", account, everywhere=True),
        Noise("another package is removed", "admin dpkg --remove --force-depends hello-world", "hello-world"),
        Noise("the configuration is touched", f"admin sed -i '$a# reviewed' {service.config} || true", everywhere=True),
        Noise("a clean restart", f"admin crm_resource --restart --resource {names.resource}"),
        Noise("another resource recovers", recovery, names.bystander, fails=names.bystander),
    ]
