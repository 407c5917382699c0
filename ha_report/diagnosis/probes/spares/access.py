"""Tests that a service can use the paths that a spare has: permissions, mounts, free space and the unit's sandbox."""

import posixpath

from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.model.need_records import PathNeed
from ha_report.cluster.nodes.access_results import DIRECTORY
from ha_report.cluster.nodes.node_lookups import mount_of
from ha_report.cluster.nodes.node_paths import has_fixed_content, is_below, is_log_path, is_volatile
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.unit_setup import Unit, unit_on
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import repairs, system
from ha_report.diagnosis.probes.access import probe_access
from ha_report.diagnosis.probes.file_systems import probe_file_system
from ha_report.diagnosis.probes.inquiry import Fault
from ha_report.diagnosis.probes.paths import probe_content
from ha_report.diagnosis.probes.spares.comparison import SpareComparison
from ha_report.results.step import Step


def unusable_path_fault(service: SpareComparison, need: PathNeed) -> Fault | None:
    """Report why the service cannot use a path that exists."""
    path, wanted = need.path, _wanted_access(service, need)
    fault = (
        _denied_access_fault(service, need, path, wanted)
        or _content_fault(service, need)
        or _world_readable_key_fault(service, need)
    )
    if not fault and "w" in wanted:
        return unwritable_storage_fault(service, need)
    return fault


def denied_creation_fault(service: SpareComparison, need: PathNeed) -> Fault | None:
    """Report why the service cannot create a file in a directory that exists."""
    path = need.path
    if need.kind != "writes" and has_fixed_content(path):
        return None
    return _denied_access_fault(service, need, posixpath.dirname(path), "wx") or unwritable_storage_fault(service, need)


def _wanted_access(service: SpareComparison, need: PathNeed) -> str:
    """Return the permissions that a need requires.

    A path that is merely named needs write access if it is for output.
    """
    path, account = need.path, service.accounts[0]
    is_directory = DIRECTORY in service.spare.access(path)
    if need.kind in ("program", "command"):
        return "x"
    if need.kind == "writes":
        return "w"
    is_output = not has_fixed_content(path) or (is_directory and account != "root" and not is_below(path, "/etc"))
    may_write = "w" in service.active.access(path, account) or service.active.access(path) == "-"
    is_written = need.kind in ("names", "mentions", "cwd", "required") and is_output and may_write
    access = "x" if is_directory else "r"
    if is_written:
        access += "w"
    return access


def _denied_access_fault(service: SpareComparison, need: PathNeed, path: str, wanted: str) -> Fault | None:
    """Return a fault if the account may use a path on the active node, but not on the spare."""
    accounts = ("root", "root") if _is_opened_by_root(service, need) else service.accounts
    fault = probe_access(service.inquiry, path, wanted, accounts).fault
    if fault is None or (service.starts_as_root and not service.inquiry.on_peer(fault.culprit)):
        return None
    may_be_root = service.starts_as_root and accounts[1] != "root" and not service.on_spare.has("account")
    if may_be_root and is_below(fault.culprit, "/etc"):
        return service.unmet(fault, unless=Phrase("That matters unless root reads it for the service."))
    return service.unmet(fault)


def _is_opened_by_root(service: SpareComparison, need: PathNeed) -> bool:
    path = need.path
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
    return service.keeps_root and (is_log_path(path) or is_below(path, "/etc")) and not service.on_spare.has("account")


def missing_mount_fault(service: SpareComparison, path: str) -> Fault | None:
    """Return a fault if the spare lacks a mount that a path needs. Different partitioning alone is no fault."""
    on_spare, on_active = (mount_of(service.data, node, path) for node in service.nodes.values())
    if (
        on_spare is None
        or on_active is None
        or len(on_active.directory) <= len(on_spare.directory)
        or service.active.is_provided(path)
    ):
        return None
    is_in_fstab = any(
        row.directory == on_active.directory for row in system_of(service.data, service.inquiry.node).fstab
    )
    is_remote = any(need.path == path for need in service.on_active.paths("remote"))
    if not (
        is_in_fstab
        or is_remote
        or (service.spare.first_missing(path) and on_active.directory.count("/") > 1 and not is_log_path(path))
    ):
        return None
    words = {"mount": on_active.directory, **service.nodes}
    sentence = Phrase("{mount} is mounted on {peer}, but not on {node}.", **words)
    step = Step(Phrase("Mount {mount} on {node}, and check /etc/fstab.", **words))
    fault = service.fault("other-mount", on_active.directory, sentence, [on_active.source], step)
    if service.spare.first_missing(path):
        return fault._replace(title=Phrase("{path} is missing, because {mount} is not mounted", path=path, **words))
    return fault


def unwritable_storage_fault(service: SpareComparison, need: PathNeed) -> Fault | None:
    """Report a full file system, or a sandbox that only the spare's unit has."""
    path = service.spare.real_path(need.path)
    if fault := probe_file_system(service.inquiry, path).fault:
        return fault._replace(rc=OcfRc.UNKNOWN_ERROR)
    name = service.inquiry.unit.name
    on_spare, on_active = (unit_on(service.data, node, name) for node in service.nodes.values())
    setting = _read_only_setting(on_spare, path)
    if setting is None or _read_only_setting(on_active, path) or (shown := on_spare.get_property(setting)) is None:
        return None
    words = {"setting": f"{setting}={shown.value}", "path": path, "unit": name, **service.nodes}
    sentence = Phrase("On {node}, {setting} keeps {unit} from writing to {path}.", **words)
    fix = (
        Step.by_hand(
            Phrase("Add the directory of {path} to ReadWritePaths= on {node}. This shows the unit:", **words),
            system.UNIT_FILE.fill(unit=name),
        ),
    )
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


def _content_fault(service: SpareComparison, need: PathNeed) -> Fault | None:
    """Report a lock file of an earlier run, or an input whose content is broken."""
    path = need.path
    words, sources = {"path": path, **service.nodes}, [service.spare.source(path)]
    on_spare = service.spare.access(path)
    # A lock file that the process holds open is a kernel lock, which is released when the process exits.
    if (
        path.endswith((".lock", ".lck"))
        and need.kind in ("names", "mentions")
        and on_spare
        and not service.on_spare.has("process")
    ):
        sentence = Phrase(
            "{node} has the lock file {path}. That matters unless the service detects stale locks.", **words
        )
        return service.fault(
            "locked",
            path,
            sentence,
            sources,
            Step(Phrase("Remove {path} on {node} if nothing uses it.", **words)),
            is_certain=False,
        )
    fault = probe_content(service.inquiry, path).fault
    if fault is None or fault.only_locates:
        return None
    if need.kind in ("program", "code") or path.endswith((".key", ".pem", ".crt")):
        return service.unmet(fault)
    if any(row.path == path for row in service.on_active.digests):
        return fault
    return None


def _world_readable_key_fault(service: SpareComparison, need: PathNeed) -> Fault | None:
    """Report a private key that everybody may read, which servers such as PostgreSQL and sshd refuse."""
    path = need.path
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
        Step.run(
            Phrase("Give {path} on {node} the mode that it has on {peer}:", path=path, **service.nodes),
            repairs.SET_MODE.fill(mode=on_active.mode, path=path),
        ),
    )
    return service.fault("no-access", path, sentence, [on_spare.source], *fix, is_certain=False)
