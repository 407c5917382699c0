"""Finds the owner or mode that denies a service access to a path, by comparison with a peer or with its account."""

import posixpath
from collections.abc import Iterator

from ha_report.diagnosis.advice import repairs, system
from ha_report.diagnosis.investigation.activities import activities_before, edits_accounts
from ha_report.diagnosis.investigation.faults.inquiry import Fault, Inquiry, per_inquiry
from ha_report.diagnosis.investigation.faults.parameters import defaults_of
from ha_report.diagnosis.investigation.faults.service_config import service_lines
from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.history.last_state import cluster_nodes
from ha_report.incident.lines.named_things import Error
from ha_report.incident.model.core import OcfRc, has_name
from ha_report.incident.model.node_system import Account, PathStatus
from ha_report.incident.nodes.node_lookups import (
    EXECUTE,
    READ,
    WRITE,
    account_of,
    first_missing_ancestor,
    has_permission,
)
from ha_report.incident.nodes.node_paths import (
    has_fixed_content,
    is_below,
    is_program_path,
    is_volatile,
    owner_and_mode_of,
    path_ancestors,
    provider_of,
    status_of,
    statuses_of,
)
from ha_report.incident.nodes.node_system import system_of
from ha_report.incident.nodes.unit_setup import unit_name, unit_on
from ha_report.incident.results.finding import Part
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE, Confidence
from ha_report.translation import Phrase

# Excludes test_user and similar parameters, which are database logins.
ACCOUNT_PARAMETER = lazy_compile(
    r"(?i)^(?!test_|monitor_|replication_|check_|db_)(?:.*_)?(?:user(?:name)?|pgdba|owner|account|run_?as)$"
)
_RUNS_AS = lazy_compile(
    r"(?i)(?:[\w.]*[._])?(?:user(?:name)?|setuid|run_?as)[ =:]+['\"]?([a-z_][\w-]*)['\"]?(?: \S+)?;?"
)
_SYSTEM_DIRECTORY = lazy_compile(
    r"(?:/(?:etc|usr|var|run|tmp|opt|srv|mnt|home|lib|lib64|s?bin|local|share|log|lock|spool|cache|ssl|private))+"
)
_PERMISSION_LETTERS = {READ: "r", WRITE: "w", EXECUTE: "x"}
ANY_EXECUTE_BIT = 0o111


def permission_fault(inquiry: Inquiry, path: str, confidence: Confidence) -> Fault | None:
    """Return a fault for the first component of a path whose owner or mode denies access."""
    components, account, denied = (
        _path_components(inquiry, path),
        service_account(inquiry),
        _first_denied_component(inquiry, path),
    )
    has_other_uid = denied and account and _uid_mismatch_fault(inquiry, account, denied[0].path)
    if has_other_uid:
        suspects = []
    elif denied:
        suspects = [denied[0]]
    else:
        suspects = components[::-1]
    for status in suspects:
        if fault := _peer_difference_fault(inquiry, status, confidence):
            return fault
    if denied and _SYSTEM_DIRECTORY.fullmatch(denied[0].path) and confidence != CERTAIN:
        return None
    return _access_fault(inquiry, account, *denied, confidence) if denied and confidence != POSSIBLE else None


def local_denial_fault(inquiry: Inquiry, path: str, *, must_execute: bool) -> Fault | None:
    """Return a fault if the service can access a path on the peer, but not here. `must_execute` marks it as a program."""
    peer_inquiry = inquiry._replace(node=inquiry.peers[0]) if inquiry.peers else inquiry
    local_status, peer_status = (status_of(inquiry.incident, node, path) for node in (inquiry.node, peer_inquiry.node))
    if (
        must_execute
        and local_status
        and _has_no_execute_bit(local_status)
        and peer_status
        and (peer_status.mode or 0) & ANY_EXECUTE_BIT
    ):
        fault = _peer_difference_fault(inquiry, local_status, POSSIBLE)
        return fault and fault._replace(rc=OcfRc.UNKNOWN_ERROR)
    denied = _first_denied_component(inquiry, path)
    return (
        _peer_difference_fault(inquiry, denied[0], POSSIBLE)
        if denied and not _first_denied_component(peer_inquiry, path)
        else None
    )


def _path_components(inquiry: Inquiry, path: str) -> list[PathStatus]:
    """Return the parts of a path whose owner and mode are known."""
    statuses = (status_of(inquiry.incident, inquiry.node, part) for part in path_ancestors(path))
    return [status for status in statuses if status and status.exists and owner_and_mode_of(status)]


def _first_denied_component(inquiry: Inquiry, path: str) -> tuple[PathStatus, int] | None:
    """Return the first component of a path that the service cannot access, and the missing permission bits."""
    account = service_account(inquiry)
    must_create = is_volatile(path) or first_missing_ancestor(inquiry.incident, inquiry.node, path) is not None
    lacking = (
        (status, _missing_bits(account, status, path, must_create=must_create))
        for status in _path_components(inquiry, path)
    )
    return next(((status, bits) for status, bits in lacking if bits), None)


def execute_bit_fault(inquiry: Inquiry, path: str, confidence: Confidence) -> Fault | None:
    """Return a fault for a program without execute permission, which agents report as not found."""
    status = status_of(inquiry.incident, inquiry.node, path) if is_program_path(path) else None
    return (
        permission_fault(inquiry, path, confidence)
        if status and status.exists and _missing_bits(None, status, path)
        else None
    )


def not_executable_fault(inquiry: Inquiry, path: str) -> Fault | None:
    """Return a fault for the owner or mode that prevented a file from being executed, in any directory."""
    status, fault = status_of(inquiry.incident, inquiry.node, path), permission_fault(inquiry, path, CERTAIN)
    return fault or (
        _access_fault(inquiry, None, status, EXECUTE, CERTAIN) if status and _has_no_execute_bit(status) else None
    )


def _has_no_execute_bit(status: PathStatus) -> bool:
    return status.mode is not None and not status.mode & ANY_EXECUTE_BIT


def service_access_fault(inquiry: Inquiry, path: str) -> Fault | None:
    """Report the first part of a path that the account of the service may not use."""
    denied = _first_denied_component(inquiry, path)
    confidence = LIKELY if inquiry.reports(Error.DENIED) else POSSIBLE
    return _access_fault(inquiry, service_account(inquiry), *denied, confidence) if denied else None


def foreign_owner_fault(inquiry: Inquiry) -> Fault | None:
    """Return a fault if a data directory has entries that another account owns and the service cannot write."""
    account = service_account(inquiry) if inquiry.reports(Error.DENIED) else None
    if account is None or account.uid == 0:
        return None
    paths = [path for message in inquiry.messages for path in message.paths]
    entry_groups = system_of(inquiry.incident, inquiry.node).folder_entries  # one for each owner and mode
    for entry_group in entry_groups:
        folder = status_of(inquiry.incident, inquiry.node, entry_group.folder)
        is_relevant = any(is_below(path, entry_group.folder) for path in paths) or not paths
        if (
            is_relevant
            and folder
            and folder.owner == account.name != entry_group.owner
            and "w" not in entry_group.mode[4:]
        ):
            words = {
                "path": entry_group.folder,
                "owner": entry_group.owner,
                "account": account.name,
                "node": inquiry.node,
            }
            fact = Phrase(
                "{path} belongs to {account}, but {owner} owns {count} of the entries in it on {node}.",
                count=sum(
                    entry.number
                    for entry in entry_groups
                    if (entry.folder, entry.owner) == (entry_group.folder, entry_group.owner)
                ),
                **words,
            )
            part = inquiry.fact(fact, entry_group.source)
            if uid_fault := _uid_mismatch_fault(inquiry, account, entry_group.folder):
                return uid_fault._replace(parts=(part, *uid_fault.parts))
            title = Phrase("files in {path} belong to {owner} instead of {account}", **words)
            step = Phrase("Make {account} the owner of these files on {node}:", **words)
            fix = inquiry.on_node(step, repairs.GIVE_ALL_TO.fill(**words))
            return Fault(LIKELY, entry_group.folder, title, (part,), fix)
    return None


@per_inquiry  # called for every path in the configuration
def service_account(inquiry: Inquiry) -> Account | None:
    """Return the account under which the service runs: by a parameter, its unit or its configuration, else by its name."""
    incident, node = inquiry.incident, inquiry.node
    settings = {**defaults_of(incident, inquiry.trouble), **inquiry.parameters}
    names = [value for name, value in settings.items() if value and ACCOUNT_PARAMETER.search(name)]
    if unit := unit_name(inquiry.trouble.agent):
        names += [user.value for user in unit_on(incident, node, unit).all("User")[-1:] if user.value]
    names += [match[1] for line in service_lines(inquiry) if (match := _RUNS_AS.fullmatch(line.text))]
    owners = {status.owner: status for status in statuses_of(incident, node).values()}
    by_name = sorted(inquiry.service_names & owners.keys() - {"root"}) if inquiry.trouble.failure else []
    for name in dict.fromkeys(names or by_name):
        account = account_of(incident, node, name)
        if account is None and name in owners:
            return Account(name, exists=True, source=owners[name].source, uid=0 if name == "root" else None)
        if account and account.exists:
            return account
    return None


def _missing_bits(account: Account | None, status: PathStatus, path: str, *, must_create: bool = False) -> int:
    """Return the permission bits that the service lacks on one component of `path`.

    With `must_create`, it must create the path.
    """
    if status.kind == "file" and is_program_path(path):
        is_denied = not (status.mode or 0) & ANY_EXECUTE_BIT or (
            account and not has_permission(account, status, EXECUTE)
        )
        return EXECUTE if is_denied else 0
    if account is None:
        return 0
    needed = [EXECUTE] if status.kind == "directory" else []
    if status.path == path:
        needed += [READ] if has_fixed_content(path) else [READ, WRITE]
    elif must_create and status.path == posixpath.dirname(path) and not has_fixed_content(path):
        needed.append(WRITE)
    return sum(bit for bit in needed if has_permission(account, status, bit) is False)


def _peer_difference_fault(inquiry: Inquiry, local_status: PathStatus, confidence: Confidence) -> Fault | None:
    statuses = ((peer, status_of(inquiry.incident, peer, local_status.path)) for peer in inquiry.peers)
    peer, peer_status = next(
        ((peer, status) for peer, status in statuses if status and owner_and_mode_of(status)), (None, local_status)
    )
    if owner_and_mode_of(peer_status) == owner_and_mode_of(local_status) or inquiry.is_unchanged(local_status):
        return None
    words = {"path": local_status.path, "node": inquiry.node, "peer": peer}
    owners = [f"{status.owner}:{status.group}" for status in (local_status, peer_status)]
    modes = [f"{status.mode:03o}" for status in (local_status, peer_status)]
    commands = []
    if modes[0] != modes[1]:
        title = Phrase("{path} has mode {own} instead of {good}", own=modes[0], good=modes[1], **words)
        commands.append(repairs.SET_MODE.fill(mode=modes[1], path=local_status.path))
    if owners[0] != owners[1]:
        title = Phrase("{path} belongs to {own} instead of {good}", own=owners[0], good=owners[1], **words)
        commands.insert(
            0, repairs.SET_OWNER.fill(owner=peer_status.owner, group=peer_status.group, path=local_status.path)
        )
    differs = Phrase(
        "{path} is {own} on {node}, and {good} on {peer}.",
        own=owner_and_mode_of(local_status),
        good=owner_and_mode_of(peer_status),
        **words,
    )
    step = Phrase("Give {path} on {node} the owner and mode that it has on {peer}:", **words)
    part = inquiry.difference(differs, local_status.source, peer_status.source)
    return _build_permission_fault(inquiry, local_status, confidence, title, part, (step, *commands))


def _access_fault(
    inquiry: Inquiry, account: Account | None, local_status: PathStatus, bits: int, confidence: Confidence
) -> Fault:
    """Return an access fault when no peer shows the right permissions. Another owner may be intentional."""
    letters = "".join(letter for bit, letter in _PERMISSION_LETTERS.items() if bits & bit)
    words = {"path": local_status.path, "node": inquiry.node, "account": account.name if account else ""}
    fact = Phrase(
        "On {node}, {path} belongs to {owner} and has mode {mode}.",
        owner=f"{local_status.owner}:{local_status.group}",
        mode=f"{local_status.mode:03o}",
        **words,
    )
    fix: tuple[str, ...]
    if account is None or (local_status.kind == "file" and bits == EXECUTE):
        title = Phrase("{path} is not executable", **words)
        fix = (
            Phrase("Make {path} executable on {node}:", **words),
            repairs.SET_MODE.fill(mode="a+x", path=local_status.path),
        )
    else:
        title = Phrase("the permissions of {path} deny {account} access", **words)
        step = Phrase("Give {account} access to {path} on {node}:", **words)
        if local_status.owner != account.name:
            step = Phrase("If {path} is meant for this service alone, give it to {account} on {node}:", **words)
        fix = step, *_grant_commands(account, local_status, letters)
        if has_permission(account._replace(groups=(local_status.group or "",)), local_status, bits) and (
            group_fault := group_membership_fault(inquiry, account.name, local_status.group or "", local_status.path)
        ):
            return group_fault._replace(
                confidence=confidence, parts=(inquiry.fact(fact, local_status.source), *group_fault.parts)
            )
        if local_status.owner != account.name and (
            uid_fault := _uid_mismatch_fault(inquiry, account, local_status.path)
        ):
            fault = _build_permission_fault(
                inquiry,
                local_status,
                confidence,
                uid_fault.title,
                inquiry.fact(fact, local_status.source),
                uid_fault.fix,
            )
            return fault._replace(parts=(*fault.parts, *uid_fault.parts))
    return _build_permission_fault(
        inquiry, local_status, confidence, title, inquiry.fact(fact, local_status.source), fix
    )


def group_membership_fault(inquiry: Inquiry, name: str, group: str, path: str) -> Fault | None:
    """Return a fault if an account lacks the group of a path, but has it on a peer or was removed from it."""
    account = account_of(inquiry.incident, inquiry.node, name)
    if account is None or not account.groups or group in account.groups:
        return None
    proof = next(_signs_of_membership(inquiry, account, group), None)
    if proof is None:
        return None
    words = {"account": name, "group": group, "path": path, "node": inquiry.node}
    title = Phrase("{account} is not in the group {group}, so it may not use {path}", **words)
    step = Phrase("Add {account} to the group {group} on {node}:", **words)
    fix = inquiry.on_node(step, repairs.ADD_TO_GROUP.fill(group=group, name=name))
    return Fault(POSSIBLE, path, title, (proof,), fix, kind="no-access")


def _signs_of_membership(inquiry: Inquiry, account: Account, group: str) -> Iterator[Part]:
    words = {"account": account.name, "group": group, "node": inquiry.node}
    for peer in inquiry.peers:
        if (other := account_of(inquiry.incident, peer, account.name)) and group in other.groups:
            sentence = Phrase("{account} is in the group {group} on {peer}, but not on {node}.", peer=peer, **words)
            yield inquiry.difference(sentence, account.source, other.source)
    for activity in activities_before(inquiry.incident, inquiry.node, inquiry.trouble.time_us or 0):
        for text, source in activity.texts if edits_accounts(activity) else ():
            if has_name(text, account.name) and has_name(text.partition(" from group ")[2], group):
                yield inquiry.fact(Phrase("{account} was removed from the group {group} on {node}.", **words), source)


def _uid_mismatch_fault(inquiry: Inquiry, account: Account, path: str) -> Fault | None:
    """Return a fault if a path is on shared storage and the account has a different UID on another node."""
    incident = inquiry.incident
    for node in cluster_nodes(incident) if provider_of(incident, path, inquiry.resource) else ():
        other = account_of(incident, node, account.name)
        if other and None not in (other.uid, account.uid) and other.uid != account.uid:
            words = {"account": account.name, "node": inquiry.node, "peer": node, "path": path}
            numbers = {"own": str(account.uid), "other": str(other.uid)}
            differs = Phrase("{account} has the user ID {own} on {node}, and {other} on {peer}.", **words, **numbers)
            step = Phrase(
                "Give {account} the same user ID on all nodes. Do not change the owner of {path} before that: it is on"
                " shared storage, so a new owner would lock {peer} out.",
                **words,
            )
            title = Phrase("{account} has another user ID on this node, so it may not use {path}", **words)
            parts = (inquiry.difference(differs, account.source, other.source),)
            return Fault(LIKELY, path, title, parts, (step,))
    return None


def _grant_commands(account: Account, local_status: PathStatus, letters: str) -> tuple[str, ...]:
    owned = local_status._replace(owner=account.name)
    is_still_denied = any(
        has_permission(account, owned, bit) is False for bit, letter in _PERMISSION_LETTERS.items() if letter in letters
    )
    return (
        *(
            [repairs.GIVE_TO.fill(owner=account.name, path=local_status.path)]
            if local_status.owner != account.name
            else ()
        ),
        *([repairs.SET_MODE.fill(mode=f"u+{letters}", path=local_status.path)] if is_still_denied else ()),
    )


def _build_permission_fault(
    inquiry: Inquiry, local_status: PathStatus, confidence: Confidence, title: str, part: Part, fix: tuple[str, ...]
) -> Fault:
    if _SYSTEM_DIRECTORY.fullmatch(local_status.path):
        step = Phrase(
            "The whole system shares {path}. If its owner or mode on {node} was changed, undo that; otherwise give the service a directory of its own.",
            path=local_status.path,
            node=inquiry.node,
        )
        fix = (step,)
    verify = Phrase("This shows owner and mode:"), system.PATH_PARTS.fill(path=local_status.path)
    return Fault(
        confidence, local_status.path, title, (part,), inquiry.on_node(*fix), inquiry.on_node(*verify), "no-access"
    )
