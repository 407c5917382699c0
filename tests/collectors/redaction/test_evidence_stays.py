"""Masking takes secrets, and leaves messages, packages and common words.  A secret stands between « and »."""

import re

import pytest

from collectors.redaction.mask_file import Redactor

HEAD = "Nov 23 02:01:35 node01 app[1]: "


def masks_exactly(example):
    assert Redactor().mask_text(re.sub("[«»]", "", example)) == re.sub("«.*?»", "******", example)


@pytest.mark.parametrize(
    "text",
    [
        f"{HEAD}cannot open /etc/shop/secret: Read-only file system",
        f"{HEAD}cannot open '/etc/shop/api_token': Input/output error",
        f"{HEAD}/etc/shop/password: Text file busy",
        f"{HEAD}failed to read the password: Permission denied",
        f"{HEAD}cannot load credentials: [Errno 2] No such file or directory",
        f"{HEAD}error in /etc/nginx/token.conf:12",
        f"{HEAD}could not read secret: vault is sealed",
        f"{HEAD}Unable to locate credentials: timeout",
        f"{HEAD}Failed to get access token: AADSTS7000222: The keys have expired",
        f"{HEAD}error:0B080074:x509 certificate routines:X509_check_private_key:key values mismatch",
        f"{HEAD}SSL_CTX_use_PrivateKey … routines:X509_check_private_key:key values mismatch",
        f"{HEAD}SSL_CTX_use_PrivateKey: key values mismatch",
        f"{HEAD}PEM routines:PEM_read_bio_PrivateKey:bad password read",
        '{"secrets": [], "files": ["pacemaker.log"]}',
        f"{HEAD}error refreshing token: invalid_grant",
        f"{HEAD}Failed to set up credentials: Protocol error",
        f"{HEAD}no key for nfs/node01@EXAMPLE.COM; dial shop@tcp(db1:3306)/shop",
        "passwd: password updated successfully",
        "secret: No such file or directory",
        "2026-11-23 02:01:35 upgrade base-passwd:amd64 3.6.1 3.6.3",
        "Upgrade: libsecret-1-0:arm64 (0.20.5-3, 0.21.4-1), passwd:arm64 (1:4.13+dfsg1-1)",
        "base-passwd\t3.6.1\npasswd 1:4.13+dfsg1-1\n",
        "debug   Mar 18 20:08:55 message_handler_orf_token(4025):15: token retrans flag is 0",
        '<nvpair id="s" name="fail-count-r_secret#start_0" value="INFINITY"/>',
        f"{HEAD}notice: r_token_start_0:4711:stderr [ no route ]",
        f"{HEAD}Initiating start operation p_token:1_start_0; RA output: (p_token:start:stderr) no route",
        "primitive p_token lsb:haproxy\ngroup g_shop p_secret p_ip\norder first inf: p_token p_ip\n",
        "params passwd= login=root",
        "Usage: AUTH <password> or AUTH <user> <password>",
        '"redacted": {\n "password": 2,\n "basic authorization": 1\n}',
        "ACPI: IRQ pin=2, cpu_pin=0-3,8 and gpio_pin=0x1f00\nPin: version 1.22*",
        "password_file=/etc/pki/Shop2026.pem secret=/run/secrets/shop token=/dev/ttyUSB0",
        "GET /list?key=username&sig=none and https://wiki/x?ReadTheManualBeforeYouAsk",
    ],
    ids=lambda text: text[-50:],
)
def test_a_harmless_value_after_a_secret_s_name_stays(text):
    masks_exactly(text)


@pytest.mark.parametrize(
    "example",
    [
        f"{HEAD}/sys/kernel/config/target/iscsi/auth/password: «Kx7.pQ2z» was set",
        "/sys/kernel/config/target/iscsi/auth/password:«swordfish»",
        f"{HEAD}password: «admin» was refused",
        f"{HEAD}Failed to refresh token: «Kx7pQ2z:» it has expired",
        f"{HEAD}could not read secret: «swordfish»",
        f"{HEAD}could not find token: «my_secret_sunny»",
        f"{HEAD}Failed to create user password: «welcome»",
        f"{HEAD}could not read password: «swordfish» is too short",
        f"{HEAD}failed to get orders with token: «swordfish» is wrong",
        f"{HEAD}dial shop:«Kx7:p@Q2z»@tcp(db1:3306)/shop and mysql://shop:«otter»@unix(/run/db)/shop",
        "params connect_string=shop/«Kx7pQ2z»@ORCL monpw=«otter» OCF_RESKEY_replpw=«maple»",
        "pcs -u hacluster -p«otter» host auth node01",
        'resource r0 { net { shared-secret\n\n "«otter»" ; } }',
        "password: «no way jose»",
        '{"password": «4711»,\n"user": "ha"}',
        '{"secrets": [["«ot],ter»"], "«maple»"], "files": ["pacemaker.log"]}',
        'secrets=[]string{"«otter»", "«maple»"}',
        "requirepass «3.14159»",
        "api_token=«/k9Zq/Wm3xP0» secret_key=«/wJalrXUtnFEMI/KaMDENG/bPxRfiCY»",
        "password=«/var/Summer26»",
        "mysql://ha:«/Kx7/pQ2z»@db01/shop",
        "unlock --pin=«4711» --so-pin «87654321» pkcs11:id=%01?pin-value=«a1b2c3»",
        "GET /c?sv=1&sig=«kZ0w-q7_d» and /d?a=1&amp;signature=«0f1e2d3c4b» and /e?key=«Zk2Lw9sB»",
        '<nvpair id="r_shop-instance_attributes-passwd" value="«Kx7.pQ2z»"/>',
        '<parameter name="db_password">\n<content type="string" default="«Kx7.pQ2z»"/>',
        '<parameter unique="0" name="token"><longdesc lang="en">The token.</longdesc>\n<content default=\'«Kx7.pQ2z»\'/>',
        '<parameter name="password">\n<content type="string"/>\n<parameter name="port">\n<content default="5432"/>',
        '<parameter name="password_file">\n<content type="string" default="shop.pw"/>',
    ],
    ids=lambda example: example[-50:],
)
def test_a_secret_that_resembles_them_is_masked(example):
    masks_exactly(example)


@pytest.mark.parametrize("word", ["Read-only", "x86_64", "denied", "OCFMON"])
def test_a_password_that_is_a_common_word_is_masked_only_next_to_its_name(word):
    masks_exactly(f"password=«{word}»\n{HEAD}it is {word} here")


def test_a_word_of_a_sentence_is_not_masked_in_other_lines():
    masks_exactly(f"{HEAD}bad token: «half-written» data\n{HEAD}the file is half-written")


def test_a_password_before_a_mount_option_is_known_without_it():
    masks_exactly(f"mount -o password=«Kx7.pQ2z,ro»\n{HEAD}«Kx7.pQ2z» was refused")
