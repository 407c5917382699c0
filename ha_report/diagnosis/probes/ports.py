"""The probe of ports: who holds one that a service needs, and why a connection to one was refused."""

from collections.abc import Iterator

from ha_report.cluster.config.constraint_graph import is_linked, outermost_resource
from ha_report.cluster.config.lookups import configurations
from ha_report.cluster.model.configuration import ListeningPort
from ha_report.cluster.model.core import Source, has_name
from ha_report.cluster.nodes.node_lookups import listener_on, listeners_on
from ha_report.cluster.nodes.node_network import network_at
from ha_report.cluster.nodes.service_config_differences import config_files
from ha_report.cluster.nodes.service_needs import needs_of, resource_pids
from ha_report.cluster.nodes.unit_setup import unit_name, unit_on
from ha_report.cluster.service_names import matches_program_name, service_names
from ha_report.cluster.time_tolerances import ONE_TRANSITION
from ha_report.common.phrases import format_time
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking, system
from ha_report.diagnosis.advice.constraints import add_order
from ha_report.diagnosis.advice.tools_and_versions import has_systemd
from ha_report.diagnosis.probes.inquiry import NOT_KNOWN, Fault, Inquiry, ProbeResult, broken, sound
from ha_report.diagnosis.probes.service_config import config_line_parts, line_number_text, service_lines
from ha_report.history.last_state import cluster_nodes
from ha_report.history.nodes.last_look import listed_process
from ha_report.history.nodes.process_names import process_name
from ha_report.history.run_intervals import run_intervals_of
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE
from ha_report.logs.lines.named_things import Error, Message
from ha_report.results.step import Step, Steps

_ANY_ADDRESS = ("0.0.0.0", "::", "*", "")  # noqa: S104 - not bound
_LISTENS = lazy_compile(r"(?i)listen|bind|port\b|socket|accept")
_NUMBER = lazy_compile(r"(?:(?<![\w./-])|(?<= -p))\d{2,5}(?![\w./-])")
_CANNOT_LISTEN = lazy_compile(r"(?i)(?:not|n't|unable to|failed to) (?:bind|listen)|\b(?:bind|listen)\S* failed")
_CLIENT_WORDS = lazy_compile(r"(?i)connect|reach|answer|respond|repl[yi]|peer|remote|upstream|look ?up|resol[uv]")


def probe_port(inquiry: Inquiry, port: int, like: ListeningPort | None = None) -> ProbeResult:
    """Probe whether a port is free.  `like` is how the service listens where it works."""
    if not listeners_on(inquiry.data, inquiry.node):
        return NOT_KNOWN
    holder = holder_of(inquiry, port, like)
    if holder is None:
        return sound()
    name = holder.process or Phrase("another process")
    process = process_name(inquiry.data, inquiry.node, holder.process, holder.pid) if holder.process else name
    words = {"process": process, "node": inquiry.node, "port": str(port), "resource": inquiry.resource}
    fact = Phrase("On {node}, {process} is using port {port}, which {resource|the service} needs.", **words)
    listed = listed_process(inquiry.data, inquiry.node, holder.pid)
    owner_line = Source(listed.line.file, listed.line.line) if listed else None
    part = inquiry.fact(fact, holder.source, owner_line, like.source if like else None)
    verify = (
        Step.run(Phrase("Only the service itself may be listening on port {port}:", **words), networking.LISTENERS),
    )
    title = Phrase("its port {port} is already in use by {process}", port=str(port), process=name)
    culprit = process if holder.process else Phrase("that process")
    fix = _steps_to_free_port(inquiry, holder, culprit)
    return broken(
        Fault(POSSIBLE, str(port), title, parts=(part,), fix=fix, verify=inquiry.on_node(*verify), kind="port-taken")
    )


def holder_of(inquiry: Inquiry, port: int, like: ListeningPort | None) -> ListeningPort | None:
    """Return what listens on a port, with the protocol and at an address that the service would use."""
    listeners = listeners_on(inquiry.data, inquiry.node, port)
    if like is None:
        return next(iter(listeners), None)
    configured = needs_of(inquiry.data, inquiry.node, inquiry.resource).endpoints("binds")
    usable = {like.address, *(need.host for need in configured)}
    for listener in listeners:
        overlaps = listener.address in usable or is_on_all_addresses(listener) or is_on_all_addresses(like)
        if overlaps and listener.protocol == like.protocol:
            return listener
    return None


def port_faults(inquiry: Inquiry) -> Iterator[Fault | None]:
    """Report the processes that hold a port the service wants to listen on.

    Ports in client errors are meant to be in use.
    """
    confidence_by_port = {
        port: confidence
        for confidence, text in reversed([*inquiry.texts(Error.IN_USE)])
        for port in text.ports
        if confidence == CERTAIN or (confidence == LIKELY and _may_be_own_port(text))
    }
    if confidence_by_port:
        yield from (probe_port(inquiry, port).fault_with(confidence) for port, confidence in confidence_by_port.items())
    elif inquiry.reports(Error.IN_USE) or any(map(_is_about_listening, inquiry.messages)):
        yield from (probe_port(inquiry, port).fault_with(LIKELY) for port in _configured_ports(inquiry))


def _may_be_own_port(message: Message) -> bool:
    return bool(_LISTENS.search(message.words)) and not _CLIENT_WORDS.search(message.words)


def cannot_listen(message: Message) -> bool:
    """Say whether a message is about a port that is in use, or that a program could not open for no stated reason."""
    return (Error.IN_USE in message.errors and Error.LOCKED not in message.errors) or _is_about_listening(message)


def _is_about_listening(message: Message) -> bool:
    return not message.errors and bool(_CANNOT_LISTEN.search(message.words)) and not _CLIENT_WORDS.search(message.words)


def _configured_ports(inquiry: Inquiry) -> list[int]:
    """Return the possible ports in the parameters, the configuration and the command line of the service."""
    texts = [value for name, value in inquiry.parameters.items() if name.endswith(("port", "options"))]
    texts += [line.text for line in service_lines(inquiry) if _LISTENS.search(line.text)]
    if unit := unit_name(inquiry.trouble.agent):
        texts += [command.value for command in unit_on(inquiry.data, inquiry.node, unit).all("ExecStart")]
    ports = [int(number) for text in texts for number in _NUMBER.findall(text)]
    ports += [*text.ports for text in inquiry.context]
    # If the service has run beside a listener on another node, that listener is a server which it uses.
    shared = {
        (listener.port, listener.process) for peer in inquiry.peers for listener in listeners_on(inquiry.data, peer)
    }
    holders = filter(None, (listener_on(inquiry.data, inquiry.node, port) for port in dict.fromkeys(ports)))
    return [
        listener.port
        for listener in holders
        if (listener.port, listener.process) not in shared or _belongs_to_service(inquiry, listener)
    ]


def _steps_to_free_port(inquiry: Inquiry, holder: ListeningPort, process: str) -> Steps:
    """Return the steps to take a port from the process that holds it. For a socket unit, that process is systemd."""
    words = {"process": process, "node": inquiry.node, "port": str(holder.port)}
    if holder.pid == 1:
        instruction = Phrase(
            "A socket unit holds port {port} on {node}. Stop and disable it. This lists those units:", **words
        )
        return inquiry.on_node(Step.by_hand(instruction, system.SOCKET_UNITS))
    if holder.pid and _is_left_over(inquiry, holder):
        instruction = Phrase(
            "{process} is probably left over from the last run of {resource} on {node}. If so, kill it. To check:",
            resource=inquiry.resource,
            **words,
        )
        return inquiry.on_node(Step.by_hand(instruction, system.PROCESS.fill(pid=str(holder.pid))))
    if holder.pid and has_systemd(inquiry.data):
        instruction = Phrase(
            "Stop {process} on {node}, or give it another port. If it has a unit, disable that too. This shows the unit:",
            **words,
        )
        return inquiry.on_node(Step.by_hand(instruction, system.UNIT.fill(unit=str(holder.pid))))
    instruction = Phrase("Stop {process} on {node}, or give it another port. To identify it:", **words)
    command = system.PROCESS.fill(pid=str(holder.pid)) if holder.pid else networking.LISTENERS
    return inquiry.on_node(Step.by_hand(instruction, command))


def _is_left_over(inquiry: Inquiry, holder: ListeningPort) -> bool:
    """Say whether the holder is the service's own program, and the service last ran here just before it failed."""
    runs = [run for run in run_intervals_of(inquiry.data, inquiry.resource) if run.node == inquiry.node]
    period = inquiry.trouble.period
    if not runs or period is None or not _belongs_to_service(inquiry, holder):
        return False
    last = max(runs, key=lambda run: run.begin_us)
    if last.end_us is None:
        return False
    return period.begin_us - ONE_TRANSITION <= last.end_us <= period.end_us


def connection_faults(inquiry: Inquiry) -> Iterator[Fault | None]:
    """Report why a port on a cluster node refused a connection."""
    if inquiry.node != inquiry.trouble.node:
        return
    for message in inquiry.messages:
        if "refused" in message.words.lower():
            address = next(map(str, message.addresses), None)
            is_local = address is None and any(name in message.words for name in ("127.0.0.1", "localhost", "::1"))
            host = inquiry.node if is_local else _node_with_address(inquiry, address)
            yield from (_refused_connection_fault(inquiry, host, address, port) for port in message.ports if host)


def _node_with_address(inquiry: Inquiry, address: str | None) -> str | None:
    networks = ((node, network_at(inquiry.data, node, None)) for node in cluster_nodes(inquiry.data))
    return next((node for node, network in networks if address and network and network.find_address(address)), None)


def _refused_connection_fault(inquiry: Inquiry, host: str, address: str | None, port: int) -> Fault | None:
    listeners = [row for row in listeners_on(inquiry.data, host, port) if row.protocol.startswith("tcp")]
    if not listeners and address is None:
        return _absent_server_fault(inquiry, port)
    if not listeners or _belongs_to_service(inquiry, listeners[0]):
        return None
    wanted = [address] if address else ["127.0.0.1", "::1"]
    reached = (row for row in listeners if is_on_all_addresses(row) or _bound_address(row) in wanted)
    if listener := next(reached, None):
        return _start_order_fault(inquiry, host, listener)
    return _wrong_bind_address_fault(inquiry, host, address or "127.0.0.1", listeners[0])


def _absent_server_fault(inquiry: Inquiry, port: int) -> Fault | None:
    """Report a local server outside the cluster that only a peer runs.  An agent's client may mean its own service."""
    data = inquiry.data
    if not (inquiry.unit.name and listeners_on(data, inquiry.node)):
        return None
    for peer in inquiry.peers:
        managed = resource_pids(data, peer)
        for server in listeners_on(data, peer, port):
            if server.pid in managed or not server.process:
                continue
            owners = inquiry.resource, *_possible_owning_resources(inquiry, server)
            if not managed and any(peer in present_state(data).location(name).running for name in owners):
                continue  # the cluster may have started it
            words = {"port": str(port), "process": server.process, "node": inquiry.node, "peer": peer}
            title = Phrase("it connects to the local port {port}, where nothing listens", **words)
            differs = Phrase("{process} listens on port {port} on {peer}; nothing does on {node}.", **words)
            step = Step(Phrase("Start that server on {node}, unless it starts with the service.", **words))
            return Fault(CERTAIN, str(port), title, parts=(inquiry.difference(differs, server.source),), fix=(step,))
    return None


def _bound_address(listener: ListeningPort) -> str:
    return listener.address.partition("%")[0].strip("[]").removeprefix("::ffff:")


def is_on_all_addresses(listener: ListeningPort) -> bool:
    """Say whether a process listens on each address of its node."""
    return _bound_address(listener) in _ANY_ADDRESS


def _belongs_to_service(inquiry: Inquiry, listener: ListeningPort) -> bool:
    return _has_process_named(listener, inquiry.service_names)


def _has_process_named(listener: ListeningPort, names: frozenset[str]) -> bool:
    return listener.process is not None and matches_program_name(listener.process.lower(), names)


def _owning_resource(inquiry: Inquiry, listener: ListeningPort) -> str | None:
    """Return the resource that a listening process belongs to; None unless exactly one matches its name or port."""
    owners = _possible_owning_resources(inquiry, listener)
    return owners.pop() if len(owners) == 1 else None


def _possible_owning_resources(inquiry: Inquiry, listener: ListeningPort) -> set[str]:
    data = inquiry.data
    return {
        resource.id
        for configuration in configurations(data)
        for resource in configuration.resources
        if resource.agent and resource.id != inquiry.resource
        if _has_process_named(listener, service_names(data, resource.id, resource.agent))
        or resource.parameters.get("port") == str(listener.port)
    }


def _wrong_bind_address_fault(inquiry: Inquiry, host: str, address: str, listener: ListeningPort) -> Fault:
    server, bound = listener.process or Phrase("the server"), _bound_address(listener)
    name = _owning_resource(inquiry, listener) or server
    words = {"server": name, "address": address, "port": listener.port, "bound": bound, "node": host}
    title = Phrase("nothing listens on {address}:{port}, as {server} listens on {bound} only", **words)
    fact = Phrase("On {node}, {process} listens on {bound}:{port}.", process=server, **words)
    files = (file for path, file in config_files(inquiry.data, host).items() if (listener.process or "\0") in path)
    line = next((line for file in files for line in file.lines if has_name(line.text, bound)), None)
    step = Step(
        Phrase(
            "Make {server} listen on {address} in {place|its configuration} on {node}. Restart it through the cluster only if it runs there.",
            place=line and Phrase("line {line} of {path}", line=line_number_text(line), path=line.path),
            **words,
        )
    )
    parts = [inquiry.fact(fact, listener.source)]
    if line:
        parts += config_line_parts(inquiry._replace(node=host), line)
    verify = (
        Step.run(Phrase("{server} must be listening on {address}:{port}:", **words), networking.LISTENERS.on(host)),
    )
    return Fault(CERTAIN, f"{address}:{listener.port}", title, tuple(parts), fix=(step,), verify=verify)


def _start_order_fault(inquiry: Inquiry, host: str, listener: ListeningPort) -> Fault | None:
    """Report a missing order constraint, if the server is listening now but was still starting when the resource started."""
    data, period, owner = inquiry.data, inquiry.trouble.period, _owning_resource(inquiry, listener)
    if (
        owner is None
        or period is None
        or inquiry.trouble.operation != "start"
        or is_linked(data, "order", inquiry.resource, owner)
    ):
        return None
    runs = (run for run in run_intervals_of(data, owner) if run.node == host and run.first.is_exact)
    run = next((run for run in runs if period.begin_us < run.begin_us < period.end_us + ONE_TRANSITION), None)
    if run is None:
        return None
    words = {"resource": inquiry.resource, "server": owner, "port": listener.port, "node": host}
    fact = Phrase(
        "{server} listens on port {port}, but its start on {node} ended only at {time}.",
        time=format_time(run.begin_us),
        **words,
    )
    first, then = outermost_resource(data, owner), outermost_resource(data, inquiry.resource)
    if first == then or is_linked(data, "order", owner, inquiry.resource):
        return None  # a further constraint would contradict that order
    title = Phrase("it started before {server}, which it needs, as no order constraint makes it wait", **words)
    fix = (
        Step.run(Phrase("Make {resource} start after {server}:", **words), *add_order(data, first, inquiry.resource)),
    )
    return Fault(CERTAIN, owner, title, (inquiry.fact(fact, listener.source, run.source),), fix)
