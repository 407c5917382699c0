"""Joins the recorder's clues and those of the logs."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_order import TimeRange
from ha_report.evidence.troubles.model import Trouble
from ha_report.evidence.waited.logged_clues import interrupted_work_clues, long_job_clues, shared_file_clues
from ha_report.evidence.waited.node_silence import NodeSilence
from ha_report.evidence.waited.recorded_clues import recorded_clues
from ha_report.evidence.waited.slow_runs import LastingWait
from ha_report.evidence.waited.wait_words import awaited
from ha_report.results.trouble_evidence import Clue


def waited_clues(
    data: ClusterData,
    trouble: Trouble,
    timed_out_run: TimeRange | None,
    wait: LastingWait | None,
    silence: NodeSilence | None,
) -> tuple[Clue, ...]:
    """Return the clues by rank.  Those of the logs are minor where the recorder names what was waited for."""
    clues = list(recorded_clues(data, trouble, wait, silence))
    if timed_out_run:
        if wait and wait.kind == "sleep":
            clues += shared_file_clues(data, trouble, timed_out_run, wait.chain[0].command)
        logged = (*long_job_clues(data, trouble, timed_out_run), *interrupted_work_clues(data, trouble, timed_out_run))
        clues += [clue._replace(is_minor=bool(wait and awaited(wait))) for clue in logged]
    return tuple(clue._replace(rank=rank) for rank, clue in enumerate(clues))
