"""`--trace` shows how a plan came about."""

from ha_report import demo
from ha_report.answer.subject import Question
from ha_report.diagnosis.engine import findings_of
from ha_report.masking.mask import Mask
from ha_report.plan.passes import PASSES
from ha_report.reporting.plan_trace import plan_trace_of
from tests.support.cluster_data import data_of


def test_the_trace_has_the_draft_and_what_each_pass_changes():
    with data_of(demo.path("outage")) as data:
        text = "\n".join(plan_trace_of(data, findings_of(data), Question(), Mask(data)))
    stages = dict(stage.split(":", 1) for stage in text.split("plan, ")[1:])
    assert list(stages) == ["draft", *PASSES]
    assert "+   $ crm_resource --cleanup --resource shop --node node02" in stages["draft"]
    assert "+   The cluster then starts shop on node01" in stages["rehearse"]
    assert stages["rejoin replicas"].strip() == "no change"
