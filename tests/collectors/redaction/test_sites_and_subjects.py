"""Sites under any top-level domain, logins of Windows domains and the subjects of certificates are replaced."""

import pytest

from tests.collectors.redaction.anonymizing import anonymous


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("using www.quorvex.shop", "using host1.domain1.example"),
        ("using quorvex.shop for /srv/quorvex", "using domain1.example for /srv/org1"),
        ("using pay.quorvex.berlin.", "using host1.domain1.example."),
        ("using quorvex.info", "using domain1.example"),
        ("using www.quorvex.sh", "using host1.domain1.example"),
        ("using db1.quorvex.services", "using host1.domain1.example"),
        ("using quorvex.gob.mx as Quorvex", "using domain1.example as org1"),
        ("using www.quorvex.xn--p1ai", "using host1.domain1.example"),
        ("no /etc/ssl/quorvex.shop.key", "no /etc/ssl/domain1.example.key"),
    ],
)
def test_a_site_is_replaced_under_any_public_suffix(text, expected):
    assert anonymous(text) == expected


@pytest.mark.parametrize(
    "name",
    [
        "server.key", "shop.service", "quorvex.target", "quorvex.pid", "libquorvex.so", "quorvex.sh", "quorvex.py", "ha.cf",
        "mail.info", "kern.info", "local7.info", "multi-master.info", "10-quorvex.network", "nodelist.node.0.name", "rd.lvm.lv",
        "primitive.vip", "quorvex.data", "db.quorvex.zone", "ssh_host_rsa_key.pub", "Thread.build", "quorvex.shop(3)",
        "10.in-addr.arpa",
    ],
)  # fmt: skip
def test_a_file_unit_or_setting_that_ends_like_a_site_stays(name):
    assert anonymous(f"cannot use {name} now") == f"cannot use {name} now"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (r"Authentication for user [SALESAD\ibrandvold] FAILED", r"Authentication for user [host1\user1] FAILED"),
        (r"user [SALESAD]\[tbrandvold] at noon", r"user [host1]\[user1] at noon"),
        (r'{"who": "SALESAD\\ilka.brandvold"}', r'{"who": "host1\\user1"}'),
        (r"locked by SALESAD\tbrandvold; ask tbrandvold", r"locked by host1\user1; ask user1"),
        (r"denied for salesad\ibrandvold", r"denied for host1\user1"),
        (r"DRBD\ibrandvold stopped DRBD", r"DRBD\user1 stopped DRBD"),
        (r"login of SALESAD\tbrown failed", r"login of host1\user1 failed"),
        (r"SALESAD\ibrandvold met SALESAD\nwhite", r"host1\user1 met host1\user2"),
        (r"SALESAD\rsmith met SALESAD\ibrandvold", r"host1\user1 met host1\user2"),
        (r"SALESAD\ibrandvold in SALESAD\nStatus: online", r"host1\user1 in host1\nStatus: online"),
        (r'["SALESAD\\ibrandvold", "SALESAD\nretrying"]', r'["host1\\user1", "host1\nretrying"]'),
    ],
)
def test_a_login_with_its_domain_is_replaced_in_any_wording(text, expected):
    assert anonymous(text) == expected


@pytest.mark.parametrize(
    "text",
    [
        r"FAILED\nretrying", r"waiting for DRBD\nresource r0", r"12:00 UTC\tquorvex", r"dev-VG\x2dquorvex.device", r"ID\u00e4quorvex",
        r"BUILTIN\Administrators", r"NT AUTHORITY\ANONYMOUS", r"C:\TEMP\quorvex", r"grep some\where",
        r"ENOENT\nretrying", r"waiting for SAPHDB\nresource r0", r"10% ETA\rreceiving", r"SAPHDB\r\nquorvex", r"user SAPHDB\nConnection refused",
    ],
)  # fmt: skip
def test_an_escape_a_path_or_a_built_in_account_is_no_login(text):
    assert anonymous(text) == text


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("/C=DE/O=Quorvex GmbH/CN=db7 of QUORVEX", "/C=DE/O=org1 GmbH/CN=host1 of org1"),
        ("subject=C = DE, L = Berlin, O = Quorvex, OU = Zahlungen\nEurope/Berlin", "subject=C = DE, L = ******, O = org1, OU = ******\nEurope/Berlin"),
        ('C = US, O = "Quorvex, Inc.", CN = localhost', 'C = US, O = "org1, Inc.", CN = localhost'),
        (r"CN=Ilka Brandvold,O=Quorvex\, Inc.,C=US", r"CN=******,O=org1\, Inc.,C=US"),
        ("CN=*.quorvex.de, O=Müller Bau AG has expired", "CN=*.domain1.example, O=org2 AG has expired"),
        ("C=US, O=Red Hat, CN=Ilka on Red Hat", "C=US, O=******, CN=****** on Red Hat"),
        ('<nvpair value="/O=K &amp; K/CN=Ilka" name="x"/>', '<nvpair value="/O=******/CN=******" name="x"/>'),
        (r'{"dn": "/C=FR/L=Aix en Provence/OU=Paie\n"}', r'{"dn": "/C=FR/L=******/OU=******\n"}'),
        ("subject CN=Ilka Brandvold has expired", "subject CN=****** has expired"),
        ("CN=Ilka M. O'Brandvold has expired", "CN=****** has expired"),
        ("CN=ILKA BRANDVOLD has expired", "CN=****** has expired"),
        ("CN=Ilka van der Brandvold has expired", "CN=****** has expired"),
        ("issuer=CN = quorvexgate", "issuer=CN = ******"),
        ("verify failed for /CN=db7", "verify failed for /CN=host1"),
        ('CN="Brandvold, Ilka" is unknown', 'CN="******" is unknown'),
        ("CN=db7 Connection refused", "CN=host1 Connection refused"),
        ("CN=Ilka PID=33", "CN=****** PID=33"),
        ("CN=Ümit Özdemir Größe=3", "CN=****** Größe=3"),
        ("CN=Ilka+OU=Paie,O=Quorvex", "CN=******+OU=******,O=org1"),
    ],
)  # fmt: skip
def test_the_subject_of_a_certificate_names_nobody(text, expected):
    assert anonymous(text) == expected


@pytest.mark.parametrize(
    "text", ["make O=build ARCH=x86", "PROTO=TCP, L=quorvex", "ST=Running, O=", "CN=localhost", "SCN=quorvex"]
)
def test_assignments_that_are_no_subject_stay(text):
    assert anonymous(text) == text
