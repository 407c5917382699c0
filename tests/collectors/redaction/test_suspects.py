"""What is taken for a possible secret although no name or pattern identifies it.  All values are made up."""

import random
import re
import string

from collectors.redaction.check.finished_files import with_masks
from collectors.redaction.settings.shapes import KnownNames
from collectors.redaction.suspects.hinted_words import hinted_words_in
from collectors.redaction.suspects.parameter_values import Standing, suspect_parts
from collectors.redaction.suspects.random_words import odd_words_in
from collectors.redaction.suspects.suspect_masks import search_for
from tests.support.each_row import for_each

RANDOM = r"""
the panel rejected «Vq7rTz2k», twice
the panel rejected «xKqZpWmRtYvB».
sent '«u8#Lq!2zR$»' to host1
sent «k}3!V<3m]Zq» to host1
value="«r4&amp;Tq&lt;9zW»"/>
first\n«Vq7rTz2k»#012Stopped
login user1/«Vq7rTz2k»@host2.domain1.example:5432
user1:«Vq7rTz2k»@192.0.2.7
GET /api/«Vq7rTz2kLm»/status?mode=«b8Wq-Zx4_Tk»&page=2
blob «q7/Zk2Lw9sBv4+TnEo0Rg5/data/Yh8Um1x9Jq7dPZ==» read
tried «Autumn2031!», «Heron#77x», «BlueHeron2031» and «Tr0mb0ne»
tried «Welcome123» and «Heron_2031!» and «Gr33n-H3ron» and «P@ssw0rd1»
tried «heron2031!» and «Herons4Ever!»
POST https://host1.example/dev/hook/«Vq7rTz2kLm9X» and http://[::1]/sys/«b8WqZx4Tk»
GET /v1/devices/«Vq7rTz2kLm9X»/push
GET /devices/«Vq7rTz2kLm9X»/push
refused CORP\«nK7x2Qm9» and CORP\«tB4z8Wq1»
sent live_«xKqZpWmRtYvB»
typed «Her0nIsFlying» «Reiher4711» «Heron-Tulip-Marble9» «tr0mb0ne9» «k7x2m9q4»
got «jQUECE8!G2FGTSHI» and «x7k2m9q4w8z1p5» and «JB5WY3DPEH7K3PXP»
"""
ORDINARY = """
grpStonith1 prmDummy2_monitor_10000 rsc_SAPHanaTopology_HA1_HDB00 ocf::heartbeat:IPv6addr SAPStartSrv_EN2
ds:UpToDate/DUnknown WFBitMapS StandAlone PostgreSQL15 TLSv1.3 ECDHE-RSA-AES256-GCM-SHA384 DirectMap4k
2.1.5-a3f44794f94 5.14.21-150500.55.39-default 1:2.1.5-1+deb12u1 4.18.0-372.el8.x86_64 v1.2-3-g1a2b3c4d5e6f
28084cbd-c3ba-43e2-ab90-569b4835e260 0x000000003FFFE040 2031-05-04T10:00:00Z enp175s0f1np1 +%Y-%m-%dT%H:%M:%S
Zk2Lw9-sBv4-TnEo-0Rg5-Yh8U-m1x9-Jq7dPZ /dev/disk/by-id/ata-Disk_S3Z9Nb0K12 /var/lib/pacemaker/cib/cib.Zk2Lw9
******~kqzv12 host1x2 fail-count-prmDummy1#start_0 OCF_RESKEY_CRM_meta_timeout=20000
Performing key=9:13:0:28084cbd-c3ba-43e2-ab90-569b4835e260 op=shop_start_0
device=/dev/mapper/S3Z9Nb0K12 phy:/dev/S3Z9Nb0K12 ../../devices/S3Z9Nb0K12 first\\nStopped1\\tIPaddr2
DEBUG: Sent: status
DEBUG: Sent: logout
DEBUG: Sent: user12
DEBUG: Sent: ******~kqzv12
DEBUG: Sent: olStatus 3
the password is deprecated
the password is incorrect
checksum h0f1e2d3c4b5a69780f1e2d3c
container 0f1e2d3c4b5a69780f1e2d3c exited
Token has not been received in 2250 ms; key file /etc/shop/tls2031.pem; login failed: ORA-01017 AADSTS700016
"""
HINTED = """
unsealing the vault with «0f1e2d3c4b5a6978»
running shopctl -k «tulips4ever» --mode fast
the licence «AB12C-DE34F-GH56J» has expired
X-Auth: «28084cbd-c3ba-43e2-ab90-569b4835e260»
the passphrase was «heron-tulip-marble»
logging in as user1 with «heron2031»
'«tulip_h3ron»' is not a valid password
+ PANEL=«tulips4ever»
connecting with user1:«tulips4ever»
the new password is «marigold»
the PIN was «83920174».
fence_apc[3]: DEBUG: Sent: «walnutharbor»
fence_apc[3]: Sent: «83920174»#015
fence_apc[900] stderr: [ DEBUG:root:Sent: «tulips» ]
ftp> PASS «marigold»
POST https://host1/ping/«28084cbd-c3ba-43e2-ab90-569b4835e260» failed
"""
PARAMETERS = [
    ("secert", "«marigold»", Standing.UNKNOWN),
    ("api_tokne", "«marigold»", Standing.UNKNOWN),
    ("unlock_code", "«83920174»", Standing.UNKNOWN),
    ("panel", "«marigold in may»", Standing.UNDECLARED),
    ("panel", "«marigold77»", Standing.UNKNOWN),
    ("panel", "marigold", Standing.UNKNOWN),
    ("panel", "/app/marigold/data", Standing.UNDECLARED),
    ("panel", "host1.domain1.example:443", Standing.UNDECLARED),
    ("monitor_script", "/usr/bin/check user1 «marigold»", Standing.DECLARED),
    ("options", "rw,noatime,_netdev,vers=4.1,k=«marigold»", Standing.DECLARED),
    ("options", "rw,noatime,«marigold»", Standing.DECLARED),
    ("tuning", "-q «marigold»", Standing.UNKNOWN),
    ("pwrd", "«marigold»", Standing.UNKNOWN),
    ("connect", "shop/«marigold»@db", Standing.UNKNOWN),
    ("monitor_sql", "select decrypt(a, '«marigold»')", Standing.DECLARED),
    ("statusurl", "http://localhost/status?t=«marigold»&format=json", Standing.DECLARED),
    ("pgdb", "marigold77", Standing.DECLARED),
    ("login", "user1", Standing.DECLARED),
    ("auth", "md5", Standing.DECLARED),
]


def check_masks(marked, find):
    text = re.sub("[«»]", "", marked)
    spans = search_for(find(text)).spans_in(text.encode())
    assert with_masks(text.encode(), spans).decode() == re.sub("«.*?»", "******", marked)


@for_each(RANDOM.strip().splitlines())
def test_a_random_word_is_found_whole_and_without_its_neighbours(line):
    check_masks(line, lambda text: odd_words_in(text).random)


@for_each(ORDINARY.strip().splitlines())
def test_identifiers_digests_and_versions_are_no_suspects(line):
    assert odd_words_in(line).random | hinted_words_in(line) == set()


@for_each(HINTED.strip().splitlines())
def test_the_surroundings_give_a_key_in_one_case_away(line):
    check_masks(line, hinted_words_in)


@for_each(PARAMETERS)
def test_a_value_of_unknown_purpose_stays_only_if_it_is_harmless(row):
    name, marked, standing = row
    check_masks(marked, lambda value: suspect_parts(name, value, standing, KnownNames()))


def test_an_encoded_block_goes_with_its_zeros_and_its_short_last_line():
    block = f"data:\n  {'Zk2Lw9sBv4TnEo0R' * 4}\n  {'A' * 64}\n  abcd\nthe end\n"
    spans = search_for(odd_words_in(block).random).spans_in(block.encode())
    assert with_masks(block.encode(), spans) == b"data:\n  ******\n  ******\n\nthe end\n"


@for_each([8, 10, 12, 20])
def test_hardly_any_generated_password_goes_unnoticed(length):
    dice = random.Random(length)  # noqa: S311 - the same words in each run
    drawn = ("".join(dice.choices(string.ascii_letters + string.digits, k=length)) for _ in range(500))
    words = {word for word in drawn if all(re.search(kind, word) for kind in ("[a-z]", "[A-Z]", "[0-9]"))}
    found = odd_words_in(" ".join(words))
    assert len(words - found.random) <= 0.03 * len(words)
    assert len(words - found.random - found.doubtful) <= 0.01 * len(words)
