"""Tells the user what a page holds, since it is often passed on unopened."""

_LINES_BY_CHOICE = {
    "none": "the cluster's events and settings, and the lines that it quotes",
    "incidents": "configuration files, cluster and system logs, errors of the affected services, and quoted lines",
    "nearby": "configuration files and every program's log lines around the incidents",
    "all": "configuration files and every program's log lines",
}


def page_contents_text(logs: str, *, is_masked: bool = True) -> str:
    """Return one line on a page that was written with this choice of --logs."""
    secrets = "" if is_masked else " Secrets are not masked."
    return f"The page contains {_LINES_BY_CHOICE[logs]}.{secrets} Review it before you share it."
