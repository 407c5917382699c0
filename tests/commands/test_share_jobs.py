"""`share` writes the same files with any number of processes."""

import bz2
import gzip
import os
import random
import secrets
from pathlib import Path

import pytest

from collectors.redaction import clean_bundle, mask_file, source_files
from collectors.redaction.settings import masking
from ha_report.common import workers
from tests.commands.sharing import FAILURE, members, run, written

LINES = (
    "sshd[7]: Accepted publickey for wendel{number} from 10.83.{number}.5 port 22",
    "shop[8]: cannot reach {word}.quellbach.com for Falkenrath",
    "shop[8]: host=tarn{number} has ring c0a8{number:02x}07 and token Zk2Lw9sBv4TnEo{number}R",
)


def log(numbers, word):
    lines = (line.format(number=number, word=word) for number in numbers for line in LINES)
    return "".join(f"2026-05-04T09:00:00+00:00 kyoto7 {line}\n" * 20 for line in lines)


@pytest.mark.long
@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
def test_several_processes_give_the_files_map_and_messages_of_one(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(secrets, "token_bytes", bytes)
    monkeypatch.setattr(masking, "SystemRandom", lambda: random.Random(1))  # noqa: S311
    monkeypatch.setattr(workers, "MIN_SHARED_BYTES", 0)
    monkeypatch.setattr(workers, "may_fork", lambda: True)
    for module in (clean_bundle, mask_file, source_files):
        monkeypatch.setattr(module, "BLOCK", 1 << 12)
    monkeypatch.setattr(mask_file, "OVERLAP_BYTES", 1 << 10)
    forks, fork = [], os.fork
    monkeypatch.setattr(os, "fork", lambda: forks.append(1) or fork())
    written("in/kyoto7/daemon.log", "nodeid 3232238343\n" + log(range(1, 5), "www"))
    written("in/kyoto7/daemon.log.1.gz", gzip.compress(log([5], "mail").encode()))
    for number in range(3):
        resource = f'<primitive id="proxy" description="rack {number}, password=Kx7.pQ2zz" type="shop.quellbach.com"/>'
        written(
            f"in/kyoto7/pe-input-{number}.bz2", bz2.compress(f"<cib><resources>{resource}</resources></cib>".encode())
        )
    written("in/kyoto7/notes.gz", gzip.compress(b"forum.quellbach.com has 10.83.99.1\n"))
    written("in/kyoto7/messages", log([6, 7], "wiki") + log([10, 11], "www") + FAILURE)

    def shared(jobs):
        messages = run("share", "-qZ", "in", "--hide", "Falkenrath", "--jobs", jobs).output
        files = {name: text for name, text in members().items() if "/" in name}
        return files, Path("bug-report.map.json").read_text(), messages

    alone = shared(1)
    assert not forks
    assert shared(3) == alone
    assert forks
    planted = (b"wendel", b"10.83.", b"wiki", b"Falkenrath", b"tarn", b"c0a80b07", b"Zk2Lw9")
    assert [word for word in planted if word in alone[0]["host1/messages"]] == []
