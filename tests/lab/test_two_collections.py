"""`collect` gives a sound bundle while the cluster collects one by itself."""

import bz2
import time
from xml.etree import ElementTree as ET

import pytest

from tests.lab import live

pytestmark = pytest.mark.cluster

# Holds up the automatic collection in an awk program that speaks of secrets, until /run/go exists.
SLOW_AWK = """#!/bin/sh
case "$*" in *is_secret*) if mkdir /run/held 2>/dev/null; then until [ -e /run/go ]; do sleep 1; done; fi ;; esac
exec /usr/bin/awk "$@"
"""
AUTOMATIC = "$(cat /var/lib/ha-report/gathering)"  # its process, which is paused so that it outlasts `collect`


def wait_for(lab, condition):
    deadline = time.monotonic() + 600
    while not lab("exec", "node01", "sh", "-c", f"{condition} && echo yes", check=False):
        assert time.monotonic() < deadline, condition
        time.sleep(2)


@pytest.mark.sweeps
def test_collect_during_an_automatic_collection_gives_a_sound_bundle(tmp_path):
    with live.cluster("twice", 2, live.UNITLAB) as lab:
        lab("shop")
        for node in ("node01", "node02"):
            lab.install_on(node)
        assert lab.run_on("node01", "watch", "on").returncode == 0
        lab(
            "exec",
            "node01",
            "sh",
            "-c",
            "cat >/usr/local/bin/awk; chmod 755 /usr/local/bin/awk",
            data=SLOW_AWK.encode(),
        )
        lab("exec", "node01", "sh", "-c", "systemctl -q is-active shop || crm_resource --move -r shop -N node01")
        wait_for(lab, "systemctl -q is-active shop")
        lab("exec", "node01", "systemctl", "kill", "--signal", "KILL", "shop")
        wait_for(lab, "test -d /run/held")
        lab("exec", "node01", "sh", "-c", f"kill -STOP {AUTOMATIC}")
        done = lab.collect("--from-node", "node01", "--no-compress", tmp_path / "bundle")
        lab("exec", "node01", "sh", "-c", f"touch /run/go; kill -CONT {AUTOMATIC}")
        wait_for(lab, "ha-report watch list | grep -q ^/var/lib/ha-report")
    assert done.returncode == 0, done.stderr
    documents = [*tmp_path.glob("bundle/*/*.xml"), *tmp_path.glob("bundle/*/pengine/*.bz2")]
    for path in documents:
        ET.fromstring(bz2.decompress(path.read_bytes()) if path.suffix == ".bz2" else path.read_bytes())  # noqa: S314
    assert 'update-origin="' in (tmp_path / "bundle/node01/cib.xml").read_text()
    for name in ("services.txt", "sysstats.txt"):
        processes = (tmp_path / "bundle/node01" / name).read_text()
        assert "pacemaker-controld" in processes
        assert [word for word in ("/bin/sh -s", "awk", "watch ", "ha-report/alert") if word in processes] == []
