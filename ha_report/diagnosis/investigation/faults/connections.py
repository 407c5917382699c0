"""Examines listening ports, to explain a refused connection or a service that is already running."""

from collections.abc import Iterator

from ha_report.diagnosis.advice import networking
from ha_report.diagnosis.advice.constraints import add_order
from ha_report.diagnosis.investigation.faults.inquiry import Fault, Inquiry
from ha_report.diagnosis.investigation.faults.ports_and_routes import steps_to_free_port
from ha_report.diagnosis.investigation.faults.service_config import config_line_parts
from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.cluster_config.constraint_graph import is_linked, outermost_resource
from ha_report.incident.cluster_config.lookups import configurations
from ha_report.incident.cluster_config.service_names import matches_program_name, service_names
from ha_report.incident.history.last_state import cluster_nodes, resource_location
from ha_report.incident.history.run_intervals import run_intervals_of
from ha_report.incident.model.configuration import ListeningPort
from ha_report.incident.model.core import has_name
from ha_report.incident.nodes.node_lookups import listeners_on
from ha_report.incident.nodes.node_network import network_at
from ha_report.incident.nodes.service_config_differences import config_files
from ha_report.incident.time_tolerances import ONE_TRANSITION
from ha_report.incident.wording.phrases import format_time
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.translation import Phrase

_ANY_ADDRESS = ("0.0.0.0", "::", "*", "")  # noqa: S104 - not bound
_ALREADY_RUNNING = lazy_compile(
    r"(?i)\b(?:is|already|address) in use|already running|another (?:instance|process|server)"
)


def connection_faults(inquiry: Inquiry) -> Iterator[Fault | None]:
    """Report why a port on a cluster node refused a connection, or which running copy of the service blocks its start."""
    for message in inquiry.messages if inquiry.node == inquiry.trouble.node else ():
        if "refused" in message.words.lower():
            address = next(map(str, message.addresses), None)
            is_local = address is None and any(name in message.words for name in ("127.0.0.1", "localhost", "::1"))
            host = inquiry.node if is_local else _node_with_address(inquiry, address)
            yield from (_refused_connection_fault(inquiry, host, address, port) for port in message.ports if host)
        elif inquiry.trouble.operation == "start" and _ALREADY_RUNNING.search(message.words) and not message.ports:
            yield _second_instance_fault(inquiry)


def _second_instance_fault(inquiry: Inquiry) -> Fault | None:
    """Report a process of the service that listens on a node where no resource accounts for it."""
    service_listeners = (
        listener
        for listener in listeners_on(inquiry.incident, inquiry.node)
        if listener.pid and _belongs_to_service(inquiry, listener)
    )
    copy = next((listener for listener in service_listeners if not _possible_owning_resources(inquiry, listener)), None)
    if copy is None or inquiry.node in resource_location(inquiry.incident, inquiry.resource).running:
        return None
    process = f"{copy.process} (pid {copy.pid})"
    fact = Phrase(
        "When the files were gathered, {process} listened on port {port} on {node}, where the cluster was not running {resource}.",
        process=process,
        port=str(copy.port),
        node=inquiry.node,
        resource=inquiry.resource,
    )
    title = Phrase("another {process} is already running there", process=copy.process)
    parts = (inquiry.fact(fact, copy.source),)
    return Fault(LIKELY, copy.process or "", title, parts, steps_to_free_port(inquiry, copy, process))


def _node_with_address(inquiry: Inquiry, address: str | None) -> str | None:
    networks = ((node, network_at(inquiry.incident, node, None)) for node in cluster_nodes(inquiry.incident))
    return next((node for node, network in networks if address and network and network.find_address(address)), None)


def _refused_connection_fault(inquiry: Inquiry, host: str, address: str | None, port: int) -> Fault | None:
    listeners = [row for row in listeners_on(inquiry.incident, host, port) if row.protocol.startswith("tcp")]
    if not listeners:
        return _missing_local_server_fault(inquiry, host, port)
    if _belongs_to_service(inquiry, listeners[0]):
        return None
    wanted = [address] if address else ["127.0.0.1", "::1"]
    reached = (row for row in listeners if is_on_all_addresses(row) or _bound_address(row) in wanted)
    if listener := next(reached, None):
        return _start_order_fault(inquiry, host, listener)
    return _wrong_bind_address_fault(inquiry, host, address or "127.0.0.1", listeners[0])


def _bound_address(listener: ListeningPort) -> str:
    return listener.address.partition("%")[0].strip("[]").removeprefix("::ffff:")


def is_on_all_addresses(listener: ListeningPort) -> bool:
    """Say whether a process listens on each address of its node."""
    return _bound_address(listener) in _ANY_ADDRESS


def _belongs_to_service(inquiry: Inquiry, listener: ListeningPort) -> bool:
    return matches_program_name((listener.process or "").lower(), inquiry.service_names)


def _owning_resource(inquiry: Inquiry, listener: ListeningPort) -> str | None:
    """Return the resource that a listening process belongs to; None unless exactly one matches its name or port."""
    owners = _possible_owning_resources(inquiry, listener)
    return owners.pop() if len(owners) == 1 else None


def _possible_owning_resources(inquiry: Inquiry, listener: ListeningPort) -> set[str]:
    incident, process = inquiry.incident, (listener.process or "").lower()
    return {
        resource.id
        for configuration in configurations(incident)
        for resource in configuration.resources
        if resource.agent and resource.id != inquiry.resource
        if matches_program_name(process, service_names(incident, resource.id, resource.agent))
        or resource.parameters.get("port") == str(listener.port)
    }


def _wrong_bind_address_fault(inquiry: Inquiry, host: str, address: str, listener: ListeningPort) -> Fault:
    server, bound = listener.process or Phrase("the server"), _bound_address(listener)
    name = _owning_resource(inquiry, listener) or server
    words = {"server": name, "address": address, "port": listener.port, "bound": bound, "node": host}
    title = Phrase("nothing listens on {address}:{port}, as {server} listens on {bound} only", **words)
    fact = Phrase("On {node}, {process} listens on {bound}:{port}.", process=server, **words)
    files = (file for path, file in config_files(inquiry.incident, host).items() if (listener.process or "\0") in path)
    line = next((line for file in files for line in file.lines if has_name(line.text, bound)), None)
    step = Phrase(
        "Make {server} listen on {address} in its configuration on {node}, and have the cluster restart it.",
        **words,
    )
    parts = inquiry.fact(fact, listener.source), *(config_line_parts(inquiry._replace(node=host), line) if line else ())
    verify = Phrase("{server} must be listening on {address}:{port}:", **words), networking.LISTENERS.on(host)
    return Fault(CERTAIN, f"{address}:{listener.port}", title, parts, (step,), verify)


def _start_order_fault(inquiry: Inquiry, host: str, listener: ListeningPort) -> Fault | None:
    """Report a missing order constraint, if the server is listening now but was still starting when the resource started."""
    incident, period, owner = inquiry.incident, inquiry.trouble.period, _owning_resource(inquiry, listener)
    if (
        owner is None
        or period is None
        or inquiry.trouble.operation != "start"
        or is_linked(incident, "order", inquiry.resource, owner)
    ):
        return None
    runs = (run for run in run_intervals_of(incident, owner) if run.node == host and run.first.is_exact)
    run = next((run for run in runs if period.begin_us < run.begin_us < period.end_us + ONE_TRANSITION), None)
    if run is None:
        return None
    words = {"resource": inquiry.resource, "server": owner, "port": listener.port, "node": host}
    fact = Phrase(
        "{server} listens on port {port}, but its start on {node} ended only at {time}.",
        time=format_time(run.begin_us),
        **words,
    )
    first, then = outermost_resource(incident, owner), outermost_resource(incident, inquiry.resource)
    if first == then or is_linked(incident, "order", owner, inquiry.resource):
        title = Phrase("it needs {server}, but is ordered to start before it", **words)
        fix: tuple[str, ...] = (
            Phrase("Change the group or the order constraint, so that {server} starts before {resource}.", **words),
        )
    else:
        title = Phrase("it started before {server}, which it needs, as no order constraint makes it wait", **words)
        fix = Phrase("Make {resource} start after {server}:", **words), *add_order(incident, first, inquiry.resource)
    return Fault(CERTAIN, owner, title, (inquiry.fact(fact, listener.source, run.source),), fix)


def _missing_local_server_fault(inquiry: Inquiry, host: str, port: int) -> Fault | None:
    """Report a server outside the cluster that runs on the other node, but not on this one."""
    for peer in inquiry.peers if host == inquiry.node and listeners_on(inquiry.incident, host) else ():
        for listener in listeners_on(inquiry.incident, peer, port):
            is_server = listener.process and listener.pid != 1 and listener.protocol.startswith("tcp")  # no socket unit
            if (
                is_server
                and not _belongs_to_service(inquiry, listener)
                and not _possible_owning_resources(inquiry, listener)
            ):
                words = {"process": listener.process, "port": port, "node": host, "peer": peer}
                differs = Phrase("{process} listens on port {port} on {peer}; on {node}, nothing does.", **words)
                step = Phrase("Start {process} on {node}, on port {port}, and have it start at boot.", **words)
                title = Phrase("{process} does not listen on port {port} there", **words)
                return Fault(LIKELY, str(port), title, (inquiry.difference(differs, listener.source),), (step,))
    return None
