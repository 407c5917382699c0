"""The lines by which the scanner notices the output of a command anywhere in a log, however long the log is."""

from parsers.recognise import IFCONFIG_HEADS, text_format
from parsers.text.later_outputs import LOG_LINE

_STATUS_LINES = ("Current DC: ", "Failed Resource Actions:", "Failed Actions:", "Failed actions:")
# Of the formats that parsers.recognise cannot tell from one line.
_OTHER_LINES = ("<cib ", "<crm_mon ", "<pacemaker-result ", "Loaded: loaded (", "icmp-block-inversion: ")
# Parts of lines that identify a format.  Few lines of a log have them.
_PARTS_OF_LINES = (
    "> mtu ", ">  mtu ", *(f" {head}:" for head in IFCONFIG_HEADS), " lladdr ", "default via ", " proto kernel", "bytes of data", "icmp_seq=",
    "totem {", "nodelist {", "uorum information", "Printing ring", "Printing link", "Local node ID", "Nodeid  ", "deadtime ", "Heartbeat is running",
    "primitive ", "Cluster Name:", " (class=", " Constraints:", "resource-agents", "clone_state ", "(msgwait)", "\tclear", "SBD_",
    ": cs:", " role:Primary", " role:Secondary", "resource r", "Netid ", "Active Internet", " cwd ", "PID ACCESS", "TIME CMD", "TIME COMMAND",
    "table inet ", "table ip ", "-A INPUT ", "Chain INPUT ", "Mounted on",
)  # fmt: skip
ANCHORS = tuple(text.encode() for text in (*_STATUS_LINES, *_OTHER_LINES, *_PARTS_OF_LINES))


def is_status_line(line: str) -> bool:
    """Say whether `line` names the DC or heads the failed actions, as only a status does."""
    return line.lstrip(" *").startswith(_STATUS_LINES)


def is_output_line(line: str) -> bool:
    """Say whether `line` is of a configuration, or of a command such as `ip` or `ping`."""
    if LOG_LINE.match(line):
        return False
    return line.lstrip().startswith(_OTHER_LINES) or text_format(line) is not None
