"""Makes the plan of an answer: protect the data, restore each service, get the spares back, repair, prevent, verify."""

from ha_report.plan.draft import draft_of
from ha_report.plan.passes import PASSES
from ha_report.plan.request import PlanRequest
from ha_report.results.step import Steps


def plan_of(request: PlanRequest) -> Steps:
    """Return the plan for `request`."""
    _, steps = plan_stages(request)[-1]
    return steps


def plan_stages(request: PlanRequest) -> list[tuple[str, Steps]]:
    """Return the name and the steps of each stage of the plan for `request`: the draft, and then each pass."""
    draft = draft_of(request)
    steps = draft.steps
    stages = [("draft", steps)]
    for name, rewrite in PASSES.items():
        steps = tuple(rewrite(request, draft, steps))
        stages.append((name, steps))
    return stages
