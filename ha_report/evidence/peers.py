"""What a replicated service logged on its other nodes: the donor or the primary often has the reason."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_promotable
from ha_report.common.times import end_of_moment
from ha_report.evidence.clues import passage_clues
from ha_report.evidence.routine import reports_trouble
from ha_report.evidence.said import first_of_each_shape, in_own_logs, is_usual, said_in
from ha_report.evidence.statements import reports_crash
from ha_report.evidence.troubles.model import Trouble
from ha_report.logs.lines.message_form import is_shutdown_request
from ha_report.logs.reader.merged_logs import nodes_of
from ha_report.results.trouble_evidence import Clue

_MAX_CLUES = 2  # of each peer


def with_peer_clues(data: ClusterData, trouble: Trouble, own: tuple[Clue, ...]) -> tuple[Clue, ...]:
    """Add the peers' complaints to a server's own words.  If it crashed or was shut down, they only show that it is gone."""
    of_peers = _peer_clues(data, trouble, len(own))
    if of_peers and _was_shut_down(data, trouble):
        own = tuple(clue._replace(is_minor=False) if is_shutdown_request(clue.text) else clue for clue in own)
        of_peers = tuple(clue._replace(is_minor=True) for clue in of_peers)
    elif of_peers and trouble.operation == "monitor" and any(map(reports_crash, said_in(data, trouble))):
        of_peers = tuple(clue._replace(is_minor=True) for clue in of_peers)
    return own + of_peers


def _peer_clues(data: ClusterData, trouble: Trouble, first_rank: int) -> tuple[Clue, ...]:
    """Return the complaints in the peers' own logs during a trouble, each with its node before the program."""
    if not (trouble.period and trouble.node and trouble.resource and is_promotable(data, trouble.resource)):
        return ()
    clues = []
    for peer in sorted(node for node in nodes_of(data) if node and node != trouble.node):
        logged = (message for message in in_own_logs(data, trouble, peer, trouble.period) if message.node == peer)
        complaints = first_of_each_shape(filter(reports_trouble, logged))
        found = passage_clues([message for message in complaints if not is_usual(data, trouble, message)])
        clues += [clue._replace(program=f"{peer} {clue.program}") for clue in found if clue.rank < _MAX_CLUES]
    return tuple(clue._replace(rank=rank) for rank, clue in enumerate(clues, first_rank))


def _was_shut_down(data: ClusterData, trouble: Trouble) -> bool:
    """Say whether a server was asked to end before its monitor failed.  The cluster's own stop can be in that second."""
    if trouble.operation != "monitor" or trouble.time_us is None:
        return False
    earlier = (message for message in said_in(data, trouble) if end_of_moment(message.time_us) <= trouble.time_us)
    return any(is_shutdown_request(message.text) for message in earlier)
