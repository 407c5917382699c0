"""Finds the replaced words on which the cause rests, so that their owner can decide to keep them."""

from datetime import tzinfo
from pathlib import Path
from tempfile import TemporaryDirectory

from collectors.redaction.vocabulary.tokens import words_in
from ha_report.errors import UserError
from ha_report.reading.read_sources import read_cluster_data
from ha_report.reporting.sharing.public_copy import PublicNames, write_public_copy
from ha_report.reporting.sharing.shortest_copy import ReportSubject, incident_in_copy, subject_of
from reports.content.report_data import Report

_MAX_CANDIDATES = 8  # each costs a diagnosis


def words_for_cause(copy: Path, names: PublicNames, subject: ReportSubject, zone: tzinfo | None) -> list[str]:
    """Return the fewest words that `names` must keep for `copy` to give the cause of `subject`; none if no words do."""

    def gives_cause(kept: list[str]) -> bool:
        trial = names.keeping(kept)
        with TemporaryDirectory(dir=copy.parent) as folder:
            write_public_copy(copy, Path(folder), trial)
            try:
                with read_cluster_data([folder], zone, lambda _: None) as (data, _):
                    incident = incident_in_copy(data, subject.renamed(trial.of_name))
                    return subject_of(data, incident).verdict.cause == subject.verdict.cause
            except UserError:  # nothing can be read any more
                return False

    candidates = names.replaced_words("\n".join([subject.verdict.sentence, *subject.proof]))[:_MAX_CANDIDATES]
    if not candidates or not gives_cause(candidates):
        return []
    needed = candidates
    for word in candidates:
        others = [other for other in needed if other != word]
        if others and gives_cause(others):
            needed = others
    return needed


def quoted_words(report: Report, names: PublicNames) -> dict[str, str]:
    """Return the plain words that `names` has replaced in the headline of `report`, with their stand-ins."""
    words = {stand_in: word for word, stand_in in names.stand_ins.by_word.items()}
    quoted = (word for word in words_in(str(report.answer.main_headline.sentence)) if word.lower().startswith("word"))
    return {words[stand_in]: stand_in for stand_in in quoted if stand_in in words}
