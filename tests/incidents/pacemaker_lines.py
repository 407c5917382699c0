"""Lines of Pacemaker on the nodes blue and red, with times in seconds from midnight."""

from tests.support.timed_logs import line


def said(second, text, daemon="controld", node="blue"):
    return line(second, f"pacemaker-{daemon}[9]:  notice: {text}", node)


def idle(second):
    return said(second, "State transition S_TRANSITION_ENGINE -> S_IDLE")


def result(second, operation, outcome="ok", name="shop", node="blue"):
    return said(second, f"Result of {operation} operation for {name} on {node}: {outcome}", node=node)


def plan(second, text):
    return said(second, f"Actions: {text}", "schedulerd")
