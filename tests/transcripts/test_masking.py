"""What a session must not give away: the secrets in its commands, which stand between « and », and its prompts' names."""

import re
import tarfile

import pytest

from collectors.redaction.mask_file import Redactor
from collectors.redaction.prompt_names import accounts_in_prompts, hosts_in_prompts
from tests.masking.outputs import files_in, run
from tests.transcripts.sessions import BETA_OFFLINE, ON_BETA, look, screen_of, typed

HEADER = 'Script started on 2026-05-04 10:00:00+00:00 [TERM="xterm" TTY="/dev/pts/0" COLUMNS="80" LINES="24"]\n'
PRIVATE = [
    "echo «marigold» > /etc/pgpass",
    "echo -n «'hacluster:marigold; a>b'»>>/etc/logins",
    "cd /etc; printf «'%s\\n' marigold» | sudo tee /etc/shop/login",
    "sudo sed -i.bak -e «'s/old/marigold/'» /etc/my.cnf",
    "sed -i «s/old/marigold/» /etc/my.cnf",
    "pcs resource update shop login=«Kx7pQ2z0» port=8080",
    "crm resource param fence1 set \\\n passwd \\\n «marigold»",
    "crm_resource -p passwd \\\n> -v «marigold» -r fence1",
    "ipmitool -U root \\\r\n  -P «marigold» chassis status",
    "echo \\\n «marigold» \\\n  > /etc/pgpass",
]
HARMLESS = [
    "echo b > /proc/sysrq-trigger",
    "echo 1 | sudo tee /sys/block/sdb/device/delete",
    "echo $?",
    "echo done || true",
    "echo '' > /var/log/messages",
    "sed -n 1,20p /etc/hosts",
    "pcs resource create vip ocf:heartbeat:IPaddr2 \\\n ip=192.0.2.7 \\\n op monitor interval=10s",
    "crm resource param web set \\\n port \\\n 8080",
]
PROMPTS = ["[root@alpha ~]# ", "root@alpha:/etc# ", "alpha:~ # ", "alpha% ", "$ ", "> [10:00:00] [ann@alpha ~]$ "]


def unmarked(text):
    return re.sub("[«»]", "", text)


def shared(folder, text):
    """Return all that the archive of `share` holds."""
    (folder / "session.txt").write_text(text)
    run("share", folder / "session.txt", "-o", folder / "public")
    with tarfile.open(folder / "public.tar.gz") as archive:
        return "".join(archive.extractfile(member).read().decode() for member in archive if member.isfile())


def redacted(folder, text):
    (folder / "in.txt").write_bytes(text.encode())
    run("redact", folder / "in.txt", folder / "out.txt")
    return (folder / "out.txt").read_bytes().decode()


@pytest.mark.parametrize("command", [*PRIVATE, *HARMLESS])
def test_only_the_private_arguments_of_a_typed_command_are_masked(command):
    for prompt in PROMPTS:
        masked = Redactor().mask_text(f"{prompt}{unmarked(command)}\n")
        assert masked == prompt + re.sub("«.*?»", "******", command) + "\n"
        assert Redactor().mask_text(masked) == masked


@pytest.mark.parametrize(
    "line",
    [
        "May  4 10:00:00 alpha shop[7]: hint: echo 3 > /etc/shop/level",
        "[   12.345678] shop: try echo 3 > /etc/shop/level",
        "    echo started > /run/shop.state",
        "primitive db mysql \\\n params user=shop \\\n op monitor interval=10",
    ],
)
def test_what_nobody_typed_stays(line):
    assert Redactor().mask_text(line) == line


def test_no_output_has_the_secrets_and_the_story_stays(tmp_path):
    session = look(0) + "".join(typed(unmarked(command)) for command in PRIVATE) + look(5, vip=ON_BETA)
    archive, copy = shared(tmp_path, session), redacted(tmp_path, session)
    run("analyze", tmp_path / "session.txt", "-o", tmp_path / "report")
    report = files_in(tmp_path / "report")
    for text in (archive, copy, *report.values()):
        assert "marigold" not in text
        assert "Kx7pQ2z0" not in text
    for text in (archive, copy, report["data"]):
        assert "****** > /etc/pgpass" in text
    assert "echo ... /etc/pgpass" in screen_of(tmp_path, copy, arguments=("show", "--all"))


@pytest.mark.parametrize(
    "keys",
    [
        "pcs stonith update fence_beta ip=192.0.2.1 user=adm password=mar \rigold",
        "pcs stonith update f1 passwrd\b\b\x1b[Kord=marigold",
        "pcs stonith update f1 password=marigold" + "\b" * 8 + "\x1b[Kother",
    ],
    ids=["wrapped", "corrected", "rubbed-out"],
)
def test_redact_plays_a_recording_before_it_masks_it(tmp_path, keys):
    copy = redacted(tmp_path, HEADER + typed(keys).replace("\n", "\r\n"))
    assert copy.endswith(" password=******\n")
    assert "igold" not in copy


def test_a_form_stays_unless_it_hides_a_typed_secret(tmp_path):
    assert redacted(tmp_path, "\x1b[1m[root@alpha ~]#\x1b[m echo marigold > /etc/x\n").count("\x1b") == 2
    (tmp_path / "out.txt").unlink()
    assert redacted(tmp_path, "[root@alpha ~]# \x1b[32mecho\x1b[m marigold > /etc/x\n") == typed("echo ****** > /etc/x")


@pytest.mark.parametrize(
    "prompt", ["[carol@jumpbox ~]$", "carol@jumpbox:~$", "carol@jumpbox ~ %", "jumpbox:~ #", "jumpbox%"]
)
def test_share_replaces_the_names_of_a_prompt_that_leads_elsewhere(tmp_path, prompt):
    archive = shared(tmp_path, f"{look(0)}{prompt} ssh dave@beta sudo reboot\n{look(5, BETA_OFFLINE)}")
    assert "sudo reboot" in archive
    assert [name for name in ("carol", "jumpbox", "dave") if name in archive] == []


def test_share_replaces_the_names_of_a_prompt_whose_command_is_no_step(tmp_path):
    archive = shared(tmp_path, "[carol@jumpbox ~]$ uptime\n" + look(0))
    assert "~]$ uptime" in archive
    assert [name for name in ("carol", "jumpbox") if name in archive] == []


@pytest.mark.parametrize(
    "line",
    [b"May  4 10:00:00 alpha systemd[1]: [getty@tty1 is up] ok", b"bash-5.1$ ssh beta", b"see config:/etc/shop # here"],
)
def test_what_resembles_a_prompt_names_nobody(line):
    assert [*accounts_in_prompts(line), *hosts_in_prompts(line)] == []
