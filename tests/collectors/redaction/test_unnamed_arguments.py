"""Arguments in the parameters of resources, in stack traces and in logged logins.  What is masked is between « and »."""

import re
from xml.sax.saxutils import quoteattr

import pytest

from collectors.redaction.mask_file import Redactor
from ha_report.files.masked_values import without_numbers
from tests.masking.failed_unit import CIB, bundle, outputs
from tests.masking.outputs import files_in, run

PARAMETERS = [
    ("cmdline_options", "--port 8080 -x «{}» --config /etc/shop.conf"),
    ("run_opts", "-v /srv/shop:/data -e OTHER=«{}»"),
    ("java_opts", "-Xmx2g -Dshop.other=«{}»"),
    ("additional_parameters", "--other=«{}» --port=3306"),
    ("monitor_cmd", "frobnicate -q «{}»"),
    ("args", "-y «{}»"),
    ("options", "-k «{}»"),
]
PLACES = [
    '<nvpair id="a" name="{0}" value="{1}"/>',
    '<nvpair value="{1}" id="a" name="{0}"/><nvpair name="user" value="frobnicate"/>',
    '\tparams user=frobnicate {0}="{1}" pidfile=frobnicate',
    "+ OCF_RESKEY_x_{0}='{1}'",
    "+  /cib/configuration/resources/primitive[@id='a']/instance_attributes/nvpair[@id='a-{0}']:  @value={1}",
]
CALLS = [
    "#0 /srv/shop/db.php(12): open_store('10.0.0.1', '«{}»', 3306, Array)",
    "#0 /srv/shop/db.php(12): PDO->__construct('«{}»')#012#1 /srv/shop/frobnicate.php(3): run()#012#2 {{main}}",
    "#3 [internal function]: Store::open('«{}»', NULL)",
    '\tShop::Store::open("/var/lib/shop", "«{}»") called at /opt/shop/frobnicate line 9',
    '    link = MySQLdb.connect("frobnicate", "root", "«{}»")',
    "Auth: (7) Login OK: [ann/«{}»] (from client switch1 port 0)",
    "Auth: (7) Invalid user (ldap: not found): [ann@example.com/«{}»] (from client switch1 port 0 cli 0a-1b)",
    "login failed for ann:«{}»",
    "C: a1 LOGIN ann «{}»",
]
OTHERS = [
    '<nvpair name="run_opts" value="-e &quot;OTHER=«sun&amp;flower»&quot; --rm"/>',
    'params run_opts="-e \\"OTHER=«sunflower»\\" --rm"',
    "pcs resource update job 'cmdline_options=-x «sunflower»' user=frobnicate",
    "params args=«sunflower» user=frobnicate",
    "#0 /srv/shop/db.php(12): open_store('«sun'flower»')",
    "SMTP<< AUTH PLAIN «AGFubgBzdW5mbG93ZXI=»",
    "250-AUTH PLAIN XOAUTH2X LOGIN",
    '<nvpair name="options" value="rw,noatime,frobnicate"/>',
    '<nvpair name="restore_command" value="cp /var/lib/pgsql/archive/%f %p"/>',
    '<parameter name="cmdline_options" required="0"><content value="frobnicate"/>',
    "Auth: (7) Login OK: [ann/<via Auth-Type = eap>] (from client switch1 port 0)",
    "Auth: (7) Login incorrect: [ann] (from client switch1 port 0)",
    "Login failed for db01:5432",
    "Failed password for invalid user «x7#Kq$2024» from 192.0.2.7 port 5122 ssh2",
    "pam_succeed_if(sshd:auth): error retrieving information about user «sun$flower»",
    "FAILED LOGIN (1) on '/dev/tty1' FOR '«Blau%77&x»', Authentication failure",
    "FAILED LOGIN (1) on '/dev/tty1' FOR 'desk7$', Authentication failure",
    "Invalid user ann.lee@example.com from 192.0.2.7 port 5122",
    "Invalid user «Blau Himmel#8» from 192.0.2.7",
    "Connection closed by invalid user «P@55w0rd» 2001:db8::7 port 5122 [preauth]",
    "pgsql(db)[900]: ERROR: Invalid user specified!",
    "Invalid user desk7$ from 192.0.2.7 port 5122",
    "Invalid user «P@ssw0rd» from 192.0.2.7 ",
    "Invalid user «Sonnenblume24» from 192.0.2.7 port 5122",
    "Invalid user oracle19 from 192.0.2.7 port 5122",
    "Invalid user ann7@EXAMPLE.COM from 192.0.2.7 port 5122",
    "Invalid user «Winter@2024.de» from 192.0.2.7 port 5122",
    "FAILED LOGIN 1 FROM tty1 FOR «blue, sky!7», Authentication failure",
    "Connection from invalid user «sun!flower» 192.0.2.7 port 5122 timed out [preauth]",
    '{"MESSAGE":"Invalid user admin","_PID":"7","_HOSTNAME":"node01"}',
    '{"MESSAGE":"pam_faillock(sshd:auth): User unknown: «sun!flower»","_PID":"7"}',
    "chown: invalid user uid=1001",
    "ERROR: invalid user name for DB2 instance, cannot connect to 192.0.2.7 port 50000",
    "Invalid user «WebSrv01» from 192.0.2.7 port 5122\nResult of start operation for WebSrv01 on node01: ok",
    "Invalid user «Ab:websrv01» from 192.0.2.7 port 5122\nResult of start operation for websrv01 on node01: ok",
    "Connection closed by invalid user «sun!flower» fe80::1%eth0 port 5122 [preauth]",
    "Disconnected from invalid user «sun!flower» UNKNOWN port 65535 [preauth]",
    "Disconnecting invalid user «sun!flower» 192.0.2.7 port 5122: Too many authentication failures [preauth]",
    "Disconnecting invalid user «sun!flower7» [preauth]",
    '{"MESSAGE": "input_userauth_request: invalid user «sun!flower» [preauth]", "_PID": "7"}',
    "FAILED LOGIN 1 FROM tty1 FOR «sun!flower», 認証失敗",
    "TOO MANY LOGIN TRIES (3) FROM tty1 FOR «sun!flower», Authentication failure",
    "pam_unix(login:auth): bad username [«-sun]flower!7»]",
    "pam_unix(login:auth): bad username [-h]",
    "Change of username or service not allowed: («sun,flower!7»,ssh-connection) -> (root,ssh-connection) [preauth]",
    "Change of username or service not allowed: (admin,ssh-connection) -> («Sunflower7»,ssh-connection) [preauth]",
    "pam_unix(pcsd:auth): authentication failure; logname= uid=0 euid=0 tty= ruser= rhost=  user=hacluster",
    "PAM 2 more authentication failures; logname= uid=0 euid=0 tty=ssh ruser= rhost=192.0.2.7  user=«sun!flower»",
    "Invalid user «Correct Horse 7» from 192.0.2.7 port 5122",
    "Invalid user «Sommer2024 » from 192.0.2.7 port 5122",
    "Invalid user «abc=Wort7y»",
    "Unable to negotiate with invalid user «Correct Horse 7» 192.0.2.7 port 5122: no matching key",
    "FAILED LOGIN 1 FROM tty1 FOR «Sommer2024», Authentication failure, node01",
    "FAILED LOGIN 1 FROM tty1 FOR root, Authentication failure, host=node01, pid=7",
    "FAILED LOGIN SESSION FROM tty1 FOR «Blue, Sky7», User not known to the underlying authentication module",
    "FAILED LOGIN (2) on '/dev/pts/0' from 'desk7' FOR '«it's, Sky7»', Authentication failure",
    'msg="authentication failure; logname= uid=0 euid=0 tty= ruser= rhost=  user=hacluster" host=node01 pid=7',
    '\t"MESSAGE" : "pam_unix(sshd:auth): bad username [«-sun!flower3»]",',
    '\t"MESSAGE" : "pam_sss(sshd:auth): authentication failure; logname= uid=0 euid=0 tty= ruser= rhost=::1 user=«sun!flower»",',
    """{"MESSAGE":"TOO MANY LOGIN TRIES (5) on '/dev/tty1' FOR '«Sommer2025»'","_PID":"7"}""",
    '{"MESSAGE":"Invalid user admin","_CMDLINE":"sshd: x=1","X":"conn from 192.0.2.7 port 22"}',
    "pam_sss(sshd:auth): authentication success; logname= uid=0 euid=0 tty=ssh ruser= rhost=::1 user=WebSrv01",
    'Invalid user «sun!","flower» from 192.0.2.7 port 5122',
    'pam_faillock(sshd:auth): User unknown: «Sun"}flower7»',
    'pam_faillock(sshd:auth): User unknown: «Ab1",cd!x»',
    'pam_faillock(sshd:auth): User unknown: «ab" Cd7!x»',
    "FAILED LOGIN 1 FROM tty1 FOR «'Kx7!pQ2», Authentication failure",
    '{ "host": "node01", "MESSAGE": "Invalid user «Kx7!pA3» from 192.0.2.7" }',
    '{ "host": "node01", "MESSAGE": "pam_faillock(sshd:auth): User unknown: «Kx7!pA3»" }',
    'node01,"pam_unix(sshd:auth): bad username [«Kx7!pA2»]",4,sshd',
    'msg="Invalid user «Kx7!pA6» from 192.0.2.7" log.level=info',
    'msg="pam_faillock(sshd:auth): User unknown: bob", host=node01, pid=7',
    "pam_sss(sshd:account): Access denied for user JSmith2: 6 (Permission denied)",
    """FAILED LOGIN (1) on '/dev/tty1' FOR '«ab'"Cd7!xyz»', Authentication failure""",
    """FAILED LOGIN (1) on '/dev/tty1' FOR '«Ab1'"#Cd7xyz»', Authentication failure""",
    'pam_unix(sshd:auth): bad username [«+ab]"!Cd7x»]',
    '[{"message":"pam_unix(sshd:auth): bad username [«+Kx7!pA7»]"}]',
    'node01,"pam_unix(sshd:auth): bad username [«+Kx7!pA8»]",sshd[41]',
    '{"hits":{"hits":[{"_source":{"message":"pam_unix(sshd:auth): bad username [«+Kx7!pB1»]"}}]}}',
    '"pam_unix(sshd:auth): bad username [«+Kx7!pB3»]"|sshd[41]|node01',
    'args=["pam_unix(sshd:auth): bad username [«+Kx7!pB2»]"] rc=1',
    '[meta msg="pam_unix(sshd:auth): bad username [bob]"][origin software="rsyslogd"]',
    'msg="Invalid user «Kx7!pA9» from 192.0.2.7"host=node01 pid=7',
    "could not get information about user postgres: error=2 (No such file)",
    "_CMDLINE=enq.sapHA1_ASCS00 pf=/sapmnt/HA1/profile/HA1_ASCS00_sapas «ms.sapHA1_Tr0ub4dor»",
]
SECRETS = ["sunflower", "48151623", "blue-harbor-lamp", "Tr0ub4dor!3"]


def assert_masked_as_marked(example):
    masked = Redactor().mask_text(re.sub("[«»]", "", example))
    assert without_numbers(masked) == re.sub("«.*?»", "******", example)


@pytest.mark.parametrize("place", PLACES)
@pytest.mark.parametrize(("name", "value"), PARAMETERS)
def test_only_harmless_arguments_stay_in_a_parameter(place, name, value):
    for secret in SECRETS:
        assert_masked_as_marked(place.format(name, value.format(secret)))


@pytest.mark.parametrize("example", [*(call.format(secret) for call in CALLS for secret in SECRETS), *OTHERS])
def test_a_secret_is_found_by_its_place(example):
    assert_masked_as_marked(example)


@pytest.mark.parametrize("arguments", ['-x "sunflower" --port 80', "-xsunflower", "sunflower"])
def test_the_arguments_of_a_resource_are_in_no_bundle_and_no_output(tmp_path, arguments):
    pair = f'<nvpair id="o" name="cmdline_options" value={quoteattr(arguments, {chr(34): "&quot;"})}/>'
    agent = f'class="ocf" provider="heartbeat" type="anything"><instance_attributes id="i">{pair}</instance_attributes>'
    cib = CIB.replace('class="systemd" type="shop"/>', f"{agent}</primitive>")
    quotes = [f"anything(shop)[900]: ERROR: nohup /opt/shop {arguments} could not be started"] * (" " in arguments)
    source = bundle(tmp_path / "in", quotes, {"node01/cib.xml": cib})
    run("redact", source, tmp_path / "copy")
    run("analyze", "--no-redact", source, "-o", tmp_path / "plain")
    assert any("sunflower" in text for text in files_in(tmp_path / "plain").values())
    copy = {path.name: path.read_text() for path in (tmp_path / "copy/node01").iterdir()}
    for found in (copy, outputs(source, tmp_path / "report")):
        assert [name for name, text in found.items() if "sunflower" in text] == []


def test_a_resource_keeps_its_name_if_that_is_also_an_argument():
    masked = Redactor().mask_text('<primitive id="frobnicate"><nvpair name="args" value="frobnicate"/>')
    assert without_numbers(masked) == '<primitive id="frobnicate"><nvpair name="args" value="******"/>'
