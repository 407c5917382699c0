"""Says why the program did not start on a node, and what to do about it.

Sources: the messages of OpenSSH, sudo, sudo-rs and PAM; "Legacy Options" of OpenSSH.
"""

import os
import re
import shlex

from collectors.node.ssh import Access
from collectors.node.ssh_password import NOT_TRIED
from collectors.node.sudo_password import REFUSED
from ha_report.common.safe_regex import lazy_compile

LOST_NODE_MESSAGE = "it does not answer, and the cluster has lost or fenced it; try again when it is back"
_NO_ANSWER, _NO_SSHD = "it does not answer", "sshd is not listening (connection refused)"
_BOOTING, _CLOSED = "it is still booting", "it closed the connection at the login"
# In the words of ssh: a banner may say that idle sessions are timed out.
_SILENCE = r"(?:Connection|Operation|port \d+) timed out(?: during banner exchange)?\r?(?:\n|$)|Timeout, server \S+ not responding"

# Errors, each with its explanation and remedy; the first match wins.  {ssh} includes the user's options.
KNOWN_ERRORS = (
    (r"REMOTE HOST IDENTIFICATION HAS CHANGED", "its host key has changed",
     "make sure that it is the same machine, then: {keygen}"),
    (r"Host key verification failed", "its host key is unknown", "connect once by hand and compare the key: {ssh}"),
    (r"ssh_dispatch_run_fatal: .*error in libcrypto", "this machine rejects its signature, probably because its sshd has only SHA-1",
     "collect from a node of that age, or allow SHA-1 here; on RHEL 9: update-crypto-policies --set DEFAULT:SHA1"),
    (r"Bad server host key: Invalid key length", "its host key is too short for this ssh",
     "give it a longer key, or add -X '-o RequiredRSASize=1024'"),
    (r"ssh_askpass: exec\(", "ssh could not run the askpass script that gives it the password",
     "set TMPDIR to a directory that is not mounted noexec"),
    (r"Too many authentication failures", "ssh offered more keys than its sshd allows",
     "name the right one: -X '-o IdentitiesOnly=yes -i KEY'"),
    (r"UNPROTECTED PRIVATE KEY FILE(?s:.*)Permission denied \(", "ssh ignores your key, because others may read its file",
     "restrict it with chmod 600; this names the file: {ssh}"),
    (r"System is booting", _BOOTING, "try again in a minute"),
    (r"Your account has expired|account validation failure", "the account has expired or is locked",
     "have it renewed, or name another user with -u"),
    (r"Password change required|[Pp]assword (?:is|has) expired", "the account's password has expired",
     "log in once by hand and change it: {ssh}"),
    (r"This account is currently not available", "the account has no login shell", "name another user with -u"),
    (r"Please login as the user", "it does not let root log in", "log in as another user with -u USER --sudo"),
    (r"must have a tty to run sudo", "sudo only runs on a terminal there (requiretty)",
     "add `Defaults:{user} !requiretty` with visudo, or {root}"),
    (r"not in the sudoers|not allowed to (?:execute|run sudo)|may not run sudo|I'm afraid I can't do that", "sudo does not let the user run /bin/sh as root",
     "add `{user} ALL=(root) /bin/sh` with visudo, or {root}"),
    (r"(?:a terminal|a password|interactive authentication) is required", "sudo requires a password", "add --ask-sudo-password, or {root}"),
    (r"(?:/bin/sh|\bid): Permission denied", "the shell may run no programs there",
     "if sudoers has noexec, add `Defaults:{user} !noexec` with visudo, or {root}"),
    (r"ha-report-has-no-stderr\n", "its login script sends standard error to standard output, which hides the prompt of sudo",
     "keep `exec 2>&1` to interactive shells there, or {root}"),
    (r"Cannot execute command-line and remote command", "your ssh configuration has a RemoteCommand for it",
     "add -X '-o RemoteCommand=none'"),
    (r"sudo: (?:[Cc]ommand )?not found", "sudo is not installed", "{root}, and leave out {sudo}"),
    (r"tar is not installed", "tar is not installed", "install it there"),
    (r"no room for a temporary directory", "it has no disk space left", "free some space there"),
    (r"Could not resolve hostname", "cannot resolve the host name", "add it to /etc/hosts or ~/.ssh/config"),
    (r"Connection refused", _NO_SSHD, "unless it is booting, start sshd there, or name its port in ~/.ssh/config"),
    (r"No route to host|Network is unreachable", _NO_ANSWER, "is it up? try: {ssh}"),
    (_SILENCE, _NO_ANSWER, "if it is only slow, raise --ssh-timeout; is it up? try: {ssh}"),
    (r"Bad configuration option|unknown option|Bad owner or permissions", "ssh does not accept its options", "see -X and -F"),
    (r"Connection (?:closed|reset)|closed by remote host|Broken pipe|lost connection|kex_exchange_identification", _CLOSED,
     "unless it is rebooting, the log of its sshd says why; try: {ssh}"),
)  # fmt: skip
# How a node answers that is off, booting, frozen or cut off.
_SIGNS_OF_ABSENCE = lazy_compile(
    rf"Connection (?:refused|closed|reset)|No route to host|Network is unreachable|{_SILENCE}|System is booting"
)
_DENIAL = lazy_compile(r"(?:(?P<user>\S+)@\S+: )?Permission denied \((?P<methods>[\w,@.-]*)\)")
_NO_COMMON_ALGORITHM = lazy_compile(
    r"no matching (?P<kind>host key type|key exchange method|MAC|cipher) found\. Their offer: (?P<offer>[\w@.,+=-]+)"
)
# The older name of PubkeyAcceptedAlgorithms works in all versions.
_ALGORITHM_OPTIONS = {
    "host key type": ("HostKeyAlgorithms", "PubkeyAcceptedKeyTypes"),
    "key exchange method": ("KexAlgorithms",),
    "MAC": ("MACs",),
    "cipher": ("Ciphers",),
}
_SHA1_ALGORITHMS = (  # the better ones first
    "ssh-rsa", "ssh-dss", "diffie-hellman-group14-sha1", "diffie-hellman-group-exchange-sha1", "diffie-hellman-group1-sha1",
)  # fmt: skip
_MORE_REASONS = "UNPROTECTED PRIVATE KEY FILE|ssh_askpass: exec"  # which a denial only follows from


def no_answer_message(access: Access, node: str | None) -> str:
    """Return the message for a node, or this machine, on which the program did not start in time."""
    if node in access.lost_nodes:
        return LOST_NODE_MESSAGE
    message = f"it did not answer within {access.idle_timeout_s} s; if it is only slow, raise --ssh-timeout"
    if node:
        return f"{message}; is it up? try: {_login_command(access, node)}"
    return message


def may_be_down(problem: str | None) -> bool:
    """Return whether one of these messages leaves open that the node is down."""
    return (problem or "").startswith((_NO_ANSWER, "it did not answer", _NO_SSHD, _BOOTING, _CLOSED))


def explain_failure(errors: str, status: int, node: str, access: Access | None = None, output: str = "") -> str:
    """Explain why a session failed and what to do; `access` is None for a local session.

    `output` is what the node printed in place of the program's greeting.
    """
    if errors.startswith((REFUSED, NOT_TRIED)):
        return errors
    login = access or Access()
    if node in login.lost_nodes and _SIGNS_OF_ABSENCE.search(errors):
        return LOST_NODE_MESSAGE
    if mismatch := _NO_COMMON_ALGORITHM.search(errors):
        return _algorithm_message(mismatch["kind"], mismatch["offer"].split(","))
    if (denial := _DENIAL.search(errors)) and not re.search(_MORE_REASONS, errors):
        return _denial_message(login, node, denial["user"] or login.user, denial["methods"])
    # ssh prints this command with the file that it used.
    keygen = re.search(r"ssh-keygen -f .* -R .*", errors)
    words = {
        "ssh": _login_command(login, node),
        "keygen": keygen[0].strip() if keygen else f"ssh-keygen -R {node}",
        "root": "log in as root with -u root" if access else "run ha-report as root",
        "user": login.user or "USER",
        "sudo": "--ask-sudo-password" if login.sudo_password else "--sudo",
    }
    for pattern, what, remedy in KNOWN_ERRORS:
        if re.search(pattern, f"{output}\n{errors}"):
            return f"{what}; {remedy.format(**words)}"
    lines = [line.strip() for line in errors.splitlines() if line.strip() and "Permanently added" not in line]
    last = lines[-1] if lines else f"the session ended with exit status {status}"
    return f"{last}; before that, it printed: {output}" if output else last


def _algorithm_message(kind: str, offer: list[str]) -> str:
    sha1 = next((name for name in _SHA1_ALGORITHMS if name in offer), None)
    settings = [f"{option}=+{sha1 or offer[0]}" for option in _ALGORITHM_OPTIONS[kind]]
    if sha1 and kind == "key exchange method":  # the keys of so old a server would fail next
        settings += [f"{option}=+ssh-rsa" for option in _ALGORITHM_OPTIONS["host key type"]]
    what = f"its sshd offers no {kind} that this ssh accepts"
    if sha1:
        what = f"its sshd has only SHA-1 ({sha1}), which this ssh rejects"
    return f"{what}; to allow it, add -X {shlex.quote(' '.join(f'-o {setting}' for setting in settings))}"


def _denial_message(access: Access, node: str, user: str | None, methods: str) -> str:
    """Explain "Permission denied".  sshd does not reveal whether it bars an account, so that remains a possibility."""
    is_root = user == "root" if user else os.geteuid() == 0
    takes_passwords = "password" in methods or "keyboard-interactive" in methods
    copy_key = f"ssh-copy-id {_ssh_copy_id_arguments(access, node)}"
    if access.asks_password and not takes_passwords:
        return f"its sshd accepts no passwords, and none of your keys; add your key to the authorized_keys of {user or 'the user'}"
    if access.asks_password and is_root:
        return (
            "the password was refused, or sshd does not let root in with one (PermitRootLogin); "
            "try again, or log in as another user with -u USER --sudo"
        )
    if access.asks_password:
        return "the password was refused; try again, or name another user with -u"
    if _sudo_hides_agent() and "publickey" in methods:
        as_user = "" if access.user else f" -u {shlex.quote(os.environ['SUDO_USER'])} --sudo"
        return (
            "ssh cannot log in without a password, and sudo hides your ssh agent and your keys; to use the agent, run: "
            f"sudo --preserve-env=SSH_AUTH_SOCK ha-report ...{as_user}; "
            f"or set up a key for root with sudo {copy_key}, or add --ask-password; "
            "if sshd bars root (PermitRootLogin no), only -u USER --sudo helps"
        )
    remedy = f"set up a key with {copy_key}, or give the password with --ask-password"
    if not takes_passwords:
        remedy = "add your key to its authorized_keys, as its sshd accepts no passwords"
    if is_root:
        return (
            "ssh cannot log in as root: it has no key there, or sshd bars root (PermitRootLogin no); "
            f"log in as another user with -u USER --sudo; if root may log in, {remedy}"
        )
    return (
        f"ssh cannot log in without a password; {remedy}"
        if takes_passwords
        else f"it accepts none of your keys; {remedy}"
    )


def _sudo_hides_agent() -> bool:
    """Return whether sudo started this process, and did not pass on an agent's socket, as is its default."""
    return os.environ.get("SUDO_USER", "root") != "root" and not os.environ.get("SSH_AUTH_SOCK")


def _login_command(access: Access, node: str) -> str:
    return shlex.join([*shlex.split(access.command), *access.chosen_options, node])


def _ssh_copy_id_arguments(access: Access, node: str) -> str:
    """Return the arguments for ssh-copy-id, which has no -l."""
    options = Access(config=access.config, options=access.options).chosen_options
    destination = f"{access.user}@{node}" if access.user else node
    return shlex.join([*options, destination])
