"""Masking removes passwords and people's names from every output, and leaves what explains a failure."""

import pytest
from click.testing import CliRunner

from collectors.redaction import repeated_values
from ha_report.commands.main import main
from ha_report.common.translation import Phrase
from ha_report.reading.read_sources import read_cluster_data
from ha_report.views.postmortem.internal_details import without_user_names
from tests.masking.failed_unit import bundle
from tests.masking.outputs import files_in, run

pytestmark = pytest.mark.bulk

PASSWORDS = {
    "Qv7first1": "brconnect -u sapsr3/{} -f check",
    "Qv7second2": "SQL> conn hr/{}",
    "Qv7third3": "via /H/edge/W/{}/H/erp",
    "Qv7fourth4": "sapgenpse maintain_pk -x {}",
    "Qv7fifth5": 'EXECVE argc=2 a0="mysql" a1="-p{}"',
    b"Qv7 sixth6".hex().upper(): 'EXECVE argc=3 a0="sshpass" a1="-p" a2={}',
    "Qv7seventh7": "DB_KENNWORT={}",
}
NAMES = {
    "ines.vogt": "from=<{}@bakery.de>",
    "florist": "from=<info@{}.shop>",
    "piet.smit": "GET /?to=%3C{}%40post.nl",
    "tanakah": "pop3-login: user=<{}>",
    "moreaul": '<passwd="{}"> not found',
    "kowalj": '10.1.1.1 - {} [23/Nov/2026:02:01:36 +0000] "GET /"',
    "rossim": "BIND dn=uid={},ou=staff",
    "nunezp": '{{"username": "{}"}}',
    "okaforc": "login failed with {{'user': '{}'}}",
    "lindqvist": "smbclient -L //10.1.1.3 -U '{}%'",
    "duboisp": "mysql -u{} -e 'select 1'",
    "frontdesk": "(CID=(HOST={}))",
    "tablet-uwe": "DHCPOFFER on 10.1.1.2 to 02:00:00:00:00:01 ({}) via eth1",
}


def logged(folder, forms):
    return bundle(folder, [f"job[7]: {form.format(value)}" for value, form in forms.items()], {})


@pytest.mark.parametrize(("forms", "options"), [(PASSWORDS, ()), (NAMES, ("--anonymize",))])
def test_private_words_are_in_no_output(tmp_path, forms, options):
    source = logged(tmp_path / "in", forms)
    run("analyze", source, "-o", tmp_path / "report", "--logs", "all", *options)
    run("redact", source, tmp_path / "copy", *options)
    texts = [*files_in(tmp_path / "report").values(), next(tmp_path.glob("copy/*/journal.log")).read_text()]
    texts.append(run("lines", tmp_path / "copy" if options else source))
    assert [word for word in forms if any(word[-7:] in text for text in texts)] == []


def test_errors_stay(tmp_path):
    forms = {"ExpiredTokenException": "cannot load credentials: {}", "tcp/5432": "cannot connect {}"}
    printed = run("lines", logged(tmp_path, forms | {"BlueHorseStaple": "cannot load credentials: {}"}))
    assert [word for word in forms if word not in printed] == []
    assert "BlueHorseStaple" not in printed


@pytest.mark.parametrize(
    ("setting", "shown"),
    [
        ("listen=YES\r", "listen=YES<U+000D>"),
        ("banner=sunflower\r", "<U+000D>"),
        ("password=sunflower\u200b4711", "***"),
    ],
)
def test_the_mark_of_an_invisible_character_stays(tmp_path, setting, shown):
    config = f"# ha-report: service-config\n==> /etc/shop/shop.conf\nport=80\n{setting}\nlimit=5\n\n"
    error = "shop[900]: error: /etc/shop/shop.conf:2: unknown option"
    printed = run("show", bundle(tmp_path, [error], {"node01/service_config.txt": config}))
    assert shown in printed
    assert "sunflower" not in printed
    assert "4711" not in printed


@pytest.mark.parametrize("name", ["hb_report-Mon-23-Nov-2026", "Case4711xQz9"])
def test_the_name_of_a_bundle_stays_though_its_collector_is_in_the_process_list(tmp_path, name):
    processes = f"UID PID PPID C STIME TTY TIME CMD\nroot 7 1 0 02:01 ? 00:00:00 /opt/collect {name}\n"
    run("analyze", bundle(tmp_path / name, [], {"node01/ps.txt": processes}), "-o", tmp_path / "report")
    assert f'"{name}"' in files_in(tmp_path / "report")["report.json"]


@pytest.mark.parametrize(
    "command",
    ["analyze in", "show in", "lines in", "redact in copy", "list in", "audit in", "diff in in", "why in shop"],
)
@pytest.mark.parametrize("limit", [3, 100])
def test_a_command_says_when_it_stops_learning_secrets(tmp_path, monkeypatch, command, limit):
    monkeypatch.setattr(repeated_values, "MAX_VALUES", limit)
    monkeypatch.chdir(tmp_path)
    logged(tmp_path / "in", PASSWORDS)
    assert ("too many secrets" in CliRunner().invoke(main, command).stderr) == (limit < len(PASSWORDS))


def test_a_postmortem_does_not_quote_sudo(tmp_path):
    record = "ines : TTY=pts/0 ; PWD=/home/ines ; USER=root ; COMMAND=/home/ines/halt-shop now"
    session = "pam_unix(sudo:session): session opened for user root(uid=0) by ines(uid=1000)"
    row = record, Phrase("“{words}”", words=record), session
    with read_cluster_data([str(bundle(tmp_path, [], {}))], None, lambda _: None) as (data, _):
        texts = [without_user_names(data, text) for text in row]
    assert "ines" not in str(texts)
    assert "halt-shop" in texts[1]
