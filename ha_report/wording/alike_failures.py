"""Reports the failures of several resources as one."""

from ha_report.common.translation import Phrase

MAX_TOLD_APART = 5  # so many resources that failed alike are still reported one by one


def failed_alike_sentence(names: str, first: str) -> Phrase:
    """Return the sentence that stands for the failures of the resources `names`."""
    return Phrase("{names} failed in the same way as {resource}", names=names, resource=first)
