"""Finds unit settings that cause errors on a healthy machine: the unit's sandbox, account and limits.

Sources: systemd.exec(5), systemd.resource-control(5), src/core/namespace.c of systemd; getrlimit(2), capabilities(7).
"""

import posixpath
import re
from collections.abc import Iterator, Mapping

from ha_report.cluster.model.node_system import UnitSetting
from ha_report.cluster.nodes.node_lookups import first_missing_ancestor, mount_of
from ha_report.cluster.nodes.node_paths import is_below, path_ancestors, status_of
from ha_report.cluster.nodes.unit_setup import paths_in
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import units
from ha_report.diagnosis.probes.inquiry import Fault
from ha_report.diagnosis.probes.units.unit_inquiry import UnitInquiry, is_restrictive
from ha_report.diagnosis.symptom_match import error_class_regex
from ha_report.knowledge.confidence import CERTAIN, LIKELY, Confidence
from ha_report.logs.lines.named_things import Error, Message
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Step

_SYSTEM_DIRECTORIES, _HOMES, _KERNEL_DIRECTORIES = (
    ("/usr", "/boot", "/efi"),
    ("/home", "/root", "/run/user"),
    ("/dev", "/proc", "/sys"),
)
_YES = ("yes", "true", "on", "1")
# By setting and value, the directories that it covers; None: the paths in its value.
_READ_ONLY_SETTINGS: Mapping[str, Mapping[str, tuple[str, ...]] | None] = {
    "ProtectSystem": {"yes": _SYSTEM_DIRECTORIES, "full": (*_SYSTEM_DIRECTORIES, "/etc"), "strict": ("/",)},
    "DynamicUser": {"yes": ("/",)},
    "ProtectHome": {"read-only": _HOMES, "tmpfs": _HOMES, "yes": _HOMES},
    "ProtectKernelTunables": {"yes": ("/proc/sys", "/sys")},
    "ProtectControlGroups": {"yes": ("/sys/fs/cgroup",)},
    **dict.fromkeys(("ReadOnlyPaths", "ReadOnlyDirectories", "BindReadOnlyPaths", "TemporaryFileSystem")),
}
_HIDING_SETTINGS: Mapping[str, Mapping[str, tuple[str, ...]] | None] = {
    "ProtectHome": {"yes": _HOMES, "tmpfs": _HOMES},
    "PrivateTmp": {"yes": ("/tmp", "/var/tmp")},  # noqa: S108 - not opened
    "PrivateDevices": {"yes": ("/dev",)},
    "DevicePolicy": {"closed": ("/dev",), "strict": ("/dev",)},
    "ProcSubset": {"pid": ("/proc",)},
    **dict.fromkeys(("InaccessiblePaths", "InaccessibleDirectories", "TemporaryFileSystem")),
}
_ALWAYS_VISIBLE_DEVICES = (
    "/dev/null",
    "/dev/zero",
    "/dev/full",
    "/dev/random",
    "/dev/urandom",
    "/dev/tty",
    "/dev/shm",  # noqa: S108 - not opened
    "/dev/log",
)
_WRITABLE_SETTINGS = ("ReadWritePaths", "ReadWriteDirectories", "BindPaths")
_ACCOUNT_SETTINGS = ("User", "DynamicUser", "Group", "SupplementaryGroups", "PrivateUsers")
_PRIVILEGE_SETTINGS = (
    "CapabilityBoundingSet SystemCallFilter NoNewPrivileges MemoryDenyWriteExecute RestrictNamespaces RestrictRealtime"
    " RestrictSUIDSGID IPAddressDeny SocketBindDeny NoExecPaths ProtectClock ProtectHostname ProtectKernelModules"
    " ProtectKernelLogs LockPersonality ProtectProc"
)
_PATH_SETTINGS = " ".join(dict.fromkeys((*_HIDING_SETTINGS, *_READ_ONLY_SETTINGS, "RootDirectory")))
# An error, the settings that cause it, and whether hardly anything else does.
_CAUSES = (
    (r"too many open files(?! in system)|EMFILE|file descriptor limit", "LimitNOFILE", False),
    (r"file too large|file size limit|EFBIG|status=25/XFSZ", "LimitFSIZE", True),
    (r"cpu time limit|status=24/XCPU", "LimitCPU", True),
    (r"status=31/SYS|bad system call", "SystemCallFilter SystemCallArchitectures", True),
    (r"address family not supported|EAFNOSUPPORT", "RestrictAddressFamilies", True),
    (r"fork\b|new (?:native )?thread|pthread_create|create (?:\w+ )?thread|temporarily unavailable", "TasksMax LimitNPROC", False),
    (r"\bmlock|lock (?:\w+ )?memory", "LimitMEMLOCK", False),
    (r"allocate|out of memory|MemoryError|bad_alloc|failed to map|ENOMEM|reserve enough", "LimitAS LimitDATA", False),
    (
        f"connection refused|assign requested address|address not available|service not known|{error_class_regex(Error.NO_ANSWER)}|{error_class_regex(Error.UNRESOLVED)}|timed out",
        "PrivateNetwork NetworkNamespacePath IPAddressDeny RestrictNetworkInterfaces RestrictAddressFamilies",
        False,
    ),
    (r"not permitted|EPERM", f"{_PRIVILEGE_SETTINGS} {' '.join(_ACCOUNT_SETTINGS)}", False),
    (r"status=9/KILL", "LimitCPU", False),
)  # fmt: skip
_CAUSES_WITHOUT_PATH = (
    (r"read-?only|unable to open database", " ".join(_READ_ONLY_SETTINGS)),
    (error_class_regex(Error.DENIED), f"{' '.join(_ACCOUNT_SETTINGS)} {_PRIVILEGE_SETTINGS} {_PATH_SETTINGS}"),
    (error_class_regex(Error.MISSING), f"WorkingDirectory {_PATH_SETTINGS}"),
)


def sandbox_faults(service: UnitInquiry) -> Iterator[Fault | None]:
    """Report the settings that cause the errors which the service reported."""
    for message in service.messages:
        for path in _accessed_paths(message):
            if Error.READ_ONLY in message.errors:
                yield _read_only_fault(service, path)
            elif message.errors & {Error.DENIED, Error.MISSING}:
                status = status_of(service.inquiry.data, service.node, path)
                is_sure = Error.DENIED in message.errors or (status is not None and status.exists)
                yield hidden_path_fault(service, path, CERTAIN if is_sure else LIKELY)
        if Error.DENIED in message.errors:
            yield _different_account_fault(service, message)
    yield from _restriction_faults(service)


def _restriction_faults(service: UnitInquiry) -> Iterator[Fault | None]:
    """Report the restrictions that are known to cause an error with these words."""
    exit_messages = (line.words for line in service.systemd_lines if "process exited" in line.words)
    for words in (*(message.words for message in service.messages), *exit_messages):
        yield from (
            _restriction_fault(service, words, names, is_sure=is_sure)
            for error, names, is_sure in _CAUSES
            if re.search(f"(?i){error}", words)
        )
    for message in service.messages:
        if message.paths:
            continue
        for error, names in _CAUSES_WITHOUT_PATH:
            if re.search(f"(?i){error}", message.words):
                yield _restriction_fault(service, message.words, names, is_sure=False)


def _accessed_paths(message: Message) -> list[str]:
    """Return the paths of a message, without that of the program with which it may begin."""
    paths = message.paths
    if paths[1:] and message.words.startswith(f"{paths[0]}:"):
        return paths[1:]
    return paths


def _covering_setting(
    service: UnitInquiry, path: str, table: Mapping[str, Mapping[str, tuple[str, ...]] | None], *exempting_names: str
) -> UnitSetting | None:
    """Return the most specific setting that covers a path, unless a setting in `exempting_names` exempts it."""
    candidates: list[tuple[int, UnitSetting]] = []
    for name, by_value in table.items():
        settings = service.unit.all(name)
        if by_value:
            settings = settings[-1:]
        for setting in settings:
            value = "yes" if setting.value.lower() in _YES else setting.value
            folders = by_value.get(value, ()) if by_value else paths_in(setting, also_optional=True)
            is_exempt = folders == ("/",) and is_below(path, *_KERNEL_DIRECTORIES)
            candidates += [(len(folder), setting) for folder in folders if is_below(path, folder) and not is_exempt]
    exempt_folders = [*paths_in(setting, also_optional=True) for setting in service.unit.all(*exempting_names)]
    depth, deepest = max(candidates, key=lambda pair: pair[0], default=(0, None))
    if any(is_below(path, folder) and len(folder) > depth for folder in exempt_folders):
        return None
    return deepest


def _read_only_fault(service: UnitInquiry, path: str) -> Fault | None:
    """Report the setting that makes a path read-only, unless its file system is."""
    inquiry = service.inquiry
    path = re.sub(r"^/var/run/", "/run/", path)
    mount = mount_of(inquiry.data, service.node, path)
    if (mount and "ro" in mount.options) or is_below(path, *service.unit.managed_directories):
        return None
    folder = _folder_of(service, path)
    words = {"path": folder, "node": service.node}
    writable_note = Phrase("The file system itself is mounted read-write on {node}.", **words)
    parts = [inquiry.fact(writable_note, mount.source)] if mount else []
    if (setting := _covering_setting(service, path, _READ_ONLY_SETTINGS, *_WRITABLE_SETTINGS)) is None:
        if service.unit.properties:
            return None
        return _unknown_sandbox_fault(service, folder, parts)
    title = Phrase("{path} is read-only for it because of {setting}", setting=setting.text, **words)
    is_exact = is_below(posixpath.dirname(path), *paths_in(setting, also_optional=True)) and folder in paths_in(
        setting, also_optional=True
    )
    is_hidden = setting.name == "TemporaryFileSystem" or _covering_setting(service, path, _HIDING_SETTINGS) is setting
    fix = service.undo_steps(setting) if is_exact or is_hidden else service.override_steps(_writable_setting(folder))
    return service.fault(CERTAIN, title, setting, fix, [*service.origin(setting, "ReadWritePaths"), *parts])


def _folder_of(service: UnitInquiry, path: str) -> str:
    """Return the existing directory in which the service has to write to create or replace a path."""
    status = status_of(service.inquiry.data, service.node, path)
    missing = first_missing_ancestor(service.inquiry.data, service.node, path)
    if status and status.kind == "directory":
        return path
    return posixpath.dirname(missing.path if missing else path)


def _unknown_sandbox_fault(service: UnitInquiry, folder: str, facts: list[Part]) -> Fault:
    """Return a fault when the unit's settings are unknown.

    If the mount is read-write, only the sandbox remains as a cause.
    """
    if facts:
        title = Phrase("its unit's sandbox (ProtectSystem= or the like) makes {path} read-only", path=folder)
        return service.fault(LIKELY, title, None, service.override_steps(_writable_setting(folder)), facts)
    instruction = Phrase(
        "On {node}, check the unit's sandbox. If it covers {path}, add that to ReadWritePaths=:",
        node=service.node,
        path=folder,
    )
    fix = (
        Step.by_hand(
            instruction,
            units.PROPERTIES.fill(
                names="ProtectSystem,ProtectHome,ReadOnlyPaths,ReadWritePaths", unit=service.unit.name
            ),
        ),
    )
    doubt = Phrase(
        "A unit's sandbox (ProtectSystem=, ReadOnlyPaths=) causes this error on a sound disk. The files have neither"
        " the unit's settings nor the mounts."
    )
    return service.fault(LIKELY, "", None, fix, [Part(Aspect.OPEN, doubt)])


def hidden_path_fault(service: UnitInquiry, path: str, confidence: Confidence) -> Fault | None:
    """Report the setting that hides a path from the unit, unless the node lacks that path, too."""
    setting = _covering_setting(service, path, _HIDING_SETTINGS, "BindPaths", "BindReadOnlyPaths")
    if setting is None or is_below(path, *_ALWAYS_VISIBLE_DEVICES):
        return None
    missing = first_missing_ancestor(service.inquiry.data, service.node, path)
    if missing and (missing.path != path or setting.name.startswith("Private") or len(path_ancestors(path)) == 1):
        return None
    title = Phrase("{setting} hides {path} from it", setting=setting.text, path=path)
    return service.fault(confidence, title, setting, service.undo_steps(setting))


def _different_account_fault(service: UnitInquiry, message: Message) -> Fault | None:
    """Report that the unit runs under another account than on the other node, if it was denied a path."""
    setting = service.untried_setting(*_ACCOUNT_SETTINGS) if message.paths else None
    if setting is None or not service.differs_on_peer(setting.name):
        return None
    title = Phrase(
        "it may not use {path}, as it runs with {setting}", path=_accessed_paths(message)[0], setting=setting.text
    )
    return service.fault(CERTAIN, title, setting, service.undo_steps(setting))


def _restriction_fault(service: UnitInquiry, words: str, names: str, *, is_sure: bool) -> Fault | None:
    """Return a fault for the setting among `names` that causes an error.

    Unless `is_sure`, it must be new or differ from the peer.
    """
    settings = [setting for name in names.split() if (setting := service.unit.get(name)) and is_restrictive(setting)]
    setting = service.untried_setting(*(setting.name for setting in settings))
    if setting is None and is_sure and settings:
        setting = settings[0]
    if setting is None:
        return None
    title = Phrase("its unit restricts it with {setting}", setting=setting.text)
    why = service.inquiry.fact(
        Phrase("{name}= can cause this error: {words}.", name=setting.name, words=words.rstrip("."))
    )
    return service.fault(CERTAIN if is_sure else LIKELY, title, setting, service.undo_steps(setting), [why])


def _writable_setting(folder: str) -> str:
    """Return the setting that makes a directory writable.  systemd splits its value at spaces outside quotes."""
    return f'ReadWritePaths="{folder}"' if " " in folder else f"ReadWritePaths={folder}"
