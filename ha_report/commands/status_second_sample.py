"""Confirms the faults of addresses.  During a move, the CIB and the nodes disagree although nothing is wrong."""

import re
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from collectors import live_status
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.ip_addresses import address_resources
from ha_report.cluster.model.client_path import Question, Verdict
from ha_report.commands.login_options import Login
from ha_report.commands.status_queries import LiveState, NodeFiles, live_state, output_of
from ha_report.commands.status_samples import look_at, only_files, with_files
from ha_report.errors import UserError
from ha_report.files import bundle_format
from ha_report.files.bundle_format import ADDRESS_LOOK_FILE, DATABASES_FILE
from ha_report.files.destination import write_private
from ha_report.history.client_path.network import check_alone
from ha_report.history.client_path.paths import present_paths
from ha_report.history.nodes.address_look import unconfirmed_note
from ha_report.history.pending_operations import OPERATIONS_BY_ROLE
from ha_report.reading.read_sources import read_cluster_data

Fault = tuple[str, str, Question, Verdict]  # begins with the resource and its node

BETWEEN_SAMPLES_S = 2
_OPERATION = re.compile(rb"<lrm_rsc_op [^>]*>")
_CONTROLLER_STATE = re.compile(rb"\bS_[A-Z_]+\b")


def path_faults(data: ClusterData) -> frozenset[Fault]:
    """Return what is wrong with the paths of the running addresses, and any address that several nodes have.

    An address in the middle of its move has no path, but may be seen first on one node and then on the next.
    """
    faults = {*path.fault_keys for path in present_paths(data)}
    for resource, address in address_resources(data):
        if (check := check_alone(data, resource.id, address)).is_fault:
            faults.add((resource.id, min(check.nodes), check.question, check.verdict))
    return frozenset(faults)


def is_changing(data: ClusterData) -> bool:
    """Say whether a CIB has a pending operation."""
    return any(row.role in OPERATIONS_BY_ROLE for row in data.resources)


def has_stayed_settled(live: LiveState) -> bool:
    """Say whether no operation has run since the CIB was read, and none is due.

    Without record-pending, as before Pacemaker 2, only the DC knows of an operation under way.
    """
    dc = live.data.cluster.dc
    if dc is None or is_changing(live.data):
        return False
    try:
        state = _CONTROLLER_STATE.search(output_of(live.login, (*live_status.CONTROLLER_QUERY, dc)) or b"")
        cib = output_of(live.login, live_status.CIB_QUERY)
    except UserError:
        return False
    is_idle = state is None or state[0] == b"S_IDLE"  # only root may be able to ask
    return is_idle and cib is not None and _OPERATION.findall(cib) == _OPERATION.findall(live.cib)


@contextmanager
def confirmed_look(folder: Path, first: LiveState) -> Iterator[LiveState]:
    """Yield `first` if it shows no fault of an address.  Otherwise yield a second look, with only the faults that last."""
    if not (suspected := path_faults(first.data)):
        yield first
        return
    with ExitStack() as stack:
        second, lasting = stack.enter_context(
            _second_sample(folder, first.login, only_files(first.files, DATABASES_FILE))
        )
        live = second or first
        if doubted := _doubted_addresses(path_faults(live.data), suspected & lasting):
            node = min(live.files)  # the CIB may not know the asked node by the name that the user gave
            note = live.files[node].get(ADDRESS_LOOK_FILE, b"") + unconfirmed_note(doubted)
            live = stack.enter_context(with_files(folder, live, {node: {ADDRESS_LOOK_FILE: note}}))
        yield live


def _doubted_addresses(faults: frozenset[Fault], confirmed: frozenset[Fault]) -> set[str]:
    """Return the resources with an unconfirmed fault.  A mere difference casts no doubt on a confirmed break."""
    broken = {resource for resource, *_, verdict in faults & confirmed if verdict is Verdict.BROKEN}
    return {
        resource for resource, *_, verdict in faults - confirmed if verdict is Verdict.BROKEN or resource not in broken
    }


@contextmanager
def confirmed_bundle(bundle: Path, data: ClusterData, login: Login, look: LiveState | None) -> Iterator[ClusterData]:
    """Yield the `data` of a bundle that has just been collected, without the faults of addresses that do not last.

    Those of the earlier `look` are confirmed already.  If Pacemaker did not answer for that, the DC is asked now.
    """
    faults = path_faults(data)
    confirmed = path_faults(look.data) if faults and look else frozenset()
    if doubted := _doubted_addresses(faults, confirmed):
        asked = look.login if look else login._replace(from_node=data.cluster.dc or login.from_node)
        with _second_sample(bundle.parent, asked, {}) as (_, lasting):
            doubted = _doubted_addresses(faults, confirmed | lasting)
    if not doubted:
        yield data
        return
    _add_note(bundle, unconfirmed_note(doubted))
    with read_cluster_data([str(bundle)], None, lambda _: None) as (noted, _):
        noted.sources = data.sources
        yield noted


@contextmanager
def _second_sample(folder: Path, login: Login, kept: NodeFiles) -> Iterator[tuple[LiveState | None, frozenset[Fault]]]:
    """Yield the state a moment later, if Pacemaker still answers, and its faults, if the cluster is settled."""
    time.sleep(BETWEEN_SAMPLES_S)
    with ExitStack() as stack:
        live = None
        with suppress(UserError):
            live = stack.enter_context(live_state(folder, login))
        if live is None:
            yield None, frozenset()
            return
        files = look_at(live, addresses=True, databases=False)
        live = stack.enter_context(with_files(folder, live._replace(files=kept), files))
        faults = path_faults(live.data)
        yield live, faults if faults and has_stayed_settled(live) else frozenset()


def _add_note(bundle: Path, note: bytes) -> None:
    manifest = bundle_format.load(bundle)
    node = next(node for node in manifest.nodes if node.state != bundle_format.UNREACHABLE)
    write_private(bundle / node.name / ADDRESS_LOOK_FILE, note.decode())
    checksum = bundle_format.sha256_of([bundle / node.name / ADDRESS_LOOK_FILE])
    node.items.append(bundle_format.ItemRecord(ADDRESS_LOOK_FILE, bundle_format.OK, 0, len(note), checksum))
    (bundle / bundle_format.MANIFEST).unlink()
    manifest.save(bundle)
