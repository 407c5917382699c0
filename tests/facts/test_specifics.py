"""The typed specifics of facts, and the released columns that are derived from them."""

from enum import Enum
from typing import get_args

import pytest

from ha_report.cluster.model.client_path import Question
from ha_report.cluster.model.state_causes import Onset, PeriodCause
from ha_report.common.time_bounds import at
from ha_report.facts import specifics
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import (
    FailureMode,
    HoldCause,
    NamedJob,
    Operation,
    OperationFailure,
    Stall,
    StallSign,
    StopCause,
)

SAMPLES = {
    "mode": FailureMode.ERROR,
    "onset": Onset.LOST,
    "sign": StallSign.PAUSED,
    "seconds": 1.0,
    "question": Question.HELD,
}


def fact_with(kind, its_specifics):
    return Fact(kind, at(1), at(2), specifics=its_specifics)


def test_every_record_can_be_exported():
    records = {each for each in get_args(specifics.Specifics) if not issubclass(each, Enum)}
    for record in records:
        assert len(specifics.how_and_detail(record._make(SAMPLES.get(name) for name in record._fields))) == 2


def test_every_cause_of_a_period_is_a_cause_of_an_outage():
    assert {cause.value for cause in PeriodCause} <= {cause.value for cause in StopCause}


def test_an_agent_s_own_operation_is_exported_by_its_name():
    fact = fact_with(FactKind.FAILED, OperationFailure("resync", FailureMode.TIMED_OUT))
    assert fact.operation is Operation.OTHER
    assert fact.exported_columns() == {"how": "timed out", "detail": "resync"}


def test_notebooks_read_the_columns_as_attributes():
    fact = fact_with(FactKind.STALLED, Stall(StallSign.CPU_STUCK, 22.0))
    assert (fact.how, fact.detail) == ("cpu stuck", "22")


def test_equal_words_of_different_kinds_are_not_confused():
    assert fact_with(FactKind.JOB, NamedJob("start")).operation is None
    assert fact_with(FactKind.HELD, HoldCause.NO_QUORUM).stop_cause is None


def test_the_specifics_of_another_kind_are_refused():
    with pytest.raises(TypeError, match="kind job has no Stall"):
        fact_with(FactKind.JOB, NamedJob("backup")).specifics_as(Stall)
