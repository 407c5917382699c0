"""Finds the arguments of a logged sudo command that may be private: all that the diagnosis does not need.

A password among the arguments of an unknown program has no label, so it cannot be found; it can only be left out.

Tools of the cluster, and those that manage units, packages, storage and the network, keep their arguments, except for
the query of a URL, values in XML, keys, and values that look generated.  Other programs keep only paths, the names of
options, common subcommands, and the CIB's nodes and resources unless they follow an unknown option or a masked word.
What a shell or su runs with -c is read as a command line.
"""

from collections.abc import Container, Iterator, Sequence
from functools import lru_cache

from ha_report.common.safe_regex import lazy_compile

Span = tuple[int, int]

_ACTIONS = frozenset(
    "start stop restart reload force-reload graceful graceful-stop quit shutdown kill destroy status enable disable"
    " promote demote suspend resume pause monitor validate-all meta-data".split()
)
SUBCOMMANDS = _ACTIONS | frozenset(
    "add apply attach clean cleanup compose container create delete deploy detach disconnect down drain drop exec export"
    " failover flush import install list migrate mount move offline online prune purge reboot remove reset restore rm"
    " rollback run service set show standby switchover system takeover umount undefine unmount up update upgrade volume".split()
)
_MANAGERS = ("docker", "podman", "virsh")  # in a shell's command line, only their actions keep a target
_OPTIONS_FOR_NAMES = ("--node", "--host", "--resource", "--name", "--service")
_WORD = lazy_compile(r"[^ \t\r]+")
_OPTION = lazy_compile(r"-[A-Za-z0-9]?$|--[a-z][a-z-]{0,40}(?:=|$)")
_NAME = lazy_compile(r"[a-z][a-z0-9_.@-]{0,63}")  # of a container, a guest or a service
_PATH = lazy_compile(r"/[\w./@+*-]*")
_BASE64_RUN = lazy_compile(r"[A-Za-z0-9+]{4,}")
_CHARACTER_CLASS_CHANGE = lazy_compile(r"[a-z](?=[A-Z+])|[0-9+](?=[A-Za-z])")
# Subcommands of known programs that take keys or an environment.
_TAKES_KEYS = lazy_compile(
    r"(?:ip(?: -\S+){0,4} (?:xfrm|macsec|sr|l2tp)|systemctl(?: -\S+){0,4} set-environment"
    r"|nmcli(?: \S+)*? [\w.+-]{0,60}(?:pass|psk|key|secret|pin|cak|\.data|peers)[\w.-]{0,60}"
    r"|ethtool(?: \S+)*? sopass|sapcontrol(?: \S+)*? (?:-user|OSExecute|[A-Za-z]{1,20}Credential)) "
)
# A shell up to the command line that it runs.  Newer versions of sudo put that in quotes.
SHELL_CALL = lazy_compile(
    r"(?:\S*/)?(?:(?:ba|da|z|k|t?c)?sh(?: -[a-z-]{1,12}){0,4}?|(?:su|runuser)(?: -l?| --login| -s /\S+| [a-z][\w-]{0,31}){0,4})"
    r" -[a-z]{0,4}c '?"
)
_END_OF_COMMAND = lazy_compile(r"(?:[;|&`]|[$<>]\(|<<|#012|'(?!\S))+ *")  # sudo writes a newline as #012
_PROGRAM_NAME = lazy_compile(r"(?:\./)?[a-z][a-z_.-]{0,40}\d?|HDB")
# Wrappers that just run the command after them.
_WRAPPER = lazy_compile(
    r"(?:\S*/)?(?:timeout [\d.]{1,9}[smhd]?|nice(?: -n -?\d\d?)?|nohup|setsid) (?=[/a-z][\w./-]*(?: |$))"
)
# In the arguments of known programs: the query of a URL, a value in XML, and a value that may have been generated.
_VALUE = lazy_compile(
    r"""://[^\s?]{1,400}\?(?P<query>[^\s"']+)|\bvalue=\\?["'](?P<xml>[^"'\\]+)|=(?P<any>[A-Za-z0-9+/]{8,})(?!\S)"""
)
# The base names of programs whose arguments are kept.  A final "*" stands for any ending, as in the shell.
PROGRAMS_WITH_SAFE_ARGUMENTS = tuple(
    (
        "crm crm_* crmadmin cibadmin pcs attrd_updater stonith_admin corosync* pacemaker* sbd booth geostore hb_* dlm_tool"
        " systemctl service rc-service invoke-rc.d update-rc.d chkconfig kill pkill killall reboot shutdown poweroff halt"
        " apt apt-get aptitude dpkg dnf yum rpm zypper"
        " drbdadm drbdsetup mount umount lvchange vgchange lvremove vgremove multipath"
        " zpool zfs mdadm multipathd lvcreate lvextend lvreduce lvresize lvrename vgexport vgimport vgrename pvremove"
        " exportfs fsfreeze wipefs swapon swapoff nmcli networkctl wicked ifconfig route ethtool tc brctl sapcontrol"
        " ip ifup ifdown iptables ip6tables nft firewall-cmd ufw sysctl modprobe rmmod setenforce"
    ).split()
)
# File utilities, whose arguments are modes, owners and paths, and are kept too.
FILE_UTILITIES = tuple("chmod chown chgrp chattr setfacl rm rmdir mv cp install ln truncate touch".split())
LEFT_OUT = "..."  # replaces private arguments


def looks_generated(word: str) -> bool:
    """Return whether a word or a path mixes capitals, small letters and digits as passwords and base64 do."""
    for piece in _BASE64_RUN.findall(word):
        if piece in (piece.lower(), piece.upper()):
            continue
        changes_in_a_name = len(piece) / 4 if piece.isalpha() else 1  # SAPHanaTopology, IPaddr2
        if len(_CHARACTER_CLASS_CHANGE.findall(piece)) > changes_in_a_name:
            return True
    return False


def without_private_arguments(command: str, names: Container[str] = ()) -> str:
    """Replace the possibly private arguments of a command with "..."; `names` are those of nodes and resources."""
    pieces, copied_to = [], 0
    for first, end in private_arguments(command):
        begin = first + length_of_names(command[copied_to:first], command[first:end], names)
        if begin < end:
            pieces += [command[copied_to:begin], LEFT_OUT]
            copied_to = end
    return "".join((*pieces, command[copied_to:]))


def length_of_names(before: str, arguments: str, names: Container[str]) -> int:
    """Return how many characters at the start of private `arguments` can stay, because those words are among `names`.

    `names` are in lower case, and `before` is the text that precedes the arguments.  A password may equal a name, so
    none stays as the value of an unknown option or after a private word.
    """
    previous = before[:-1].rpartition(" ")[2]
    may_be_value_of_option = previous.startswith("-") or not before.endswith(" ")
    if may_be_value_of_option and previous not in _OPTIONS_FOR_NAMES:
        return 0
    return next((word.start() for word in _WORD.finditer(arguments) if word[0].lower() not in names), len(arguments))


@lru_cache(maxsize=256)  # a monitor runs the same command all day
def private_arguments(command: str) -> tuple[Span, ...]:
    """Return the spans of possibly private arguments; adjacent arguments form one span."""
    shell = SHELL_CALL.match(command, _end_of_wrapper(command))
    if shell is None:
        return _spans_of_program(command)
    spans: list[Span] = []
    for begin, end in _spans_of_script(command, shell.end()):
        if spans and _END_OF_COMMAND.fullmatch(command[spans[-1][1] : begin].lstrip()):
            spans[-1] = spans[-1][0], end  # only a separator lies between the two
        else:
            spans.append((begin, end))
    return tuple(spans)


def _spans_of_script(line: str, first: int) -> Iterator[Span]:
    """Yield the spans of each command from offset `first` on.

    A ";" may be part of a password, so the word after it counts as a program only if it is a known one or a path.
    """
    separators = list(_END_OF_COMMAND.finditer(line, first))
    begins = [first, *(separator.end() for separator in separators)]
    ends = [*(separator.start() for separator in separators), len(line)]
    for begin, end in zip(begins, ends, strict=True):
        command = line[begin:end]
        word = command.partition(" ")[0]
        is_plain_name = _PROGRAM_NAME.fullmatch(word) and (begin == first or _is_safe_program(word))
        if is_plain_name or _is_path(word):
            spans = _spans_of_program(command, keeps_targets=word.rpartition("/")[2] in _MANAGERS)
        else:
            spans = tuple(_private_spans(command, 0, keeps_targets=False))
        yield from ((begin + start, begin + stop) for start, stop in spans)


def _end_of_wrapper(command: str) -> int:
    """Return the offset of the program that a wrapper such as `timeout 5` runs; 0 if there is no wrapper."""
    wrapper = _WRAPPER.match(command)
    return wrapper.end() if wrapper else 0


def _spans_of_program(command: str, *, keeps_targets: bool = True) -> tuple[Span, ...]:
    """Return the private spans of one program's arguments.  A target is the name after an action, as in "stop web"."""
    path_begin = _end_of_wrapper(command)
    path, _, arguments = command[path_begin:].partition(" ")
    program = path.rpartition("/")[2]
    path_end = path_begin + len(path)
    arguments_begin = path_end + 1
    if key_command := _TAKES_KEYS.match(f"{program} {arguments}"):
        program_begin = path_end - len(program)
        return tuple(_private_spans(command, program_begin + key_command.end(), keeps_targets=keeps_targets))
    if _is_safe_program(program):
        values = _VALUE.finditer(command, arguments_begin)
        return tuple(match.span(match.lastindex or 0) for match in values if _is_private_value(match["any"]))
    return tuple(_private_spans(command, arguments_begin, keeps_targets=keeps_targets))


def has_safe_arguments(command: str) -> bool:
    """Return whether a command is one line that runs one of the cluster's or the system's tools, and nothing else."""
    program = command.partition(" ")[0].rpartition("/")[2]
    return _is_safe_program(program) and not any(sign in command for sign in ";|&\n")


def _is_private_value(value: str | None) -> bool:
    """Judge the group "any" of `_VALUE`.  It is None for the query of a URL or a value in XML, which are always private."""
    return value is None or looks_generated(value)


@lru_cache(maxsize=256)
def _is_safe_program(program: str) -> bool:
    if program in FILE_UTILITIES or program in PROGRAMS_WITH_SAFE_ARGUMENTS:
        return True
    return any(program.startswith(name[:-1]) for name in PROGRAMS_WITH_SAFE_ARGUMENTS if name.endswith("*"))


def _private_spans(command: str, first: int, *, keeps_targets: bool) -> Iterator[Span]:
    """Yield the spans from offset `first` on, except subcommands, paths, option names, and actions with their targets."""
    words = list(_WORD.finditer(command, first))
    kept = _kept_lengths([word[0] for word in words], keeps_targets=keeps_targets)
    span: Span | None = None  # it grows until a word is kept, wholly or in part
    for word, kept_length in zip(words, kept, strict=True):
        if kept_length and span:
            yield span
            span = None
        if kept_length < len(word[0]):
            begin = span[0] if span else word.start() + kept_length
            span = begin, word.end()
    if span:
        yield span


def _kept_lengths(words: Sequence[str], *, keeps_targets: bool) -> Iterator[int]:
    """Yield how many of the first characters of each word are not private."""
    is_subcommand = True
    for before, word in zip(("", *words), words, strict=False):
        is_subcommand = is_subcommand and word in SUBCOMMANDS
        if is_subcommand:
            yield len(word)
        elif option := _OPTION.match(word):
            value = word[option.end() :]
            yield len(word) if _is_path(value) else option.end()
        elif (
            word.lower() in _ACTIONS
            or _is_path(word)
            or (keeps_targets and before in _ACTIONS and _NAME.fullmatch(word))
        ):
            yield len(word)
        else:
            yield 0


def _is_path(word: str) -> bool:
    return bool(_PATH.fullmatch(word)) and not looks_generated(word)
