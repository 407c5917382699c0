"""Operations of resource agents, as the executor (lrmd, pacemaker-execd) logs them: started, ended, timed out, killed.

Sources: cluster-glue lrm/lrmd/lrmd.c and lib/clplumbing/proctrack.c (1.0); Pacemaker lrmd/lrmd.c, daemons/execd/execd_commands.c,
lib/services/services_linux.c.
"""

from parsers.logs.message_pattern import NAME, OPERATION_KEY, Pattern

PATTERNS = (
    Pattern(
        kind="operation-started",
        era="cluster-glue 1.0.9 and later",
        anchor="rsc:",
        regex=rf"^\s*rsc:(?P<resource>{NAME}) (?P<operation>[a-z_]+)\[(?P<call>\d+)\] \(pid (?P<value>\d+)\)",
        example="rsc:r_ip stop[4] (pid 212)",
        expect={"resource": "r_ip", "operation": "stop", "call": "4", "value": "212"},
    ),
    Pattern(
        kind="operation-started",
        era="cluster-glue up to 1.0.8",
        anchor="rsc:",
        regex=rf"^\s*rsc:(?P<resource>{NAME}):(?P<call>\d+): (?P<operation>[a-z_]+)\s*$",
        example="rsc:r_ip:3: start",
        expect={"resource": "r_ip", "call": "3", "operation": "start"},
    ),
    Pattern(
        kind="operation-started",
        era="1.1.8 - 3.0",
        anchor="rsc:",
        regex=rf"^\W*(?:\w+:\s+)?executing - rsc: ?(?P<resource>{NAME}) action:(?P<operation>[a-z_]+) call_id:(?P<call>\d+)",
        example="executing - rsc:mysql action:start call_id:18",
        expect={"resource": "mysql", "operation": "start", "call": "18"},
    ),
    Pattern(
        kind="operation-ended",
        era="cluster-glue 1.0.9 and later",
        anchor=" exited with return code",
        regex=rf"operation (?P<operation>[a-z_]+)\[(?P<call>\d+)\] on (?P<resource>{NAME}) for client \d+: pid (?P<value>\d+)"
        r" exited with return code (?P<rc>\d+)",
        example="operation start[3] on r_ip for client 129: pid 212 exited with return code 1",
        expect={"operation": "start", "call": "3", "resource": "r_ip", "value": "212", "rc": "1"},
    ),
    Pattern(
        kind="operation-ended",
        era="1.1.8 - 2.0.3",
        anchor="rsc:",
        regex=rf"finished - rsc: ?(?P<resource>{NAME}) action:(?P<operation>[a-z_]+) call_id:(?P<call>\d+)\s+(?:pid:(?P<value>\w+) )?"
        r"exit-code:(?P<rc>\d+)(?: exec-time:(?P<exec_ms>\d+)ms)?",
        example="finished - rsc:mysql action:start call_id:18 pid:3107 exit-code:5 exec-time:35ms queue-time:0ms",
        expect={"resource": "mysql", "operation": "start", "call": "18", "value": "3107", "rc": "5", "exec_ms": "35"},
    ),
    Pattern(
        kind="operation-ended",
        era="2.0.4 - 3.0",
        anchor=" exited with status",
        regex=rf"(?P<resource>{NAME}) (?P<operation>[a-z_]+) \(call (?P<call>\d+)(?:, PID (?P<value>\d+))?\) exited with status (?P<rc>\d+)"
        r"(?: \((?P<reason>(?!execution time).*?)\))? \(execution time (?P<exec>[\d.]+(?:ms|s|m|h)?)",
        example="r_sap start (call 21, PID 4120) exited with status 7 (execution time 23.488s)",
        expect={
            "resource": "r_sap",
            "operation": "start",
            "call": "21",
            "value": "4120",
            "rc": "7",
            "exec": "23.488s",
        },
    ),
    Pattern(
        kind="operation-ended",
        era="2.0.4 - 3.0, not finished",
        anchor="could not be executed",
        regex=rf"(?P<resource>{NAME}) (?P<operation>[a-z_]+) \(call (?P<call>\d+)(?:, PID (?P<value>\d+))?\) could not be executed:"
        r" (?P<status>[A-Za-z ]*[A-Za-z])(?: \((?P<reason>.*?)\))?(?: \(execution time (?P<exec>[\d.]+(?:ms|s|m|h)?).*)?\s*$",
        example="r_delay start (call 6, PID 187) could not be executed: Timed Out (Resource agent did not complete within 5s) (execution time 5.001s)",
        expect={
            "resource": "r_delay",
            "operation": "start",
            "call": "6",
            "value": "187",
            "status": "Timed Out",
            "reason": "Resource agent did not complete within 5s",
            "exec": "5.001s",
        },
    ),
    Pattern(
        kind="agent-timeout",
        era="cluster-glue",
        anchor=") timed out",
        regex=rf"(?P<resource>{NAME}):(?P<operation>[a-z_]+) process \(PID (?P<value>\d+)\) timed out",
        example="r_delay:start process (PID 372) timed out (try 1).  Killing with signal SIGTERM (15).",
        expect={"resource": "r_delay", "operation": "start", "value": "372"},
    ),
    Pattern(
        kind="agent-timeout",
        era="1.1.8 - 2.0.3",
        anchor=" - timed out ",
        regex=rf"^\W*(?:\w+:\s+)?{OPERATION_KEY}:(?P<value>\w+) - timed out after (?P<timeout_ms>\d+)ms",
        example="rsc_SAPHANA_DB01_start_0:2217 - timed out after 3600000ms",
        expect={
            "resource": "rsc_SAPHANA_DB01",
            "operation": "start",
            "interval_ms": "0",
            "value": "2217",
            "timeout_ms": "3600000",
        },
    ),
    Pattern(
        kind="agent-timeout",
        era="1.1.8 - 2.0.3, first word of it",
        anchor=") timed out",
        regex=rf"{OPERATION_KEY} process \(PID (?P<value>\d+)\) timed out",
        example="child_timeout_callback: \tr_app_monitor_3000 process (PID 169) timed out",
        expect={"resource": "r_app", "operation": "monitor", "interval_ms": "3000", "value": "169"},
    ),
    Pattern(
        kind="agent-timeout",
        era="2.0.4 - 3.0",
        anchor="] timed out after ",
        regex=rf"{OPERATION_KEY}\[(?P<value>\d+)\] timed out after (?P<timeout_ms>\d+)ms",
        example="r_app_monitor_3000[170] timed out after 4000ms",
        expect={
            "resource": "r_app",
            "operation": "monitor",
            "interval_ms": "3000",
            "value": "170",
            "timeout_ms": "4000",
        },
    ),
    Pattern(
        kind="agent-timeout",
        era="cluster-glue, end of the operation",
        anchor=" for client ",
        regex=rf"operation (?P<operation>[a-z_]+)\[(?P<call>\d+)\] on (?:\S+::)?(?P<resource>{NAME}) for client \d+(?:: pid (?P<value>\d+)|, its parameters: .* : pid \[\d+\]) timed out",
        example="operation start[3] on r_delay for client 122: pid 372 timed out",
        expect={"operation": "start", "call": "3", "resource": "r_delay", "value": "372"},
    ),
    Pattern(
        kind="process-unkillable",
        era="1.1.8 - 3.0",
        anchor=") will not die",
        regex=rf"{OPERATION_KEY} process \(PID (?P<value>\d+)\) will not die",
        example="r_db_monitor_60000 process (PID 2254) will not die!",
        expect={"resource": "r_db", "operation": "monitor", "interval_ms": "60000", "value": "2254"},
    ),
    Pattern(
        kind="agent-killed",
        era="1.1.8 - 2.0.3",
        anchor="minated with signal",
        regex=rf"^\W*(?:\w+:\s+)?{OPERATION_KEY}:(?P<pid>\d+) - terminated with signal (?P<value>\d+)",
        example="operation_finished:\tr_app_start_0:1306 - terminated with signal 9",
        expect={"resource": "r_app", "operation": "start", "interval_ms": "0", "pid": "1306", "value": "9"},
    ),
    Pattern(
        kind="agent-killed",
        era="2.0.4 - 3.0",
        anchor="minated with signal",
        regex=rf"^\W*(?:\w+:\s+)?{OPERATION_KEY}\[(?P<pid>\d+)\] terminated with signal (?P<value>\d+)",
        example="r_quiet_start_0[1306] terminated with signal 9 (Killed)",
        expect={"resource": "r_quiet", "operation": "start", "interval_ms": "0", "pid": "1306", "value": "9"},
    ),
    # A timeout ends in the same line: the first word of it is of kind agent-timeout.
    Pattern(
        kind="agent-killed",
        era="cluster-glue",
        anchor="killed by signal",
        regex=rf"^\W*(?:\w+:\s+)?Managed (?P<resource>{NAME}):(?P<operation>[a-z_]+) process (?P<pid>\d+) killed by signal (?P<value>\d+)",
        example="Managed r_app:start process 349 killed by signal 9 [SIGKILL - Kill, unblockable].",
        expect={"resource": "r_app", "operation": "start", "pid": "349", "value": "9"},
    ),
    # With debug 1 only; a probe's "not running" is a warning here, too.
    Pattern(
        kind="agent-exited",
        era="cluster-glue up to 1.0.8",
        anchor=" exited with return code",
        regex=rf"^\W*(?:\w+:\s+)?Managed (?P<resource>{NAME}):(?P<operation>[a-z_]+) process (?P<pid>\d+) exited with return code (?P<rc>\d+)",
        example="Managed r_ip:monitor process 349 exited with return code 7.",
        expect={"resource": "r_ip", "operation": "monitor", "pid": "349", "rc": "7"},
    ),
    Pattern(
        kind="agent-exited",
        era="2.0.4 - 3.0",
        anchor=" exited with status",
        regex=rf"{OPERATION_KEY}\[(?P<pid>\d+)\] exited with status (?P<rc>\d+)",
        example="r_ip_start_0[151] exited with status 1",
        expect={"resource": "r_ip", "operation": "start", "interval_ms": "0", "pid": "151", "rc": "1"},
    ),
)
