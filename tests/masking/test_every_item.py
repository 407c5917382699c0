"""`share` removes what is planted in each item that `collect` gathers, so a new item cannot leak unnoticed."""

import re
from itertools import product
from pathlib import Path

from collectors.node.collected_items import FOLDERS, FORMER_ITEMS, ITEMS
from tests.commands.sharing import FAILURE, everything_public, members, run, written

_, *_PARTS = re.split(r"(?m)^== (.*)\n", Path(__file__).with_name("planted_items.txt").read_text("utf-8"))
SAMPLES = {item: text for items, text in zip(_PARTS[::2], _PARTS[1::2], strict=True) for item in items.split()}
WITHOUT_FREE_TEXT = {
    "times and numbers": "DC RUNNING STOPPED boots.txt hb_uuid.txt limits.txt sysctl.txt time.txt",
    "the states of nodes and resources": "booth.txt cl_status.txt corosync_status.txt crm_node.txt dlm_dump.txt"
    " databases.txt drbd_info.txt fence_devices.txt members.txt ocfs2.txt quorum.txt sbd.txt",
    "addresses and interfaces": "bonds.txt ifconfig.txt ip_addr.txt ip_neigh.txt ip_route.txt ip_route_all.txt",
    "the names of software": "sap_settings.txt security.txt sockets.txt verify.txt versions.txt",
}
# These name hosts, accounts or paths, but have no comments, arguments or settings in which a secret could be.
ONLY_NAMES = """
accounts.txt cores.txt culprits.txt data_folders.txt database_layout.txt denials.txt hostcache
listeners.txt needs.txt paths.txt pending.txt permissions.txt qdevice.txt sar.txt sysinfo.txt unit_files.txt
""".split()
# Plain words, which no precaution against random ones would catch.
SHAPES = {"secret": "cobalt{}pepper", "login": "wen{}", "host": "tarn{}", "person": "Falken{}"}


def test_each_item_has_a_sample_or_is_declared_to_hold_no_free_text():
    collected = {*ITEMS, *FORMER_ITEMS, *(f"{folder.name}/" for folder in FOLDERS), "logs"}
    declared = " ".join(WITHOUT_FREE_TEXT.values()).split()
    assert sorted([*SAMPLES, *declared]) == sorted(collected), "add a new item to planted_items.txt"


def test_each_sample_has_a_name_and_a_secret():
    assert [item for item, text in SAMPLES.items() if not re.search("«(login|host|person)»", text)] == []
    assert {item for item, text in SAMPLES.items() if "«secret»" not in text} == set(ONLY_NAMES)


def test_share_keeps_each_item_but_nothing_that_was_planted(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    syllables, planted = map("".join, product("bdklmnrt", "aiou", "bdklmnrt", "aiou")), {}
    for item, sample in SAMPLES.items():
        text = sample
        for kind in re.findall("«(.*?)»", sample):
            word = SHAPES[kind].format(next(syllables))
            text, planted[word] = text.replace(f"«{kind}»", word, 1), item
        written(f"bundle/kyoto7/{item.replace('/', '/first')}", text)
    written("bundle/kyoto7/messages", FAILURE)

    run("share", "bundle")

    assert sum("/" in name for name in members()) == len(SAMPLES) + 1
    public = everything_public()
    assert [f"{item}: {word}" for word, item in planted.items() if word in public] == []
