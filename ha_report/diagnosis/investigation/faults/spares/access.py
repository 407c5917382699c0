"""Tests that a service can use the paths that a spare has: permissions, mounts, free space and the unit's sandbox."""

import posixpath

from ha_report.diagnosis.advice import repairs, system
from ha_report.diagnosis.investigation.faults.inquiry import Fault
from ha_report.diagnosis.investigation.faults.paths import full_disk
from ha_report.diagnosis.investigation.faults.permissions import lost_group
from ha_report.diagnosis.investigation.faults.spares.comparison import SpareComparison
from ha_report.files.needed_paths import with_parents
from ha_report.incident.model.core import OcfRc
from ha_report.incident.model.node_system import Need
from ha_report.incident.nodes.need_tests import DIRECTORY, NOT_EMPTY, Ownership
from ha_report.incident.nodes.node_lookups import mount_of
from ha_report.incident.nodes.node_paths import has_fixed_content, is_below, is_log, is_volatile
from ha_report.incident.nodes.node_system import system_of
from ha_report.incident.nodes.unit_setup import Unit, unit_name, unit_on
from ha_report.knowledge.confidence import POSSIBLE
from ha_report.translation import Phrase

_FORBIDDING_OPTIONS = {"w": "ro", "x": "noexec"}
_OF_ALL_SERVICES = "/etc /opt /run /run/lock /srv /tmp /var /var/cache /var/lib /var/log /var/spool /var/tmp".split()


def unusable_path(service: SpareComparison, need: Need) -> Fault | None:
    """Return why the service cannot use a path that exists."""
    path, wanted = need.word(0), _wanted_access(service, need)
    fault = _denied(service, need, path, wanted) or _left_over(service, need) or _too_open(service, need)
    return fault or (unwritable_storage(service, need) if "w" in wanted else None)


def denied_creation(service: SpareComparison, need: Need) -> Fault | None:
    """Return why the service cannot create a file in a directory that exists."""
    path = need.word(0)
    if need.kind != "writes" and has_fixed_content(path):
        return None
    return _denied(service, need, posixpath.dirname(path), "wx") or unwritable_storage(service, need)


def _wanted_access(service: SpareComparison, need: Need) -> str:
    """Return the permissions that a need stands for.  A path that is only named is written if it is meant for output."""
    path, account = need.word(0), service.accounts[0]
    is_directory = DIRECTORY in service.spare.access(path)
    if need.kind in ("program", "command"):
        return "x"
    if need.kind == "writes":
        return "w"
    is_output = not has_fixed_content(path) or (is_directory and account != "root" and not is_below(path, "/etc"))
    may_write = "w" in service.home.access(path, account) or service.home.access(path) == "-"
    is_written = need.kind in ("names", "mentions", "cwd", "required") and is_output and may_write
    return ("x" if is_directory else "r") + "w" * is_written


def _denied(service: SpareComparison, need: Need, path: str, wanted: str) -> Fault | None:
    """Return the first part of a path with which the account may do at home what it may not do on the spare."""
    at_home, account = service.accounts
    if _is_opened_by_root(service, need):
        at_home = account = "root"
    for part in with_parents(path):
        good, own = service.home.access(part, at_home), service.spare.access(part, account)
        if service.home.access(part) == "-" and not service.starts_as_root:
            good = "rwx"
        lacking = [letter for letter in (wanted if part == path else "x") if letter in good and letter not in own]
        if own and lacking and all(part != made.thing for made in service.on_spare("made")):
            return _mount_option(service, part, lacking[0]) or _closed(service, part, account, lacking[0])
    return None


def _is_opened_by_root(service: SpareComparison, need: Need) -> bool:
    path = need.word(0)
    if need.kind == "required":  # systemd reads the environment
        return DIRECTORY not in service.spare.access(path)
    at_home = service.home.ownership(path)
    if service.starts_as_root and at_home and at_home.owner == "root" and service.spare.access(path) == "-":
        return True  # root creates it, as an agent does a PID file
    return service.keeps_root and (is_log(path) or is_below(path, "/etc")) and not service.on_spare("account")


def _closed(service: SpareComparison, path: str, account: str, letter: str) -> Fault | None:
    own = service.spare.ownership(path)
    if own is None:
        return None
    words = {"path": path, "account": account, "rights": own.rights, **service.nodes}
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
    sources = [service.spare.source(path, account), own.source]
    fix = _opened(service, path, account, own)
    fault = service.fault("no-access", path, sentence, sources, *fix, is_certain=not may_be_root)
    if lost := lost_group(service.inquiry, account, own.group, path):
        return fault._replace(title=lost.title, fix=lost.fix)
    return fault._replace(title=Phrase("the permissions of {path} deny {account} access", **words))


def _opened(service: SpareComparison, path: str, account: str, own: Ownership) -> tuple[str, ...]:
    """Return the steps that give an account the access that it has at home."""
    good, words = service.home.ownership(path), {"account": account, **service.nodes}
    fix: tuple[str, ...] = (Phrase("Give {account} access to it.", **words),)
    if good and good.owner != "root" and path in _OF_ALL_SERVICES:
        fix = (Phrase("Other services use {path}, too, so give this one a directory of its own.", path=path),)
    elif good and good.rights != own.rights:
        fix = (Phrase("On {peer} it is {rights}. Correct it:", rights=good.rights, **service.nodes),)
        if (good.owner, good.group) != (own.owner, own.group):
            fix += (repairs.SET_OWNER.given(owner=good.owner, group=good.group, path=path),)
        if good.mode != own.mode and not (own.owner != good.owner == account and own.mode[-3:-2] == good.mode[-3:-2]):
            fix += (repairs.SET_MODE.given(mode=good.mode, path=path),)
    elif good:
        fix = (
            Phrase(
                "Owner and mode are as on {peer}, so compare the ACL (getfacl) and the attributes (lsattr).", **words
            ),
        )
    return fix


def _mount_option(service: SpareComparison, path: str, letter: str) -> Fault | None:
    mount = mount_of(service.incident, service.inquiry.node, service.spare.real_path(path))
    option = _FORBIDDING_OPTIONS.get(letter)
    if mount is None or option not in mount.options or (letter == "x" and DIRECTORY in service.spare.access(path)):
        return None
    words = {"mount": mount.directory, "option": option, **service.nodes}
    sentence = Phrase("{mount} is mounted with the option {option} on {node}, but not on {peer}.", **words)
    step = Phrase("Find out why, then mount it as on {peer}.", **words)
    return service.fault("other-mount", mount.directory, sentence, [mount.source], step)


def unmounted(service: SpareComparison, path: str) -> Fault | None:
    """Return the file system of a path if the spare should mount it, too; nodes may partition their disks differently."""
    own, good = (mount_of(service.incident, node, path) for node in service.nodes.values())
    if own is None or good is None or len(good.directory) <= len(own.directory) or service.home.is_provided(path):
        return None
    is_listed = any(row.directory == good.directory for row in system_of(service.incident, service.inquiry.node).fstab)
    is_remote = any(need.word(0) == path for need in service.at_home("remote"))
    if not (
        is_listed
        or is_remote
        or (service.spare.first_missing(path) and good.directory.count("/") > 1 and not is_log(path))
    ):
        return None
    words = {"mount": good.directory, **service.nodes}
    sentence = Phrase("{mount} is mounted on {peer}, but not on {node}.", **words)
    step = Phrase("Mount it on {node}, and check /etc/fstab.", **words)
    fault = service.fault("other-mount", good.directory, sentence, [good.source], step)
    return fault._replace(title=Phrase("{mount} is not mounted", **words))


def unwritable_storage(service: SpareComparison, need: Need) -> Fault | None:
    """Return a full file system, or a sandbox that only the spare's unit has."""
    path = service.spare.real_path(need.word(0))
    if fault := full_disk(service.inquiry, path, POSSIBLE):
        return fault._replace(rc=OcfRc.UNKNOWN_ERROR)
    name = unit_name(service.inquiry.trouble.agent) or ""
    own, good = (unit_on(service.incident, node, name) for node in service.nodes.values())
    setting = _read_only_by(own, path)
    if setting is None or _read_only_by(good, path) or (shown := own.shown(setting)) is None:
        return None
    words = {"setting": f"{setting}={shown.value}", "path": path, "unit": name, **service.nodes}
    sentence = Phrase("On {node}, {setting} keeps {unit} from writing to {path}.", **words)
    fix = Phrase("Add the directory to ReadWritePaths=. This shows the unit:"), system.UNIT_FILE.given(unit=name)
    return service.fault("no-access", name, sentence, [shown.source], *fix)


def _read_only_by(unit: Unit, path: str) -> str | None:
    """Return the setting of a unit's sandbox that forbids writing to a path; see systemd.exec(5)."""

    def covers(setting: str) -> bool:
        return is_below(path, *(word.lstrip("-+").replace("/var/run/", "/run/") for word in unit.words(setting)))

    if covers("ReadWritePaths") or is_below(path, *unit.own_folders):
        return None
    if unit.words("ProtectSystem") == ["strict"]:
        return "ProtectSystem"
    return next(filter(covers, ("ReadOnlyPaths", "InaccessiblePaths")), None)


def _left_over(service: SpareComparison, need: Need) -> Fault | None:
    """Return a lock file of an earlier run, or an input that a failed copy left empty."""
    path = need.word(0)
    words, sources = {"path": path, **service.nodes}, [service.spare.source(path)]
    own = service.spare.access(path)
    # A lock that the process holds open is one of the kernel, which ends with it.
    if (
        path.endswith((".lock", ".lck"))
        and need.kind in ("names", "mentions")
        and own
        and not service.on_spare("process")
    ):
        sentence = Phrase(
            "{node} has the lock file {path}. That matters unless the service detects stale locks.", **words
        )
        return service.fault(
            "locked", path, sentence, sources, Phrase("Remove it if nothing uses it."), is_certain=False
        )
    is_emptied = "r" in own and DIRECTORY not in own and NOT_EMPTY not in own and NOT_EMPTY in service.home.access(path)
    is_essential = need.kind in ("program", "code") or path.endswith((".key", ".pem", ".crt"))
    if is_emptied and (is_essential or any(row.word(0) == path for row in service.at_home("digest"))):
        sentence = Phrase("{path} is empty on {node}, but not on {peer}.", **words)
        return service.fault("other-content", path, sentence, sources, Phrase("Restore it."), is_certain=is_essential)
    return None


def _too_open(service: SpareComparison, need: Need) -> Fault | None:
    """Return a private key that everybody may read, which servers such as PostgreSQL and sshd refuse."""
    path = need.word(0)
    own, good = service.spare.ownership(path), service.home.ownership(path)
    if (
        not (own and good and path.endswith(("key", "key.pem")))
        or is_volatile(path)
        or own.mode.endswith("0")
        or not good.mode.endswith("0")
    ):
        return None
    sentence = Phrase(
        "Everybody may read {path} on {node}. That matters if the service refuses such a key.",
        path=path,
        **service.nodes,
    )
    fix = (
        Phrase("On {peer} it is {rights}. Correct it:", rights=good.rights, **service.nodes),
        repairs.SET_MODE.given(mode=good.mode, path=path),
    )
    return service.fault("no-access", path, sentence, [own.source], *fix, is_certain=False)
