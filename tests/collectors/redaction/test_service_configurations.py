"""Of a service's configuration, only values that are known to be harmless reach a bundle or an output.

configurations.txt and syntaxes.txt have each file below its path.  In the first, a made-up secret stands between « and »;
in the second, «» is the place for one.
"""

import io
import re
from collections import Counter
from pathlib import Path

import pytest

from collectors.redaction.mask_file import BLOCK, Redactor
from collectors.redaction.settings.names import SettingKind
from collectors.redaction.settings.shapes import KnownNames, is_harmless
from ha_report.files.masked_values import without_numbers
from tests.collectors.node.fake_node import with_config
from tests.masking.outputs import files_in, run
from tests.masking.secret_cib import CIB, HEAD
from tests.support.growth import grows_evenly

pytestmark = pytest.mark.bulk

PLANTED = re.compile(r"«(.*?)»", re.DOTALL)
TITLE = "# ha-report: service-config\n"


def files_of(name):
    text = Path(__file__).with_name(name).read_text(encoding="utf-8")
    return dict(part.split("\n", 1) for part in re.split(r"^== ", text, flags=re.MULTILINE)[1:])


def joined(files):
    return TITLE + "".join(f"==> {path}\n{text}\n" for path, text in files.items())


FILES, SYNTAXES = files_of("configurations.txt"), files_of("syntaxes.txt")
SECRETS = PLANTED.findall(joined(FILES))


def unmarked(text):
    return PLANTED.sub(r"\1", text)


def cleaned(files):
    """Return the files of one bundle after both passes."""
    redactor = Redactor()
    held = {
        name: b"".join(redactor.first_pass(name, io.BytesIO(text.encode()).read, Counter()))
        for name, text in files.items()
    }
    return [b"".join(redactor.second_pass(name, io.BytesIO(held[name]).read, Counter())).decode() for name in files]


def masked(text, name="node01/service_config.txt"):
    return without_numbers(cleaned({name: text})[0])


def test_no_secret_of_a_known_service_stays_and_the_lines_keep_their_numbers():
    clean = masked(unmarked(joined(FILES)))
    assert [secret for secret in SECRETS if secret in clean] == []
    assert not re.search("(?i)q7zw", clean)  # a part of most of them
    assert clean.count("\n") == joined(FILES).count("\n")


SHAPES = "sunflower Sunflower 48151623 /blue/harbor blue.harbor blue-harbor-lamp Tr0ub4dor&3 x7(k,9;Zq /var/Xk29fLq1"
MORE_SHAPES = "dGVzdHBhc3M= welcome1 a1b2c3d4e5f6 Grüße2026 #k9!x_Zq"


@pytest.mark.parametrize("secret", [*SHAPES.split(), *MORE_SHAPES.split(), "tangerine mustang"])
def test_any_secret_is_masked_at_each_position_independently(secret):
    text = joined(SYNTAXES).replace("«»", secret)
    redactor = Redactor()
    masks, _ = redactor.settings.find(redactor.settings.sections(text.encode()), text.encode())
    rest = bytearray(text.encode())
    for mask in masks:
        rest[mask.begin : mask.end] = b" " * (mask.end - mask.begin)
    assert [line for line in rest.decode().splitlines() if secret[:4] in line or secret[-4:] in line] == []


@pytest.mark.parametrize("token", ["k3j9x0q2m7z1", "5d41402abc4b2a76b9719d91", "3fa85f64-5717-4562-b3fc-2c963f66afa6"])
@pytest.mark.parametrize(
    "setting", ["client.«» = 1", "[client.«»]", "hook = https://«».example.com/", "location /«» {"]
)
def test_a_generated_part_of_a_name_or_a_host_is_masked(setting, token):
    assert token[:8] not in masked(joined({"/etc/shop/shop.conf": setting.replace("«»", token)}))


@pytest.mark.parametrize("secret", ["4711", "backup", "db.example.com", "/etc/shop"])
@pytest.mark.parametrize(
    "setting",
    [
        "password = «»",
        "repo1-cipher-pass=«»",
        "  auth_pass «»",
        "db.password:«»",
        "neighbor 10.0.0.1 password «»",
        'OPTS="--port 80 --admin-pw «» --debug"',
        "secret: |\n  «»\n\n  port: «»",
        "password:\n  «»",
        "api_keys:\n- «»\n- «»",
        "passwords:\n  ann: «»",
        "- name: DB_PASSWORD\n  value: «»",
        '{"port": 80, "tokens": ["«»", "«»"]}',
        "<password>\n«»\n</password>",
        "<name>db.password</name>\n<value>«»</value>",
        "$secret = <<<END\n«»\nEND;",
        'SECRET_KEY = (\n"«»"\n)',
        'password = """\n«»\n"""',
        "TOKEN=\\\n«»",
        "url = https://ann:«»@db01/",
        "# «»",
    ],
)
def test_a_harmless_shape_is_masked_where_a_secret_is_announced(setting, secret):
    clean = masked(setting.replace("«»", secret) + "\nport = 8080\n")
    assert secret not in clean
    assert clean.endswith("\nport = 8080\n")


HARMLESS = """\
[erp]
listen 443 ssl;
lisen 80;
bind-address = 0.0.0.0
bind 127.0.0.1 -::1
server cache1 10.0.0.1:6379 check inter 1s
work_mem = 64 MiB
max_allowed_packet = 123456789
wal_level = replicaa
password_encryption = scram-sha-256
ssl_key = </etc/dovecot/private/dovecot.key
ssl_password_file /etc/nginx/passwords;
password = ${DB_PASSWORD}
encrypt passwords = yes
data_directory = '/pgdata/lis'
primary_conninfo = 'host=pgprim port=5432 user=replicator'
location /a { proxy_pass http://127.0.0.1:8080; }
ENROL_DB=postgresql://db.example.edu/enrol
JAVA_OPTS="-Xmx2g -Djava.io.tmpdir=/tmp"
{"interfaces": ["eth1"], "subnet": "192.168.200.0/24", "user": "kea"}
<Connector port="8009" protocol="org.apache.coyote.http11.Http11NioProtocol"/>
!include conf.d/*.conf
# ha-report: the rest is left out
"""


def test_harmless_values_stay():
    assert masked(HARMLESS) == HARMLESS


def test_a_name_stays_if_any_file_of_the_bundle_knows_it():
    setting = "frobnicate kyoto, tokyo, billing, oncall, sunflower\n"
    cib = '<cib><node id="1" uname="kyoto"/><primitive id="billing"/></cib>'
    others = {"b/cib.xml": cib, "b/hosts": "10.0.0.9 tokyo\n", "b/accounts.txt": "oncall\tuid=1000(oncall)\n"}
    clean = cleaned({"a/service_config.txt": f"allow {setting}", **others})[0]
    assert without_numbers(clean) == "allow ****** kyoto, tokyo, billing, oncall, ******\n"


def test_equal_values_get_equal_masks_and_blanks_stay_visible():
    values = ["sunflower", "sunflower", "sunflowers", '"sunflower "', "sunflower \r"]
    files = {f"node{number}/service_config.txt": f"password = {value}\n" for number, value in enumerate(values)}
    first, same, other, with_blank, with_return = cleaned(files)
    mask = first.split()[-1]
    assert "sunflower" not in first + other
    assert first == same != other
    assert (with_blank, with_return) == (f'password = "{mask} "\n', f"password = {mask} \r\n")


def test_a_node_stays_in_a_masked_word_so_that_nodes_with_their_own_names_are_alike():
    files = {f"{name}/service_config.txt": f"slot = frobnicate_{name}\n" for name in ("kyoto", "osaka")}
    one, other, _ = cleaned(files | {"cib.xml": '<cib><node uname="kyoto"/><node uname="osaka"/></cib>'})
    assert "frobnicate" not in one
    assert one.replace("kyoto", "osaka") == other


def test_masking_again_changes_nothing():
    once = cleaned({"service_config.txt": unmarked(joined(FILES | SYNTAXES).replace("«»", "sunflower"))})[0]
    assert cleaned({"service_config.txt": once})[0].splitlines() == once.splitlines()


@pytest.mark.parametrize(
    ("name", "head"),
    [
        ("sosreport-x/etc/shop/shop.yml", ""),
        ("sosreport-x/etc/sysconfig/shop", ""),
        ("node01/syslog.conf", "==> /etc/rsyslog.conf\n"),
        ("node01/pacemaker.env", "PCMK_debug=pacemaker-frobnicated\n"),
        ("nginx.conf", ""),
        ("renamed.txt", TITLE),
        ("scc_x/etc.txt", "#==[ Command ]==#\n# /bin/ls\nfrobnicate\n#==[ Configuration File ]==#\n# /etc/shop.conf\n"),
    ],
)
def test_the_rule_holds_wherever_a_collector_puts_such_a_file(name, head):
    assert masked(f"{head}other = sunflower\n", name) == f"{head}other = ******\n"


@pytest.mark.parametrize("name", ["node01/corosync.conf", "sosreport-x/etc/drbd.d/common.conf", "node01/messages"])
def test_other_files_keep_their_words(name):
    assert masked("other = sunflower\n", name) == "other = sunflower\n"


@pytest.mark.long
def test_a_secret_is_masked_across_the_blocks_of_a_large_file():
    filler = "\n" * (BLOCK - 20)
    assert "4711" not in masked(f'{filler}password = """\n4711\n4711\n"""\n')


@pytest.mark.long
@pytest.mark.parametrize("piece", ["a=", '"', "<a ", "a:", "a://", " ", "password ", "x;", "-----BEGIN ", "a.", "/a"])
def test_work_grows_linearly_with_a_crafted_line(piece):
    assert grows_evenly(lambda size: masked(f"port {piece * (size // len(piece))}x\n"), 1500)


def test_what_a_node_prints_of_these_files_has_no_secret_once_it_is_masked(node):
    for path, text in FILES.items():
        node.write(f"app{path}", unmarked(text))
    with_config(node, "".join(f'include "{path[1:]}"\n' for path in FILES))
    printed = node.sh("service_configurations")
    clean = masked(printed)
    collected = [secret for secret in SECRETS if secret in printed]
    assert len(collected) > len(FILES)
    assert [secret for secret in collected if secret in clean] == []
    assert clean.count("\n") == printed.count("\n")
    for setting in ("listen 443 ssl;", "bind-address = 0.0.0.0", "server cache1 10.0.0.1:6379 check", "User=orders"):
        assert setting in clean


def test_no_output_has_a_secret_although_a_log_repeats_each_without_its_name(tmp_path):
    secrets = [secret for secret in SECRETS if not re.search(r"\s", secret)]
    (tmp_path / "in/node01").mkdir(parents=True)
    (tmp_path / "in/node01/service_config.txt").write_text(unmarked(joined(FILES)))
    (tmp_path / "in/node01/cib.xml").write_text(CIB)
    log = "".join(f"{HEAD} Dummy(app)[600]: ERROR: the server refused {secret} again\n" for secret in secrets)
    (tmp_path / "in/node01/syslog").write_text(log)

    run("redact", tmp_path / "in", tmp_path / "out")
    run("analyze", tmp_path / "out", "-o", tmp_path / "report")
    outputs = {path: path.read_text() for path in (tmp_path / "out").rglob("*") if path.is_file()}
    outputs |= files_in(tmp_path / "report") | {"show": run("show", tmp_path / "out")}

    assert [(secret, name) for secret in secrets for name, text in outputs.items() if secret in text] == []
    assert outputs[tmp_path / "out/node01/syslog"].count("ERROR: the server refused ") == len(secrets)
    assert "the server refused ****** again" in outputs["events.csv"]


def test_a_log_that_quotes_a_line_has_its_mask_and_keeps_the_word_elsewhere():
    line = "MONITOR ups 1 sunflower master"
    _, log = cleaned({"service_config.txt": f"{line}\n", "messages": f"invalid: '{line}'\nsunflower started\n"})
    assert without_numbers(log) == "invalid: 'MONITOR ****** 1 ****** master'\nsunflower started\n"


def test_a_log_that_was_exported_as_yaml_is_no_configuration():
    log = "message: 'Nov 23 02:01:35 node02 IPaddr2(r_ip)[192]: ERROR: Unable to find nic'\n"
    assert masked(log, "export.yaml") == log


def test_only_a_port_stays_after_any_address():
    assert [is_harmless(word, SettingKind.UNKNOWN, KnownNames()) for word in ("*:8080", "*:73920")] == [True, False]
