"""The probe of access: whether a service's account may use a path, by the collector's test or else by owner and mode."""

from collections.abc import Iterator

from ha_report.cluster.model.node_system import Account, FolderEntries, PathStatus
from ha_report.cluster.nodes.access_results import need_tests_on
from ha_report.cluster.nodes.node_lookups import EXECUTE, READ, WRITE, has_permission, user_account_of
from ha_report.cluster.nodes.node_paths import (
    has_fixed_content,
    is_below,
    is_log_path,
    is_program_path,
    is_system_directory,
    is_volatile,
    owner_and_mode_of,
    path_ancestors,
    provider_of,
    status_of,
    statuses_of,
)
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.path_claims import belongs_to_other_account, is_other_account
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.cluster.nodes.unit_setup import unit_name, unit_on
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import repairs, system
from ha_report.diagnosis.advice.doubted_values import correct_parameter
from ha_report.diagnosis.probes.file_systems import (
    noexec_mount_fault,
    probe_mount,
    read_only_mount_fault,
    step_to_mount_as_on,
)
from ha_report.diagnosis.probes.inquiry import (
    NOT_KNOWN,
    Fault,
    Inquiry,
    ProbeResult,
    broken,
    per_inquiry,
    sound,
)
from ha_report.diagnosis.probes.own_paths import (
    has_only_files_of_owner,
    is_services_alone,
    may_restore_from,
    may_take_entries,
    mount_only_on,
)
from ha_report.diagnosis.probes.owned_trees import tree_to_give_back
from ha_report.diagnosis.probes.parameters import defaults_of
from ha_report.diagnosis.probes.service_config import service_lines
from ha_report.history.last_state import cluster_nodes
from ha_report.knowledge.confidence import LIKELY, POSSIBLE
from ha_report.logs.lines.named_things import Error
from ha_report.results.command import Command, Guess
from ha_report.results.step import Step

# Excludes test_user and similar parameters, which are database logins.
ACCOUNT_PARAMETER = lazy_compile(
    r"(?i)^(?!test_|monitor_|replication_|check_|db_)(?:.*_)?(?:user(?:name)?|pgdba|owner|account|run_?as)$"
)
_RUNS_AS = lazy_compile(
    r"(?i)(?:[\w.]*[._])?(?:user(?:name)?|setuid|run_?as)[ =:]+['\"]?([a-z_][\w-]*)['\"]?(?: \S+)?;?"
)
_BITS = {"r": READ, "w": WRITE, "x": EXECUTE}


def probe_access(inquiry: Inquiry, path: str, wanted: str, accounts: tuple[str, str] | None = None) -> ProbeResult:
    """Probe whether the service has the `wanted` permissions, such as "rw".  The culprit is the first part that denies them.

    `accounts` are its account on the peer and on this node, if the caller knows better than `service_account`.
    """
    known = service_account(inquiry)
    name = known.name if known else "root"
    peer_account, account = accounts or (name, name)
    unit = unit_name(inquiry.trouble.agent)
    if unit and unit_on(inquiry.data, inquiry.node, unit).is_used_only_as_root(path):
        peer_account = account = "root"
    # systemd sets the owner of what it makes.
    made_by_systemd = {need.path for need in needs_of(inquiry.data, inquiry.node, inquiry.resource).paths("made")}
    answers = []
    for status, letter in _permissions_on_the_way(inquiry, path, wanted):
        is_allowed = _is_allowed(inquiry, inquiry.node, account, status.path, letter)
        answers.append(is_allowed)
        if is_allowed is not False:
            continue
        peer = inquiry.working_peer
        if peer and _is_allowed(inquiry, peer, peer_account, status.path, letter) is False:
            continue  # the service works there without this permission
        if fault := _mount_option_fault(inquiry, status, letter) or _unmounted_fault(inquiry, status, path):
            return broken(fault)
        is_usual_denial = letter == "w" and is_system_directory(status.path) and not _other_rights(inquiry, status)
        if is_usual_denial or status.path in made_by_systemd or not owner_and_mode_of(status):
            continue
        denial = _denial_fault(inquiry, account, status, letter)
        further = _steps_behind(inquiry, account, status, path, wanted)
        return broken(denial._replace(fix=tuple(dict.fromkeys((*denial.fix, *further)))))
    is_account_known = known or accounts
    if answers and None not in answers and is_account_known:
        return sound()
    return NOT_KNOWN


def _steps_behind(inquiry: Inquiry, name: str, directory: PathStatus, path: str, wanted: str) -> Iterator[Step]:
    """Yield the repairs of the parts of a path that stay closed once a directory is open, as after `chmod -R`.

    The collector's test fails for everything in that directory, so owner and mode decide.  Only a peer can show
    that a file was not always closed, as a private key is.
    """
    account = _account(inquiry, inquiry.node, name, directory)
    done = set(path_ancestors(directory.path))
    # The repair of such a directory already gives everything in it to the account.
    is_given_whole = (
        directory.owner != name and not inquiry.on_peer(directory.path) and has_only_files_of_owner(inquiry, directory)
    )
    if is_given_whole or is_system_directory(directory.path) or _uid_mismatch_fault(inquiry, account, path):
        return
    for status, letter in _permissions_on_the_way(inquiry, path, wanted.replace("w", "")):
        is_denied = has_permission(account, status, _BITS[letter]) is False
        if is_denied and status.path not in done and _other_rights(inquiry, status):
            done.add(status.path)
            yield from _denial_fault(inquiry, name, status, letter).fix


def wanted_access(inquiry: Inquiry, path: str, *, is_written: bool = False) -> str:
    """Return the permissions that a service is taken to need, by the name and the kind of a path."""
    if is_program_path(path):
        return "x"
    status = inquiry.status(path)
    letters = "rx" if status and status.kind == "directory" else "r"
    return letters if has_fixed_content(path) and not is_written else f"{letters}w"


def _permissions_on_the_way(inquiry: Inquiry, path: str, wanted: str) -> Iterator[tuple[PathStatus, str]]:
    """Yield each known part of a path with each permission that is needed there.  A missing one must be created."""
    parent = None
    for part in path_ancestors(path):
        status = inquiry.status(part)
        is_missing = not status.exists if status else part == path and is_volatile(path)
        if is_missing and parent and "w" in wanted:
            yield parent, "w"
        if is_missing:
            return
        if status:
            letters = wanted if part == path else "x"
            yield from ((status, letter) for letter in letters)
        parent = status


def _is_allowed(inquiry: Inquiry, node: str, account: str, path: str, letter: str) -> bool | None:
    status = inquiry.status(path, node)
    if status is None or not status.exists:
        return None
    if tested := need_tests_on(inquiry.data, node).access(path, account):
        return letter in tested
    if letter == "w" and read_only_mount_fault(inquiry._replace(node=node), path):
        return False
    return has_permission(_account(inquiry, node, account, status), status, _BITS[letter])


def _account(inquiry: Inquiry, node: str, name: str, status: PathStatus) -> Account:
    assumed = Account(name, exists=True, source=status.source, uid=0 if name == "root" else None)
    return user_account_of(inquiry.data, node, name) or assumed


def _mount_option_fault(inquiry: Inquiry, status: PathStatus, letter: str) -> Fault | None:
    if letter == "w":
        return read_only_mount_fault(inquiry, status.path)
    if letter == "x" and status.kind == "file":
        return noexec_mount_fault(inquiry, status.path)
    return None


def _unmounted_fault(inquiry: Inquiry, status: PathStatus, path: str) -> Fault | None:
    """Return a fault if a path only seems closed, as the file system that belongs there is not mounted."""
    if not probe_mount(inquiry, status.path).fault:
        return None
    fault = probe_mount(inquiry, path).fault
    return fault._replace(kind="other-mount") if fault else None


def _denial_fault(inquiry: Inquiry, name: str, status: PathStatus, letter: str) -> Fault:
    """Return the fault for a denied permission: the account's IDs or groups, or else the owner and mode."""
    path, account = status.path, _account(inquiry, inquiry.node, name, status)
    words = {"path": path, "node": inquiry.node, "account": name, "rights": owner_and_mode_of(status)}
    title = Phrase("the permissions of {path} deny {account} access", **words)
    sentence = Phrase("On {node}, {account} cannot read {path} ({rights}).", **words)
    if letter == "w":
        sentence = Phrase("On {node}, {account} cannot write to {path} ({rights}).", **words)
    elif letter == "x" and status.kind == "file":
        title = Phrase("{path} is not executable", **words)
        sentence = Phrase("On {node}, {account} cannot execute {path} ({rights}).", **words)
    fault = _reason_for_denial(inquiry, name, account, status, letter)
    has_known_reason = fault is not None
    is_new = has_known_reason or inquiry.has_changed(status)
    fault = fault or Fault(POSSIBLE, path, title, (), inquiry.on_node(_step_to_grant(inquiry, account, status, letter)))
    fact = inquiry.fact(sentence, need_tests_on(inquiry.data, inquiry.node).source(path, name), status.source)
    if has_known_reason:
        fact = fact._replace(restates_message=True)
    return fault._replace(confidence=POSSIBLE, parts=(fact, *fault.parts), kind="no-access", is_new=is_new)


def _reason_for_denial(inquiry: Inquiry, name: str, account: Account, status: PathStatus, letter: str) -> Fault | None:
    """Return the difference from another node that explains a denial: a UID, the owner or mode, or a lacking group."""
    if status.owner != name and (fault := _uid_mismatch_fault(inquiry, account, status.path)):
        return fault
    if fault := _other_rights(inquiry, status):
        return fault
    if status.group and has_permission(account._replace(groups=(status.group,)), status, _BITS[letter]):
        return _group_membership_fault(inquiry, name, status.group, status.path)
    return None


def _step_to_grant(inquiry: Inquiry, account: Account, status: PathStatus, letter: str) -> Step:
    """Return the step for a path whose right owner and mode no peer shows."""
    words = {"path": status.path, "node": inquiry.node, "account": account.name}
    if has_permission(account, status, _BITS[letter]) or (inquiry.working_peer and inquiry.on_peer(status.path)):
        return Step(Phrase("On {node}, check the ACL (getfacl) and the attributes (lsattr) of {path}.", **words))
    grant = _step_without_change(inquiry, status.path, account.name)
    is_alone = is_services_alone(inquiry, status, account.name)
    if letter == "x" and status.kind == "file":
        is_readable = has_permission(account, status, READ)  # an interpreter has to read a script
        may_change = is_alone or (is_readable and not belongs_to_other_account(status, account.name))
        if may_change and (commands := _commands_to_execute(account, status)):
            grant = Step.run(Phrase("Make {path} executable on {node}:", **words), *commands)
    elif is_alone or (status.owner == account.name and not is_system_directory(status.path)):
        sentence = Phrase("Give {account} access to {path} on {node}:", **words)
        grant = Step.run(sentence, *_commands_to_grant(inquiry, account, status, letter))
    correction = _step_to_correct_account(inquiry, account.name, status)
    return correction.or_else(grant) if correction else grant


def _commands_to_execute(account: Account, status: PathStatus) -> tuple[Command, ...]:
    """Return the commands that let an account run a program.  Nobody else gets to read it, as it may hold a password."""
    if has_permission(account, status, READ):
        return (repairs.SET_MODE.fill(mode="a+x", path=status.path),)
    if status.owner == account.name:
        return (repairs.SET_MODE.fill(mode="u+rx", path=status.path),)
    has_own_group = account.name in account.groups
    if not has_own_group or status.group not in ("root", account.name):
        return ()
    return (
        repairs.SET_OWNER.fill(owner=status.owner, group=account.name, path=status.path),
        repairs.SET_MODE.fill(mode="u+x,g=rx", path=status.path),
    )


def _commands_to_grant(inquiry: Inquiry, account: Account, status: PathStatus, letter: str) -> Iterator[Command]:
    if status.owner != account.name and has_only_files_of_owner(inquiry, status):
        yield repairs.GIVE_ALL_TO.fill(owner=status.owner, account=account.name, path=status.path)
    elif letter == "w" and _is_shared_through_group(inquiry, account, status):
        # Nobody needs to delete another's logs.  In a spool, the sticky bit would keep the service from its work.
        has_logs = is_log_path(status.path) or status.path.endswith(("/log", "/logs"))
        yield repairs.SET_MODE.fill(mode="g+w,+t" if has_logs else "g+w", path=status.path)
        return
    elif status.owner != account.name:
        yield repairs.GIVE_TO.fill(owner=account.name, path=status.path)
    # The account owns the path by now, but the owner's bits may not be enough.
    owned = status._replace(owner=account.name)
    wanted = letter + wanted_access(inquiry, status.path)
    if lacking := [name for name, bit in _BITS.items() if name in wanted and not has_permission(account, owned, bit)]:
        yield repairs.SET_MODE.fill(mode=f"u+{''.join(lacking)}", path=status.path)


def _is_shared_through_group(inquiry: Inquiry, account: Account, status: PathStatus) -> bool:
    """Say whether another owner's directory is open to the account's own group.  A server must own its data, though."""
    has_data = any(entry.folder == status.path for entry in system_of(inquiry.data, inquiry.node).folder_entries)
    is_shared = status.kind == "directory" and status.owner != account.name and status.group == account.name
    return is_shared and not has_data and bool(has_permission(account, status, READ | EXECUTE))


def _step_to_correct_account(inquiry: Inquiry, account: str, status: PathStatus) -> Step | None:
    """Return the step that runs the service as the account that owns a path in its parameters."""
    resource, parameters, meant = inquiry.resource, inquiry.parameters, status.owner
    account_parameters = (
        name for name, value in parameters.items() if value == account and ACCOUNT_PARAMETER.search(name)
    )
    name = next(account_parameters, None)
    if not name or not meant:
        return None
    if not belongs_to_other_account(status, account) or status.path not in parameters.values():
        return None
    commands = correct_parameter(inquiry.data, resource, name, Guess(meant))
    sentence = Phrase("If {meant} is meant, set {name} of {resource} to it:", meant=meant, name=name, resource=resource)
    return Step.run(sentence, *commands) if commands else None


def _step_without_change(inquiry: Inquiry, path: str, account: str | None) -> Step:
    """Return the step for a path that others may rely on as it is."""
    sentence = Phrase(
        "On {node}, {account|the service} needs access to {path}, which others may use too. If its owner or mode was"
        " changed, undo that; otherwise move the service's files to a directory of their own. To see its owner and mode:",
        node=inquiry.node,
        account=account,
        path=path,
    )
    return Step.by_hand(sentence, system.PATH_PARTS.fill(path=path))


def other_rights_fault(inquiry: Inquiry, path: str) -> Fault | None:
    """Return the last part of a path that has another owner or mode than on a peer, if the service reports a denial."""
    if not inquiry.reports(Error.DENIED):
        return None
    for part in reversed(path_ancestors(path)):
        status = inquiry.status(part)
        if not status or inquiry.is_unchanged(status) or probe_mount(inquiry, status.path).fault:
            continue
        if fault := _other_rights(inquiry, status):
            return fault
    return None


def _other_rights(inquiry: Inquiry, status: PathStatus) -> Fault | None:
    """Return a fault if a path has another owner or mode than on a peer.  In each pair below, this node comes first."""
    on_peer = inquiry.on_peer(status.path)
    if on_peer is None:
        return None
    peer, good = on_peer
    rights = owner_and_mode_of(status), owner_and_mode_of(good)
    if None in rights or rights[0] == rights[1]:
        return None
    words = {"path": status.path, "node": inquiry.node, "peer": peer}
    owners = [f"{side.owner}:{side.group}" for side in (status, good)]
    modes = [f"{side.mode:03o}" for side in (status, good)]
    commands = []
    instruction = Phrase("Give {path} on {node} the owner and mode that it has on {peer}:", **words)
    title = Phrase("{path} has mode {own} instead of {good}", own=modes[0], good=modes[1], **words)
    if owners[0] != owners[1]:
        title = Phrase("{path} belongs to {own} instead of {good}", own=owners[0], good=owners[1], **words)
        if tree := tree_to_give_back(inquiry, status, peer, good):
            place = {"path": tree, "node": inquiry.node, "account": good.owner}
            instruction = Phrase("Make {account} the owner of the files in {path} on {node}:", **place)
            commands.append(repairs.GIVE_ALL_TO.fill(owner=status.owner, account=owners[1], path=tree))
        else:
            commands.append(repairs.SET_OWNER.fill(owner=good.owner, group=good.group, path=status.path))
    if modes[0] != modes[1]:
        commands.append(repairs.SET_MODE.fill(mode=modes[1], path=status.path))
    differs = Phrase("{path} is {own} on {node}, and {good} on {peer}.", own=rights[0], good=rights[1], **words)
    part = inquiry.difference(differs, status.source, good.source)
    account = service_account(inquiry)
    name = account.name if account else None
    step = Step.run(instruction, *commands)
    if mount := mount_only_on(inquiry, peer, status.path):
        step = step_to_mount_as_on(inquiry, peer, mount)
    elif not may_restore_from(inquiry, status, peer, name):
        step = _step_without_change(inquiry, status.path, name)
    steps = inquiry.on_node(step)
    return Fault(POSSIBLE, status.path, title, (part,), steps, kind="no-access", is_new=True, needs_node=True)


def foreign_owner_fault(inquiry: Inquiry) -> Fault | None:
    """Return a fault if a data directory has entries that another account owns and the service cannot write."""
    account = service_account(inquiry) if inquiry.reports(Error.DENIED) else None
    if account is None or account.uid == 0:
        return None
    paths = [*message.paths for message in inquiry.messages]
    entry_groups = system_of(inquiry.data, inquiry.node).folder_entries  # one for each owner and mode
    for entry_group in sorted(entry_groups, key=lambda entries: is_other_account(entries.owner, account.name)):
        folder = status_of(inquiry.data, inquiry.node, entry_group.folder)
        is_relevant = any(is_below(path, entry_group.folder) for path in paths) or not paths
        if not is_relevant or not folder or is_system_directory(entry_group.folder):
            continue
        is_foreign = folder.owner == account.name and entry_group.owner != account.name
        group_and_other_bits = entry_group.mode[4:]  # of "-rw-r--r--"
        if is_foreign and "w" not in group_and_other_bits:
            return _foreign_entries_fault(inquiry, account, entry_group)
    return None


def _foreign_entries_fault(inquiry: Inquiry, account: Account, entry_group: FolderEntries) -> Fault:
    folder, owner = entry_group.folder, entry_group.owner
    words = {"path": folder, "owner": owner, "account": account.name, "node": inquiry.node}
    entry_groups = system_of(inquiry.data, inquiry.node).folder_entries
    count = sum(each.number for each in entry_groups if each.folder == folder and each.owner == owner)
    fact = Phrase(
        "{path} belongs to {account}, but {owner} owns {count} of the entries in it on {node}.", count=count, **words
    )
    part = inquiry.fact(fact, entry_group.source)
    if uid_fault := _uid_mismatch_fault(inquiry, account, folder):
        return uid_fault._replace(parts=(part, *uid_fault.parts))
    title = Phrase("files in {path} belong to {owner} instead of {account}", **words)
    instruction = Phrase("Make {account} the owner of the files in {path} on {node}:", **words)
    step = Step.run(instruction, repairs.GIVE_ALL_TO.fill(**words))
    if not may_take_entries(inquiry, folder, owner, account.name):
        step = _step_without_change(inquiry, folder, account.name)
    return Fault(LIKELY, folder, title, (part,), inquiry.on_node(step))


@per_inquiry  # called for every path in the configuration
def service_account(inquiry: Inquiry) -> Account | None:
    """Return the account under which the service runs: by a parameter, its unit or its configuration, else by its name."""
    data, node = inquiry.data, inquiry.node
    settings = {**defaults_of(data, inquiry.trouble), **inquiry.parameters}
    names = [value for name, value in settings.items() if value and ACCOUNT_PARAMETER.search(name)]
    if unit := unit_name(inquiry.trouble.agent):
        names += [user.value for user in unit_on(data, node, unit).all("User")[-1:] if user.value]
    names += [match[1] for line in service_lines(inquiry) if (match := _RUNS_AS.fullmatch(line.text))]
    owners = {status.owner: status for status in statuses_of(data, node).values()}
    by_name = sorted(inquiry.service_names & (owners.keys() - {"root"})) if inquiry.trouble.failure else []
    for name in dict.fromkeys(names or by_name):
        account = user_account_of(data, node, name)
        if account is None and name in owners:
            return Account(name, exists=True, source=owners[name].source, uid=0 if name == "root" else None)
        if account and account.exists:
            return account
    return None


def _group_membership_fault(inquiry: Inquiry, name: str, group: str, path: str) -> Fault | None:
    """Return a fault if an account lacks the group of a path, but has it on a peer."""
    account = user_account_of(inquiry.data, inquiry.node, name)
    if account is None or not account.groups or group in account.groups:
        return None
    for peer in inquiry.peers:
        if (other := user_account_of(inquiry.data, peer, name)) and group in other.groups:
            words = {"account": name, "group": group, "path": path, "node": inquiry.node, "peer": peer}
            title = Phrase("the permissions of {path} deny {account} access", **words)
            differs = Phrase("{account} is in the group {group} on {peer}, but not on {node}.", **words)
            sentence = Phrase("Add {account} to the group {group} on {node}, as on {peer}:", **words)
            fix = inquiry.on_node(Step.run(sentence, repairs.ADD_TO_GROUP.fill(group=group, name=name)))
            part = inquiry.difference(differs, account.source, other.source)
            return Fault(POSSIBLE, path, title, (part,), fix, kind="no-access")
    return None


def _uid_mismatch_fault(inquiry: Inquiry, account: Account, path: str) -> Fault | None:
    """Return a fault if a path is on shared storage and the account has a different UID on another node."""
    data = inquiry.data
    if not provider_of(data, path, inquiry.resource):
        return None
    for node in cluster_nodes(data):
        other = user_account_of(data, node, account.name)
        if other and None not in (other.uid, account.uid) and other.uid != account.uid:
            words = {"account": account.name, "node": inquiry.node, "peer": node, "path": path}
            numbers = {"own": str(account.uid), "other": str(other.uid)}
            differs = Phrase("{account} has the user ID {own} on {node}, and {other} on {peer}.", **words, **numbers)
            step = Step(
                Phrase(
                    "Give {account} the same user ID on all nodes. Do not change the owner of {path} before that: it is on"
                    " shared storage, so a new owner would lock {peer} out.",
                    **words,
                )
            )
            title = Phrase("{account} has another user ID on this node, so it may not use {path}", **words)
            parts = (inquiry.difference(differs, account.source, other.source),)
            return Fault(LIKELY, path, title, parts, (step,))
    return None
