"""What resource agents print, as the executor (lrmd, pacemaker-execd) and the controller log it.

Lines that an agent logs itself need no row: `parsers.logs.statements` keeps its errors.

Sources: cluster-glue lrm/lrmd/lrmd.c; Pacemaker lib/services/services_linux.c, and `log_executor_event()` of the controller.
"""

from parsers.logs.message_pattern import NAME, OPERATION_KEY, Pattern

PATTERNS = (
    # `signal_processes()` of heartbeat/Filesystem, before a file system that is in use is unmounted.
    # It tells more than the error before it: what keeps the file system busy is no process.
    Pattern(
        kind="agent-error",
        era="resource-agents 1.0 - 4.18, Filesystem",
        anchor=" were signalled",
        regex=r"^\s*(?P<reason>No processes on /\S+ were signalled.*)",
        example="No processes on /srv/data were signalled. force_unmount is set to 'true'",
        expect={"reason": "No processes on /srv/data were signalled. force_unmount is set to 'true'"},
    ),
    Pattern(
        kind="process-signalled",
        era="resource-agents 3.9.6 and later",
        anchor="sending signal ",
        regex=r"^\s*sending signal (?P<reason>[A-Z0-9]+) to:? (?:[^\s\d]\S* +)?(?P<value>\d+)\b(?! processes)",
        example="sending signal TERM to: root      2107     1  0 Nov22 ?        00:00:12 /usr/sbin/pacemakerd -f",
        expect={"reason": "TERM", "value": "2107"},
    ),
    Pattern(
        kind="process-signalled",
        era="resource-agents 4.11 and later, many processes",
        anchor="sent signal ",
        regex=r"^\s*sent signal (?P<reason>[A-Z0-9]+) to \d+ processes \[\s*(?!\s)(?P<value>[^\]]*\d)\s*\]",
        example="sent signal TERM to 3 processes [2107 3036 4100 ]",
        expect={"reason": "TERM", "value": "2107 3036 4100"},
    ),
    # crm_resource prints it below the result of an operation that was run by hand.
    Pattern(
        kind="output-by-hand",
        era="1.1.9 - 3.0",
        anchor="ocf-exit-reason:",
        regex=r"^\s*>?\s*(?:std(?:err|out): )?ocf-exit-reason:(?P<reason>.*\S)",
        example=" >  stderr: ocf-exit-reason:Setup problem: couldn't find command: nginx",
        expect={"reason": "Setup problem: couldn't find command: nginx"},
    ),
    Pattern(
        kind="agent-output",
        era="cluster-glue",
        anchor="RA output: (",
        regex=rf"RA output: \((?P<resource>{NAME}):(?P<operation>[a-z_]+):std(?:err|out)\) (?:ocf-exit-reason:(?P<reason>.*?)\s*$|(?P<value>.*))",
        example="RA output: (r_ip:start:stderr) ERROR: Cannot use default route w/o netmask [192.168.210.50]",
        expect={
            "resource": "r_ip",
            "operation": "start",
            "value": "ERROR: Cannot use default route w/o netmask [192.168.210.50]",
        },
    ),
    Pattern(
        kind="agent-output",
        era="1.1.8 - 2.0.3, executor",
        anchor="stderr",
        regex=rf"{OPERATION_KEY}:(?P<pid>\d+):stderr \[ (?:ocf-exit-reason:(?P<reason>.*?)|(?P<value>.*?))(?: \]|$)",
        example="operation_finished:\tr_ip_start_0:188:stderr [ ocf-exit-reason:[findif] failed ]",
        expect={
            "resource": "r_ip",
            "operation": "start",
            "interval_ms": "0",
            "pid": "188",
            "reason": "[findif] failed",
        },
    ),
    Pattern(
        kind="agent-output",
        era="2.0.4 - 3.0, executor",
        anchor="output [",
        regex=rf"{OPERATION_KEY}\[(?P<pid>\d+)\] error output \[ (?:ocf-exit-reason:(?P<reason>.*?)|(?P<value>.*?))(?: \]|$)",
        example="r_ip_start_0[151] error output [ ocf-exit-reason:[findif] failed ]",
        expect={
            "resource": "r_ip",
            "operation": "start",
            "interval_ms": "0",
            "pid": "151",
            "reason": "[findif] failed",
        },
    ),
    Pattern(
        kind="agent-output",
        era="1.1.10 - 2.1.2, controller",
        anchor="ocf-exit-reason:",
        regex=rf"(?<!\S)(?P<node>\S{{1,253}}?)-{OPERATION_KEY}:(?P<call>\d+)"
        # The last of several reasons is used.
        # The end is looked for first, and a reason ends with its line: a crafted line would be tried to its end from each word.
        r" \[ (?=.* \]).*ocf-exit-reason:(?P<reason>(?:(?!\\n| \]).)*)(?:\\n.*)? \]",
        example=r"node01-r_web_start_0:6 [ ocf-exit-reason:no httpd\nocf-exit-reason:environment is invalid\n ]",
        expect={
            "node": "node01",
            "resource": "r_web",
            "operation": "start",
            "interval_ms": "0",
            "call": "6",
            "reason": "environment is invalid",
        },
    ),
    Pattern(
        kind="agent-output",
        era="1.1.10 - 2.1.2, controller, without a reason",
        anchor=r"\n ]",
        regex=rf"(?<!\S)(?P<node>\S{{1,253}}?)-{OPERATION_KEY}:(?P<call>\d+) \[ (?!.{{0,4000}}ocf-exit-reason:)(?P<value>.{{0,4000}}?)(?:\\n)* \]\s*$",
        example=r"node01-r_web_start_0:6 [ the licence has expired\n ]",
        expect={
            "node": "node01",
            "resource": "r_web",
            "operation": "start",
            "interval_ms": "0",
            "call": "6",
            "value": "the licence has expired",
        },
    ),
    Pattern(
        kind="agent-output",
        era="2.1.3 - 3.0, controller",
        anchor="output [",
        regex=rf"(?<!\S){OPERATION_KEY}@(?P<node>\S+) output \[ (?:ocf-exit-reason:(?P<reason>.*?)|(?P<value>.*?))(?: \]|$)",
        example="r_ip_start_0@node02 output [ ocf-exit-reason:[findif] failed ]",
        expect={
            "resource": "r_ip",
            "operation": "start",
            "interval_ms": "0",
            "node": "node02",
            "reason": "[findif] failed",
        },
    ),
    Pattern(
        kind="output-truncated",
        era="2.1.9 - 3.0, executor",
        anchor=" (discarded ",
        regex=rf"Truncated {OPERATION_KEY} std(?:out|err) to \d+ bytes \(discarded (?P<value>\d+)\)",
        example="Truncated r_web_monitor_10000 stderr to 10485939 bytes (discarded 20480)",
        expect={"resource": "r_web", "operation": "monitor", "interval_ms": "10000", "value": "20480"},
    ),
)
