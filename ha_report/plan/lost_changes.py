"""The step for changes to replicated data that no node has any more.

While a node may still have such changes, the plan saves that node's copy instead.
"""

from collections.abc import Iterable, Iterator

from ha_report.common.translation import Phrase
from ha_report.copies.data_warnings import DataRisk, DataWarning
from ha_report.results.step import Purpose, Step


def steps_after_losses(warnings: Iterable[DataWarning]) -> Iterator[Step]:
    """Yield a step for each of `warnings` that is about lost writes which no node has any more."""
    for warning in warnings:
        if warning.kind is DataRisk.LOST_WRITES and not warning.nodes:
            sentence = Phrase(
                "Keep the existing backups of {resource}. Have the owner of the data check which changes are missing,"
                " and enter them again.",
                resource=warning.resource,
            )
            yield Step(sentence, purpose=Purpose.PROTECT)
