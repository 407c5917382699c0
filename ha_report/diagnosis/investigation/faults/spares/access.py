"""Tests that a service can use the paths that a spare has: permissions, mounts, free space and the unit's sandbox."""

import posixpath

from ha_report.diagnosis.advice import repairs, system
from ha_report.diagnosis.investigation.faults.inquiry import Fault
from ha_report.diagnosis.investigation.faults.paths import full_disk_fault
from ha_report.diagnosis.investigation.faults.permissions import group_membership_fault
from ha_report.diagnosis.investigation.faults.spares.comparison import SpareComparison
from ha_report.files.needed_paths import with_parents
from ha_report.incident.model.core import OcfRc
from ha_report.incident.model.node_system import Need
from ha_report.incident.nodes.access_results import DIRECTORY, NOT_EMPTY, Ownership
from ha_report.incident.nodes.node_lookups import mount_of
from ha_report.incident.nodes.node_paths import has_fixed_content, is_below, is_log_path, is_volatile
from ha_report.incident.nodes.node_system import system_of
from ha_report.incident.nodes.unit_setup import Unit, unit_name, unit_on
from ha_report.knowledge.confidence import POSSIBLE
from ha_report.translation import Phrase

_FORBIDDING_OPTIONS = {"w": "ro", "x": "noexec"}
_SHARED_DIRECTORIES = "/etc /opt /run /run/lock /srv /tmp /var /var/cache /var/lib /var/log /var/spool /var/tmp".split()


def unusable_path_fault(service: SpareComparison, need: Need) -> Fault | None:
    """Report why the service cannot use a path that exists."""
    path, wanted = need.word(0), _wanted_access(service, need)
    fault = (
        _denied_access_fault(service, need, path, wanted)
        or _stale_or_empty_file_fault(service, need)
        or _world_readable_key_fault(service, need)
    )
    return fault or (unwritable_storage_fault(service, need) if "w" in wanted else None)


def denied_creation_fault(service: SpareComparison, need: Need) -> Fault | None:
    """Report why the service cannot create a file in a directory that exists."""
    path = need.word(0)
    if need.kind != "writes" and has_fixed_content(path):
        return None
    return _denied_access_fault(service, need, posixpath.dirname(path), "wx") or unwritable_storage_fault(service, need)


def _wanted_access(service: SpareComparison, need: Need) -> str:
    """Return the permissions that a need requires.

    A path that is merely named needs write access if it is for output.
    """
    path, account = need.word(0), service.accounts[0]
    is_directory = DIRECTORY in service.spare.access(path)
    if need.kind in ("program", "command"):
        return "x"
    if need.kind == "writes":
        return "w"
    is_output = not has_fixed_content(path) or (is_directory and account != "root" and not is_below(path, "/etc"))
    may_write = "w" in service.active.access(path, account) or service.active.access(path) == "-"
    is_written = need.kind in ("names", "mentions", "cwd", "required") and is_output and may_write
    return ("x" if is_directory else "r") + "w" * is_written


def _denied_access_fault(service: SpareComparison, need: Need, path: str, wanted: str) -> Fault | None:
    """Return a fault for the first component of a path that the account can access on the active node, but not on the spare."""
    active_account, account = service.accounts
    if _is_opened_by_root(service, need):
        active_account = account = "root"
    for part in with_parents(path):
        on_active, on_spare = service.active.access(part, active_account), service.spare.access(part, account)
        if service.active.access(part) == "-" and not service.starts_as_root:
            on_active = "rwx"
        lacking = [
            letter for letter in (wanted if part == path else "x") if letter in on_active and letter not in on_spare
        ]
        if on_spare and lacking and all(part != made.thing for made in service.on_spare("made")):
            return _mount_option_fault(service, part, lacking[0]) or _access_fault(service, part, account, lacking[0])
    return None


def _is_opened_by_root(service: SpareComparison, need: Need) -> bool:
    path = need.word(0)
    if need.kind == "required":  # systemd reads the environment
        return DIRECTORY not in service.spare.access(path)
    active_ownership = service.active.ownership(path)
    if (
        service.starts_as_root
        and active_ownership
        and active_ownership.owner == "root"
        and service.spare.access(path) == "-"
    ):
        return True  # root creates it, as an agent does a PID file
    return service.keeps_root and (is_log_path(path) or is_below(path, "/etc")) and not service.on_spare("account")


def _access_fault(service: SpareComparison, path: str, account: str, letter: str) -> Fault | None:
    on_spare = service.spare.ownership(path)
    if on_spare is None:
        return None
    words = {"path": path, "account": account, "rights": on_spare.rights, **service.nodes}
    if letter == "w":
        sentence = Phrase("On {node}, {account} may not write to {path} ({rights}).", **words)
    elif letter == "x" and DIRECTORY not in service.spare.access(path):
        sentence = Phrase("On {node}, {account} may not execute {path} ({rights}).", **words)
    else:
        sentence = Phrase("On {node}, {account} may not read {path} ({rights}).", **words)
    may_be_root = (
        service.starts_as_root and account != "root" and not service.on_spare("account") and is_below(path, "/etc")
    )
    if may_be_root:
        sentence = Phrase.joined((sentence, Phrase("That matters unless root reads it for the service.")))
    sources = [service.spare.source(path, account), on_spare.source]
    fix = _grant_steps(service, path, account, on_spare)
    fault = service.fault("no-access", path, sentence, sources, *fix, is_certain=not may_be_root)
    if group_fault := group_membership_fault(service.inquiry, account, on_spare.group, path):
        return fault._replace(title=group_fault.title, fix=group_fault.fix)
    return fault._replace(title=Phrase("the permissions of {path} deny {account} access", **words))


def _grant_steps(service: SpareComparison, path: str, account: str, on_spare: Ownership) -> tuple[str, ...]:
    """Return the steps that give an account the same access as on the active node."""
    on_active, words = service.active.ownership(path), {"account": account, **service.nodes}
    fix: tuple[str, ...] = (Phrase("Give {account} access to it.", **words),)
    if on_active and on_active.owner != "root" and path in _SHARED_DIRECTORIES:
        fix = (Phrase("Other services use {path}, too, so give this one a directory of its own.", path=path),)
    elif on_active and on_active.rights != on_spare.rights:
        fix = (Phrase("On {peer} it is {rights}. Correct it:", rights=on_active.rights, **service.nodes),)
        if (on_active.owner, on_active.group) != (on_spare.owner, on_spare.group):
            fix += (repairs.SET_OWNER.fill(owner=on_active.owner, group=on_active.group, path=path),)
        if on_active.mode != on_spare.mode and not (
            on_spare.owner != on_active.owner == account and on_spare.mode[-3:-2] == on_active.mode[-3:-2]
        ):
            fix += (repairs.SET_MODE.fill(mode=on_active.mode, path=path),)
    elif on_active:
        fix = (
            Phrase(
                "Owner and mode are as on {peer}, so compare the ACL (getfacl) and the attributes (lsattr).", **words
            ),
        )
    return fix


def _mount_option_fault(service: SpareComparison, path: str, letter: str) -> Fault | None:
    mount = mount_of(service.incident, service.inquiry.node, service.spare.real_path(path))
    option = _FORBIDDING_OPTIONS.get(letter)
    if mount is None or option not in mount.options or (letter == "x" and DIRECTORY in service.spare.access(path)):
        return None
    words = {"mount": mount.directory, "option": option, **service.nodes}
    sentence = Phrase("{mount} is mounted with the option {option} on {node}, but not on {peer}.", **words)
    step = Phrase("Find out why, then mount it as on {peer}.", **words)
    return service.fault("other-mount", mount.directory, sentence, [mount.source], step)


def missing_mount_fault(service: SpareComparison, path: str) -> Fault | None:
    """Return a fault if the spare lacks a mount that a path needs. Different partitioning alone is no fault."""
    on_spare, on_active = (mount_of(service.incident, node, path) for node in service.nodes.values())
    if (
        on_spare is None
        or on_active is None
        or len(on_active.directory) <= len(on_spare.directory)
        or service.active.is_provided(path)
    ):
        return None
    is_in_fstab = any(
        row.directory == on_active.directory for row in system_of(service.incident, service.inquiry.node).fstab
    )
    is_remote = any(need.word(0) == path for need in service.on_active("remote"))
    if not (
        is_in_fstab
        or is_remote
        or (service.spare.first_missing(path) and on_active.directory.count("/") > 1 and not is_log_path(path))
    ):
        return None
    words = {"mount": on_active.directory, **service.nodes}
    sentence = Phrase("{mount} is mounted on {peer}, but not on {node}.", **words)
    step = Phrase("Mount it on {node}, and check /etc/fstab.", **words)
    fault = service.fault("other-mount", on_active.directory, sentence, [on_active.source], step)
    if service.spare.first_missing(path):
        return fault._replace(title=Phrase("{path} is missing, because {mount} is not mounted", path=path, **words))
    return fault


def unwritable_storage_fault(service: SpareComparison, need: Need) -> Fault | None:
    """Report a full file system, or a sandbox that only the spare's unit has."""
    path = service.spare.real_path(need.word(0))
    if fault := full_disk_fault(service.inquiry, path, POSSIBLE):
        return fault._replace(rc=OcfRc.UNKNOWN_ERROR)
    name = unit_name(service.inquiry.trouble.agent) or ""
    on_spare, on_active = (unit_on(service.incident, node, name) for node in service.nodes.values())
    setting = _read_only_setting(on_spare, path)
    if setting is None or _read_only_setting(on_active, path) or (shown := on_spare.get_property(setting)) is None:
        return None
    words = {"setting": f"{setting}={shown.value}", "path": path, "unit": name, **service.nodes}
    sentence = Phrase("On {node}, {setting} keeps {unit} from writing to {path}.", **words)
    fix = Phrase("Add the directory to ReadWritePaths=. This shows the unit:"), system.UNIT_FILE.fill(unit=name)
    return service.fault("no-access", name, sentence, [shown.source], *fix)


def _read_only_setting(unit: Unit, path: str) -> str | None:
    """Return the setting of a unit's sandbox that forbids writing to a path; see systemd.exec(5)."""

    def covers(setting: str) -> bool:
        return is_below(path, *(word.lstrip("-+").replace("/var/run/", "/run/") for word in unit.words(setting)))

    if covers("ReadWritePaths") or is_below(path, *unit.managed_directories):
        return None
    if unit.words("ProtectSystem") == ["strict"]:
        return "ProtectSystem"
    return next(filter(covers, ("ReadOnlyPaths", "InaccessiblePaths")), None)


def _stale_or_empty_file_fault(service: SpareComparison, need: Need) -> Fault | None:
    """Report a lock file of an earlier run, or an input that a failed copy left empty."""
    path = need.word(0)
    words, sources = {"path": path, **service.nodes}, [service.spare.source(path)]
    on_spare = service.spare.access(path)
    # A lock file that the process holds open is a kernel lock, which is released when the process exits.
    if (
        path.endswith((".lock", ".lck"))
        and need.kind in ("names", "mentions")
        and on_spare
        and not service.on_spare("process")
    ):
        sentence = Phrase(
            "{node} has the lock file {path}. That matters unless the service detects stale locks.", **words
        )
        return service.fault(
            "locked", path, sentence, sources, Phrase("Remove it if nothing uses it."), is_certain=False
        )
    is_emptied = (
        "r" in on_spare
        and DIRECTORY not in on_spare
        and NOT_EMPTY not in on_spare
        and NOT_EMPTY in service.active.access(path)
    )
    is_essential = need.kind in ("program", "code") or path.endswith((".key", ".pem", ".crt"))
    if is_emptied and (is_essential or any(row.word(0) == path for row in service.on_active("digest"))):
        sentence = Phrase("{path} is empty on {node}, but not on {peer}.", **words)
        return service.fault("other-content", path, sentence, sources, Phrase("Restore it."), is_certain=is_essential)
    return None


def _world_readable_key_fault(service: SpareComparison, need: Need) -> Fault | None:
    """Report a private key that everybody may read, which servers such as PostgreSQL and sshd refuse."""
    path = need.word(0)
    on_spare, on_active = service.spare.ownership(path), service.active.ownership(path)
    if (
        not (on_spare and on_active and path.endswith(("key", "key.pem")))
        or is_volatile(path)
        or on_spare.mode.endswith("0")
        or not on_active.mode.endswith("0")
    ):
        return None
    sentence = Phrase(
        "Everybody may read {path} on {node}. That matters if the service refuses such a key.",
        path=path,
        **service.nodes,
    )
    fix = (
        Phrase("On {peer} it is {rights}. Correct it:", rights=on_active.rights, **service.nodes),
        repairs.SET_MODE.fill(mode=on_active.mode, path=path),
    )
    return service.fault("no-access", path, sentence, [on_spare.source], *fix, is_certain=False)
