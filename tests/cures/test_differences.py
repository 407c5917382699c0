"""The judge sees each kind of side effect on a real node."""

import json
import subprocess
import sys

import pytest

from tests.support.paths import ROOT

pytestmark = pytest.mark.cluster
# It runs in a process of its own, as a sandbox is a fork.
TRY_CURE = """
import json, sys
from tests.cures.node import try_cure
from tests.cures.sandbox import in_sandbox
from tests.cures.trial import Trial

keys, cure = json.loads(sys.argv[1])
trial = Trial("mine", "symlink", {"link": "/srv/app/link", "target": "/etc/hosts"}, "", **keys)
print(json.dumps(in_sandbox(lambda: try_cure(trial, [("shell", cure)]), sys.argv[2])))
"""
SETUP = """
mkdir /srv/app /srv/logs; mount -t tmpfs -o mode=755 none /srv/logs; listen 8080; ip route add 10.0.0.0/8 via 192.0.2.1
nft 'add table inet f; add chain inet f in { type filter hook input priority 0; }; add rule inet f in tcp dport 22 drop'
"""
FAULT, CURE = "rmdir /srv/app", "mkdir /srv/app"


def outcome(folder, fault, cure, differs=()):
    keys = {"setup": SETUP, "fault": f"{FAULT}; {fault}", "differs": differs}
    command = [sys.executable, "-c", TRY_CURE, json.dumps([keys, f"{CURE}; {cure}"]), folder]
    return json.loads(subprocess.run(command, cwd=ROOT, capture_output=True, check=True).stdout)


def test_a_cure_that_changes_something_else_does_harm(tmp_path):
    cure = """chown nobody /root; groupadd clerks; umount /srv/logs; ip route del 10.0.0.0/8; fuser -k 8080/tcp
        nft insert rule inet f in ip saddr 192.0.2.1 accept"""
    result, why = outcome(tmp_path, "true", cure)
    assert result == "does harm"
    assert [" ".join(each.split()[:3]) for each in why.split("; ")] == [
        "firewall for 192.0.2.1",
        "group clerks is",
        "listener tcp 0.0.0.0:8080",
        "mount /srv/logs is",
        "route 10.0.0.0/8 gateway",
        "rights of /root:",
    ]


def test_what_the_fault_took_must_come_back_unless_the_trial_declares_it(tmp_path):
    fault = "ip route del 10.0.0.0/8; chmod 777 /etc/passwd; chmod 600 /etc/group; groupadd clerks"
    result, why = outcome(tmp_path, fault, "chmod 644 /etc/passwd", ["^rights of /etc/group"])
    assert (result, why) == ("falls short", "route 10.0.0.0/8 gateway 192.0.2.1 dev eth0 is gone")
