"""No output shows what `redact` would mask, wherever the line is that labels the secret."""

import gzip
import re
from functools import cache

import pytest

from collectors.redaction import repeated_values
from collectors.redaction.mask_file import Redactor
from collectors.redaction.patterns.keys_and_settings import SECRET_PATTERNS
from ha_report.masking import log_sieve
from ha_report.masking.log_sieve import HINTS_FROM_BYTES, sift_file, sifting_finder
from parsers.logs import anchor_search, parallel, window
from parsers.logs.message_matching import pattern_table
from tests.masking.outputs import files_in, run
from tests.support.missing_package import hide_package
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

PLANTED = "Zqmadeup81x"
HEAD = "2026-11-23T01:00:00+00:00 node01 shop[7]: "
LABEL = f"{HEAD}connecting with password={PLANTED}\n"
ROUTINE = f"{HEAD}served a request\n"
FAILURE = (
    f"2026-11-27T02:00:00+00:00 node01 shop(shop)[9]: ERROR: backend rejected {PLANTED}\n"
    "2026-11-27T02:00:00+00:00 node01 pacemaker-controld[3]:  notice: Result of start operation for shop on node01: error\n"
)
LONG = ROUTINE * 5000
PLACES = {
    "an earlier line": {"syslog": LABEL + ROUTINE * 300 + FAILURE},
    "a large log": {"syslog": LONG + LABEL + LONG + FAILURE},
    "a rotated log": {"syslog": FAILURE, "syslog.2.gz": LABEL + LONG},
    "a file of no known format": {"syslog": FAILURE, "notes": f"the password is {PLANTED}\n"},
    "a file that is skipped": {"syslog": FAILURE, "shop.json": f'{{"password": "{PLANTED}"}}'},
    "a key file": {"syslog": FAILURE, "booth.key": PLANTED},
}


def write(folder, files):
    for name, text in files.items():
        (folder / name).write_bytes(gzip.compress(text.encode(), 0) if name.endswith(".gz") else text.encode())
    return folder


def assert_masked(text):
    assert "rejected ******" in text
    assert PLANTED not in text


@pytest.mark.parametrize("place", PLACES)
def test_the_label_may_be_anywhere(tmp_path, place):
    assert_masked(run("show", write(tmp_path, PLACES[place])))


@pytest.mark.parametrize("place", ["a large log", "a rotated log"])
def test_the_label_may_be_outside_the_period_of_the_report(tmp_path, place, monkeypatch):
    monkeypatch.setattr(window, "MIN_SIZE", 1000)
    assert_masked(run("show", "--from", "2026-11-27T01:59:00Z", write(tmp_path, PLACES[place])))


def test_the_label_may_be_in_the_part_of_another_process(tmp_path, monkeypatch):
    monkeypatch.setattr(parallel, "_MIN_SIZE", 1000)
    monkeypatch.setattr(parallel, "_PART_SIZE", 1000)
    run("analyze", "--jobs", 2, write(tmp_path, PLACES["a large log"]) / "syslog", "-o", tmp_path / "report")
    assert_masked("".join(files_in(tmp_path / "report").values()))


def test_a_log_full_of_tokens_does_not_displace_the_secrets_of_other_files(tmp_path, monkeypatch):
    monkeypatch.setattr(repeated_values, "MAX_VALUES", 10)
    tokens = "".join(f"{HEAD}token=Kx7pQ{number}\n" for number in range(30))
    assert_masked(run("show", write(tmp_path, {"access.log": tokens + LONG, "syslog": LABEL + LONG + FAILURE})))


def learnt_from(texts):
    redactor = Redactor()
    for text in texts:
        redactor.find_and_remember(text)
    return set(redactor.known.values)


def sifted(*blocks, size=HINTS_FROM_BYTES):
    passages = []
    find = sifting_finder(pattern_table()[0], passages, size)
    for block in blocks:
        find(block.encode())
    return passages


@pytest.mark.parametrize(("size", "has_fast"), [(0, True), (HINTS_FROM_BYTES, True), (HINTS_FROM_BYTES, False)])
def test_the_passages_reveal_all_that_the_whole_log_does(size, has_fast, monkeypatch):
    if not has_fast:
        hide_package(monkeypatch, "hyperscan", anchor_search)
        monkeypatch.setattr(log_sieve, "_hint_finder", cache(log_sieve._hint_finder.__wrapped__))  # noqa: SLF001
    examples = [row.example.replace("Kx7.pQ2", "Kx7pQ2zW9") for row in SECRET_PATTERNS]
    examples += (ROOT / "tests/collectors/redaction/places.txt").read_text().splitlines()
    examples += [f"{word} for shop = 'Kx7pQ2zW9'" for word in ("password", "Password")]
    examples += ["stonith -p Kx7pQ2zW9", "(root) CMD (/opt/shop/sync schlüssel4711)"]
    logs = [ROUTINE + head + re.sub("[«»]", "", example) + "\n" for example in examples for head in ("", HEAD)]
    assert [log for log in logs if learnt_from([log.encode()]) - learnt_from(sifted(log, size=size))] == []


@pytest.mark.parametrize("size", [0, HINTS_FROM_BYTES])
@pytest.mark.parametrize("has_fast", [True, False])
def test_one_pass_finds_an_anchor_that_also_announces_a_secret(size, has_fast, monkeypatch):
    if not has_fast:
        hide_package(monkeypatch, "hyperscan", anchor_search)
    for name in ("_hint_finder", "_literal_finder"):
        monkeypatch.setattr(log_sieve, name, getattr(log_sieve, name).__wrapped__)
    passages = []
    find = sifting_finder((b"passw", b"mysql", "ü [(".encode()), passages, size)
    hits = find(f"{HEAD}password=Kx7pQ2zW9\n{HEAD}mysql died\n{HEAD}ü [(\n".encode())
    assert [anchor for _, anchor in hits] == [0, 1, 2]
    assert learnt_from(passages) == {b"Kx7pQ2zW9"}


@pytest.mark.parametrize(("name", "pack"), [("messages", bytes), ("messages.gz", gzip.compress)])
def test_processes_that_share_a_log_find_each_secret_whole(name, pack, tmp_path, monkeypatch):
    monkeypatch.setattr("parsers.logs.parallel._PART_SIZE", 20_000)
    secrets = [f"Kx7pQ{number}zW" for number in range(200)]
    log = "".join(f"{HEAD}{'and ' * 80}password={secret}\n" for secret in secrets)
    (tmp_path / name).write_bytes(pack(log.encode()))
    assert learnt_from(sift_file(tmp_path / name, jobs=2)) == {secret.encode() for secret in secrets}


def test_secrets_that_differ_only_in_digits_are_each_kept_once():
    log = "".join(f"{HEAD}password=Kx7pQ{number % 2}\n" for number in range(9))
    assert len(sifted(log)) == 2
    assert learnt_from(sifted(log)) == {b"Kx7pQ0", b"Kx7pQ1"}


@pytest.mark.parametrize("head", ["", HEAD])
def test_a_key_may_continue_in_the_next_block(head):
    body = "MIIEpAIBAAKCAQEA7bq3Zk2Lw9sBv4TnEo0Rg5Yh8Um1x9Jq7dPZk2Lw9sBv4TnE"
    blocks = f"{HEAD}-----BEGIN PRIVATE KEY-----\n", f"{head}{body}\n{head}-----END PRIVATE KEY-----\n"
    assert body.encode() in learnt_from(sifted(*blocks))


def test_the_name_that_crm_report_gives_its_bundle_stays_in_citations(tmp_path):
    name = "pcmk-Fri-27-Nov-2026"
    text = run("show", write(tmp_path, {".env": f'LABEL="{name}"\nSHOP="{PLANTED}"\n', f"{name}.log": FAILURE}))
    assert f"{name}.log:1" in text
    assert_masked(text)


def test_the_name_of_a_bundle_is_not_learnt_from_a_process_list():
    processes = f"  PID TTY      TIME CMD\n  812 ?    00:00:01 collect pcmk-Fri-27-Nov-2026 {PLANTED}\n"
    assert learnt_from([processes.encode()]) == {PLANTED.encode()}
