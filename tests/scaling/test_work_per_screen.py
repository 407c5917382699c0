"""The default screen does not read the logs around the earlier failures of unrelated services."""

from unittest import mock

import pytest

from benchmarks import service_cluster
from ha_report.answer.subject import Question
from ha_report.diagnosis.engine import findings_of
from ha_report.diagnosis.findings import equal_failures
from ha_report.evidence import said
from ha_report.reporting.screen_findings import findings_for_screen
from tests.support.cluster_data import data_of

pytestmark = pytest.mark.bulk


def test_only_the_messages_of_the_service_that_is_down_are_searched(tmp_path, monkeypatch):
    monkeypatch.setattr(equal_failures, "MAX_SHORT_SERIES", 1)  # so that a few days have long series
    [down] = service_cluster.make("days", 2, tmp_path)
    with data_of(tmp_path) as data, mock.patch.object(said, "voice_of", wraps=said.voice_of) as voice_of:

        def searched():
            return {call.args[1].resource for call in voice_of.call_args_list}

        findings_for_screen(data, Question())
        assert searched() == {down}
        findings_of(data)
        assert searched() > {down}
