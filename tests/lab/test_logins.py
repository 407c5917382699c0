"""Getting in through a real sshd and a real sudo, and what is said when that fails."""

import shlex
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

from collectors.node.conversation import Conversation
from collectors.node.item import Item
from collectors.node.program import CollectionScope, assemble_program
from collectors.node.ssh import Access
from collectors.node.ssh_password import SshPassword, askpass_environment
from collectors.node.sudo_password import SudoPassword
from tests.lab.live import SSH_TIMEOUT_S

pytestmark = pytest.mark.cluster

NODES = ("node01", "node02")
TYPED = "it's $a \\ pä55"
SET_UP = f"""set -e
useradd --create-home --shell /bin/sh ann
printf '%s\\n' {shlex.quote(f"ann:{TYPED}")} | chpasswd -c SHA256
install -D -o ann /root/.ssh/authorized_keys ~ann/.ssh/authorized_keys
cp /etc/ssh/sshd_config /etc/ssh/sshd_config.saved
"""
CLEAN_UP = "userdel --force --remove ann; rm -rf /etc/sudoers.d/ann /run/ann; mv /etc/ssh/sshd_config.saved /etc/ssh/sshd_config"
# sudo keeps what the root shell reads in /run/ann.
RULES = "Defaults:ann timestamp_timeout=0, log_input, !compress_io, iolog_dir=/run/ann, logfile=/run/ann/log\n"
ALL = "ann ALL=(ALL) ALL"
LOOK = "id -un; cat /proc/[0-9]*/cmdline /proc/[0-9]*/environ 2>/dev/null; true"


@pytest.fixture
def lab(pair):
    for node in NODES:
        pair("exec", node, "sh", "-c", f"{SET_UP}mkdir /run/ann")
    yield pair
    for node in NODES:
        pair("exec", node, "sh", "-c", CLEAN_UP)


@pytest.fixture
def access(lab):
    return Access(config=f"{lab.folder}/ssh_config", user="ann", timeout_s=SSH_TIMEOUT_S)


def allow(lab, node, rule):
    lab("exec", node, "tee", "/etc/sudoers.d/ann", data=f"{RULES}{rule}\n".encode())


def configure_sshd(lab, setting):
    lab("exec", "node01", "sed", "-i", f"1i {setting}", "/etc/ssh/sshd_config")


def log_in(access, node="node01", command=LOOK):
    """Return what went wrong, and what the command printed."""
    outputs = []

    def receive(member):
        if member.kind == "out":
            outputs.append(member.read(1 << 24).decode(errors="replace"))

    text = assemble_program(CollectionScope(0, 0, 0), {"query": (Item("answer", command),)}, ["phase query"])
    return Conversation(access, node, receive).run(text), "".join(outputs)


def log_in_to_both(access, password):
    access = replace(access, sudo=True, sudo_password=SudoPassword(password))
    with ThreadPoolExecutor() as pool:
        return list(pool.map(lambda node: log_in(access, node), NODES))


def test_the_password_reaches_only_a_sudo_that_asks_for_it(lab, access):
    allow(lab, "node01", ALL)
    allow(lab, "node02", "ann ALL=(ALL) NOPASSWD: ALL")
    verbose = replace(access, options=("-v",))  # it repeats our command, marks and all
    for node, (problem, output) in zip(NODES, log_in_to_both(verbose, TYPED), strict=True):
        assert problem is None
        assert output.startswith("root\n")
        recorded = lab("exec", node, "sh", "-c", "cat /run/ann/log /run/ann/*/*/*/stdin")
        assert "phase query" in recorded
        assert TYPED not in output + recorded


def test_a_wrong_password_is_tried_once_on_one_node(lab, access):
    for node in NODES:
        allow(lab, node, f"Defaults:ann targetpw\n{ALL}")
    problems = sorted(problem for problem, _ in log_in_to_both(access, TYPED))
    assert "it was not tried here" in problems[0]
    assert problems[1].startswith("sudo refused the password; either it is not the one that root has there")
    logs = "".join(lab("exec", node, "cat", "/run/ann/log", check=False) for node in NODES)
    assert logs.count("COMMAND=") == logs.count(": 1 incorrect password attempt") == 1


@pytest.mark.parametrize(
    ("rule", "password", "words"),
    [
        (ALL, None, "sudo requires a password; add --ask-sudo-password"),
        (f"Defaults:ann requiretty\n{ALL}", TYPED, "`Defaults:ann !requiretty`"),
        ("ann ALL=(ALL) /bin/ls", TYPED, "add `ann ALL=(root) /bin/sh`"),
    ],
    ids=["password", "requiretty", "other commands"],
)
def test_a_refusal_by_sudo_names_its_reason(lab, access, rule, password, words):
    allow(lab, "node01", rule)
    assert words in log_in(replace(access, sudo=True, sudo_password=password and SudoPassword(password)))[0]


def test_a_wrong_ssh_password_is_tried_on_one_node_and_a_right_one_on_all(access, tmp_path_factory):
    def problems_with(typed):
        password = SshPassword(askpass_environment(typed, str(tmp_path_factory.mktemp("askpass"))))
        by_password = replace(access, options=("-o PubkeyAuthentication=no",), ssh_password=password)
        with ThreadPoolExecutor() as pool:
            problems = [problem for problem, _ in pool.map(lambda node: log_in(by_password, node, "true"), NODES)]
        return problems, password.is_accepted

    problems, _ = problems_with("mistyped")
    assert sorted(problem[:24] for problem in problems) == ["the password was not tri", "the password was refused"]
    assert problems_with(TYPED) == ([None, None], True)


def test_a_barred_root_is_told_to_use_another_user(lab, access, tmp_path):
    configure_sshd(lab, "PermitRootLogin no")
    root = replace(access, user="root")
    password = SshPassword(askpass_environment("any", str(tmp_path)))
    for problem, _ in (log_in(root), log_in(replace(root, ssh_password=password))):
        assert "PermitRootLogin" in problem
        assert "-u USER --sudo" in problem


def test_an_account_without_a_shell_is_named(lab, access):
    lab("exec", "node01", "usermod", "--shell", "/usr/sbin/nologin", "ann")
    assert log_in(access)[0].startswith("the account has no login shell")


@pytest.mark.parametrize("kex", ["curve25519-sha256", "diffie-hellman-group14-sha1"])
def test_the_options_for_a_server_with_only_sha1_work(lab, access, kex):
    lab("exec", "node01", "sh", "-c", "[ -e /run/rsa ] || ssh-keygen -q -t rsa -b 2048 -N '' -f /run/rsa")
    configure_sshd(lab, f"HostKey /run/rsa\\nHostKeyAlgorithms ssh-rsa\\nKexAlgorithms {kex}")
    problem, _ = log_in(access)
    assert "has only SHA-1" in problem
    options = shlex.split(problem.partition(" add -X ")[2])
    assert log_in(replace(access, options=tuple(options)), command="id -un") == (None, "ann\n")
