"""A value that one file names as a secret is masked in every other, however it is spelled there."""

import base64
import io
import json
import re
import shlex
import time
from collections import Counter
from urllib.parse import quote, quote_plus
from xml.sax.saxutils import escape, quoteattr

import hypothesis
import hypothesis.strategies as st
import pytest

from collectors.redaction.mask_file import BLOCK, OVERLAP_BYTES, Redactor
from ha_report.files.secret_names import PLACEHOLDER, SYSTEM_PATH
from tests.support.each_row import for_each
from tests.support.paths import ROOT

SECRETS = [
    "Kx7.pQ2z",
    "a&b<c>\"d'e",
    "pä55wörd!",
    "with space 1",
    "100%$HOME;x",
    "back\\slash/9",
    "correcthorsebattery",
    "Tr0ub4dor&3",
]


def redactor(*secrets):
    known = Redactor()
    for secret in secrets:
        list(
            known.first_pass(
                "cib.xml", io.BytesIO(f'<nvpair name="passwd" value={quoteattr(secret)}/>'.encode()).read, Counter()
            )
        )
    return known


def second_pass(known, data):
    return b"".join(known.second_pass("log", io.BytesIO(data).read, Counter()))


def both_passes(known, data, name="messages"):
    return second_pass(known, b"".join(known.first_pass(name, io.BytesIO(data).read, Counter())))


def spelled(secret):
    raw = secret.encode()
    yield "as it is", raw
    yield "XML", escape(secret).encode()
    yield "XML attribute", escape(secret, {'"': "&quot;", "'": "&apos;"}).encode()
    yield "XML, numbers", escape(secret, {'"': "&#34;", "'": "&#39;"}).encode()
    yield "URL", quote(secret, safe="").encode()
    yield "URL path", quote(secret).encode()
    yield "URL, lower case", quote(secret, safe="").replace("%2", "%2").lower().encode() if secret.islower() else raw
    yield "URL form", quote_plus(secret).encode()
    yield "JSON", json.dumps(secret)[1:-1].encode()
    yield "JSON, UTF-8", json.dumps(secret, ensure_ascii=False)[1:-1].encode()
    yield "JSON in JSON", json.dumps(json.dumps(secret)[1:-1])[1:-1].encode()
    yield "shell", shlex.quote(secret).strip("'").encode()
    yield "shell, split by quotes", (secret[:3] + "''" + secret[3:]).encode() if secret.isalnum() else raw
    yield (
        "shell, two quotes",
        f"'{secret[:4]}'\"{secret[4:]}\"".encode() if "'" not in secret and '"' not in secret else raw,
    )
    yield "hex", raw.hex().encode()
    yield "hex, capitals", raw.hex().upper().encode()
    yield "UTF-16", secret.encode("utf-16-le")
    for before in range(3):
        coded = base64.b64encode(b"user:x"[: 3 + before] + raw + b"\n")
        yield f"base64, place {before}", coded
        yield f"base64 for URLs, place {before}", coded.translate(bytes.maketrans(b"+/", b"-_"))
    coded = base64.b64encode(raw + b"and what is behind it")
    yield "base64, over two lines", coded[:7] + b"\n" + coded[7:]


SPELLINGS = [(secret, how, text) for secret in SECRETS for how, text in spelled(secret)]


@for_each(SPELLINGS)
def test_a_known_value_is_masked_however_it_is_spelled(spelling):
    secret, _, text = spelling
    masked = second_pass(redactor(secret), b"Nov 23 02:01:35 node01 app[1]: got " + text + b" there\n")
    assert text not in masked
    assert masked.startswith(b"Nov 23 02:01:35 node01 app[1]: got")
    assert masked.endswith(b" there\n")


@pytest.mark.parametrize("secret", ["root", "admin", "hacluster", "12345", "4711", "42", "ab1", "q7"])
@pytest.mark.parametrize(
    "place",
    ["login failed: tried {} and gave up", "tried x1, y2 or {}", "{} was rejected", "shopctl -p {}", "sent '{}'"],
)
def test_a_common_or_short_value_is_masked_where_it_recurs_as_a_value(secret, place):
    line = f"Nov 23 02:01:35 node01 app[1]: {place}\n"
    assert second_pass(redactor(secret), line.format(secret).encode()) == line.format("******").encode()


@for_each(
    [
        ("admin", "shop: code=«admin» admin_epoch=0 /srv/admin/x user=admin; ask the admin"),
        ("admin", '<nvpair name="login" value="admin"/> <nvpair name="code" value="«admin»"/>'),
        ("hacluster", 'Last change: by hacluster via crmd; update-user="hacluster" -rw------- 1 hacluster haclient'),
        ("root", "session opened for user root by (uid=0); USER=root ; chown root /root"),
        ("Stopped", '<nvpair name="target-role" value="Stopped"/> * web: Stopped'),
        ("public", "public (active)"),
        ("4711", "sshd[4711]: pid=4711 port 4711 192.0.2.1:4711 took 4711 ms, 14711; doord «4711»"),
        ("2026", "Last updated: Fri Dec 18 21:17:42 2026, on 2026-12-18"),
        ("12", "Dec 12 12:12:12 Transition 12 has 12 actions, rc=12; tried 12 times, entered «12»"),
        ("q7Zx", "shopctl attach «q7Zx» aq7Zx"),
    ]
)
def test_a_common_or_short_value_stays_where_it_is_something_else(row):
    secret, line = row
    assert second_pass(redactor(secret), re.sub("[«»]", "", line).encode()).decode() == re.sub("«.*?»", "******", line)


def test_a_plain_word_after_a_colon_is_masked_where_it_recurs():
    log = b"Nov 23 02:01:35 node01 app[1]: bad password: quayside\napp[1]: shopctl attach quayside\n"
    assert both_passes(Redactor(), log) == log.replace(b"quayside", b"******")


def test_names_of_the_cluster_are_no_secrets_elsewhere():
    known = Redactor()
    cib = b'<cib><node uname="kyoto7"/><primitive id="vip_web"/><nvpair name="passwd" value="kyoto7"/><nvpair name="token" value="vip_web"/></cib>'
    assert b'"kyoto7"/>' in b"".join(known.first_pass("cib.xml", io.BytesIO(cib).read, Counter()))
    line = b"Nov 23 02:01:35 kyoto7 crmd: vip_web started\n"
    assert second_pass(known, line) == line


@pytest.mark.parametrize(
    "line",
    [
        "based[7]: info: +  /cib:  @num_updates=4, @update-origin=node01",
        'based[7]: info: ++ <lrm_rsc_op id="a" crm-debug-origin="do_update_resource"/>',
        'shop[7]: got {"origin": 1}',
        "shop {\n    origin: node01\n}\n",
    ],
)
def test_a_word_stays_where_it_is_the_name_of_a_setting(line):
    assert second_pass(redactor("origin"), f"{line} tried origin".encode()) == f"{line} tried ******".encode()


@pytest.mark.parametrize("secret", ["sunflowerseed", "tiger_lily_pond", "cold-storage-key"])
@pytest.mark.parametrize("place", ["login %s=failed", 'got {"%s": 1}', "got <%s/>", "\n  %s: 1\n", "\n%s {"])
def test_a_password_is_masked_where_it_only_resembles_a_name(secret, place):
    line = f"shop[7]: {place}".encode()
    assert second_pass(redactor(secret), line % secret.encode()) == line % b"******"


@pytest.mark.parametrize("label", ["password:", "mysql --password", "using password"])
def test_a_labelled_passphrase_with_underscores_is_masked_elsewhere(label):
    log = f"Nov 23 02:01:35 node01 app[1]: {label} tiger_lily_pond\napp[1]: tried tiger_lily_pond\n".encode()
    assert both_passes(Redactor(), log) == log.replace(b"tiger_lily_pond", b"******")


def test_a_password_without_its_closing_quote_is_masked_elsewhere():
    log = b"sql: CREATE USER d IDENTIFIED BY 'Kx7pQ2zz; FLUSH PRIVILEGES\ntried Kx7pQ2zz\n"
    assert both_passes(Redactor(), log) == b"sql: CREATE USER d IDENTIFIED BY '******\ntried ******\n"


def test_an_empty_password_of_sql_hides_nothing():
    log = b"sql: GRANT ALL ON *.* TO d IDENTIFIED BY ''; FLUSH PRIVILEGES\n"
    assert both_passes(Redactor(), log) == log


@pytest.mark.parametrize("script", sorted((ROOT / "collectors/node").glob("*.sh")), ids=lambda path: path.name)
def test_no_word_of_a_program_in_a_process_list_is_searched_for(script):
    known = Redactor()
    for line_break in ("\\n", " "):
        program = script.read_text().replace("\n", line_break)
        known.learn("services.txt", f"     CGroup: /system.slice/shop.service\n       |-8704 awk {program}\n".encode())
    searched = [value for value in known.known.values if known.known.needs_word_boundaries(value) is not None]
    assert [value for value in searched if re.fullmatch(rb"[a-z_-]+", value)] == []


def test_the_first_word_of_an_expression_is_hidden_only_where_it_stands():
    assert (
        Redactor().mask_text("awk { secret = origin ~ file } of origin") == "awk { secret = ****** ~ file } of origin"
    )


def test_a_password_of_several_words_in_a_trace_is_masked_where_it_is_used():
    trace = b"+ DB_PASS=winter Zq7Tk2Lm9x\n+ ledgerctl login winter Zq7Tk2Lm9x\n"
    assert both_passes(Redactor(), trace) == b"+ DB_PASS=******\n+ ledgerctl login ******\n"


def test_a_word_is_masked_as_a_word_and_not_inside_others():
    known = redactor("swordfish")
    assert second_pass(known, b"got swordfish, swordfishes") == b"got ******, swordfishes"


@pytest.mark.parametrize("place", [0, BLOCK - OVERLAP_BYTES - 3, BLOCK - 4, BLOCK, 2 * BLOCK - 9])
@pytest.mark.parametrize("filler", [b"x" * 79 + b"\n", b"y" * 80])
def test_secrets_are_found_across_the_ends_of_blocks(place, filler):
    """In lines, and in a line without an end."""
    before = (filler * (place // 80 + 1))[:place]
    data = before + b" password=Kx7.pQ2zq got Kx7.pQ2zq\n" + filler * 20_000
    masked = both_passes(Redactor(), data)
    assert masked == before + b" password=****** got ******\n" + filler * 20_000


@pytest.mark.long
def test_a_key_across_the_ends_of_blocks_is_masked_as_a_whole():
    body = b"\n".join(base64.b64encode(bytes(range(n, n + 48))) for n in range(200))
    line = b"z" * 63 + b"\n"
    for place in range(BLOCK - OVERLAP_BYTES - 15_000, BLOCK + 1000, 8000):
        key = b"-----BEGIN RSA PRIVATE KEY-----\n" + body + b"\n-----END RSA PRIVATE KEY-----\n"
        data = line * (place // 64) + key + line * 5000
        masked = both_passes(Redactor(), data)
        assert not any(line in masked for line in body.split())


def test_every_encoding_of_a_secret_file_s_contents_is_known():
    known = Redactor()
    key = bytes(range(128, 256))
    assert b"".join(known.first_pass("corosync/authkey", io.BytesIO(key).read, Counter())) == b"******\n"
    assert second_pass(known, b"key " + base64.b64encode(key)) == b"key ******"
    assert second_pass(known, b"key " + key.hex().encode()) == b"key ******"


def test_a_binary_file_keeps_its_length():
    known = redactor("Kx7.pQ2z")
    data = b"\0\1\2qb" + b"Kx7.pQ2z" + bytes(range(256))
    masked = both_passes(known, data)
    assert b"Kx7" not in masked
    assert len(masked) == len(data)


@hypothesis.given(
    st.text(st.characters(exclude_categories=["Cs", "Cc", "Z"]), min_size=8, max_size=40), st.binary(max_size=9)
)
def test_any_value_of_a_cib_is_masked_wherever_it_stands(secret, before):
    hypothesis.assume(len(set(secret)) > 3 and any(character.isalnum() for character in secret) and "*" not in secret)
    hypothesis.assume(
        not secret.isdigit() and not SYSTEM_PATH.fullmatch(secret.encode())
    )  # the path of a secret is none
    hypothesis.assume(not PLACEHOLDER.fullmatch(secret.encode()))  # such as "undefined"
    known = redactor(secret)
    hypothesis.assume(known.known.needs_word_boundaries(secret.encode()) is not None)
    for text in (secret.encode(), quote(secret, safe="").encode(), json.dumps(secret)[1:-1].encode()):
        assert text not in second_pass(known, b"x " + text + b" y")
    coded = base64.b64encode(before + secret.encode() + b"zz")
    assert coded not in second_pass(known, b"x " + coded + b" y")


@pytest.mark.long
def test_logs_are_masked_as_fast_as_they_are_scanned():
    """It takes some eight times as long as to read them as text and to write that in small letters."""
    line = b"Nov 23 02:01:35.575 node02 pacemaker-controld  [96] (log_executor_event) \tnotice: Result of start operation for r_ip on node02: ok | graph action confirmed; call=6 key=r_ip_start_0 rc=0\n"
    data = line * (32_000_000 // len(line))
    known = redactor(*SECRETS)
    assert both_passes(known, data) == data
    assert least(lambda: both_passes(known, data)) < 30 * least(lambda: data.decode().lower())


def least(work):
    """Return the processor's time of the fastest of three: a busy machine is not the program's fault."""
    took = []
    for _ in range(3):
        begin = time.process_time()
        work()
        took.append(time.process_time() - begin)
    return min(took)
