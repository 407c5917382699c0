"""What a replicated service logged on its other nodes: the donor or the primary often has the reason."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_promotable
from ha_report.evidence.clues import passage_clues
from ha_report.evidence.said import first_of_each_shape, in_own_logs, is_usual
from ha_report.logs.reader.merged_logs import nodes_of
from ha_report.logs.reader.routine import reports_trouble
from ha_report.results.trouble_evidence import Clue
from ha_report.troubles.model import Trouble

_MAX_CLUES = 2  # of each peer


def peer_clues(data: ClusterData, trouble: Trouble, first_rank: int) -> tuple[Clue, ...]:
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
