"""All time tolerances, in microseconds: one for each physical reason why two related times differ.

Choose one by its reason, never by its value, and add one only for a new reason.  Where a comment names a function, the
cluster's settings can lengthen the tolerance: call that function of `configured_tolerances.py` instead.
"""

from ha_report.common.times import DAY, HOUR, MILLISECOND, MINUTE, SECOND

# Clocks and time zones

ROUNDING = SECOND  # many logs have no fractions of a second
CLOCK_SKEW = 2 * SECOND  # between the clocks of healthy nodes, rounding included
NOTABLE_CLOCK_SKEW = 5 * SECOND  # from here on, the events of two nodes appear in the wrong order
LARGE_CLOCK_SKEW = 2 * MINUTE  # of a clock that is not synchronised, as none is early in a boot
ZONE_STEP = 15 * MINUTE  # time zones differ by multiples of this
MAX_ZONE_OFFSET = 15 * HOUR  # no zone is farther from UTC
OFFSET_HOLDS_FOR = 2 * DAY  # summer time may have begun or ended since an older time was printed

# Logging

LOGGERS_APART = 200 * MILLISECOND  # each log stamps its own copy of a message
ONE_MOMENT = 3 * SECOND  # the programs of all nodes log one event within this time
LOG_LAG = 5 * SECOND  # until a line reaches a log on its own node
RELAYED_LOG_LAG = 10 * SECOND  # the same through another program, which buffers an agent's output or receives a log
LINES_OUT_OF_ORDER = MINUTE  # a writer holds lines back, as the kernel does until a logger starts
LARGEST_DISORDER = 10 * MINUTE  # even in a log of many hosts; if the time goes back further, a clock was set
PERIODIC_REPORT = MINUTE  # a program reports a lasting condition, such as a high load, at least this often
IDLE_LOG = 20 * MINUTE  # an idle Pacemaker still writes at each cluster-recheck-interval, by default 15 minutes
LONG_SILENCE = HOUR  # no running node is silent for so long, so its log has a gap

# Collecting

STATUS_AGE = 2 * SECOND  # a tool reads the status before it prints the time
RECORDER_TICKS = 6 * SECOND  # the recorder takes up to three ticks to note a change, and a reset loses as many
ONE_COLLECTION = MINUTE  # one program saves the statuses and busy logs of all nodes within this time
LONGEST_COLLECTION = 10 * MINUTE  # the same with large logs or slow nodes
COLLECTION_BY_HAND = HOUR  # people save the files of one node after the other

# Machines

LONGEST_BLIP = 5 * SECOND  # healthy machines are busy for so long
FASTEST_REBOOT = 20 * SECOND  # no kernel starts twice within this time, though a log can get its first lines twice
SHUTDOWN_DELAY = MINUTE  # a machine or a cluster that was told to stop runs on, and logs, for so long
LONGEST_BOOT = 5 * MINUTE  # for the firmware to reach the kernel, or the kernel to reach the cluster
HANG_NOTICED = 10 * MINUTE  # storage retries for minutes before the kernel or a service reports the hang

# Commands, jobs and services

PROCESS_REACTION = 2 * SECOND  # a running process acts on a signal or a request within this time
QUICK_COMMAND = 5 * SECOND  # from the start of an ordinary command or unit to its effect
SERVICE_STARTUP = 10 * SECOND  # a service is still starting for so long after it was reported as started
SLOW_COMMAND = 15 * SECOND  # the same as QUICK_COMMAND for a script that calls several tools, such as pcs or crm
LONG_JOB = HOUR  # most jobs end within this time
LONGEST_JOB = 12 * HOUR  # but a backup or an upgrade can take all night

# Membership

PROPAGATION_DELAY = 5 * SECOND  # until a result or a loss has reached all daemons on all nodes, and so the status
NEW_MEMBERSHIP = 10 * SECOND  # from corosync's first line about a new membership to Pacemaker's last
DEATH_NOTICED = 15 * SECOND  # until the clients and peers of a dead daemon notice; fencing takes longer
CAUSE_TO_SPLIT = 20 * SECOND  # from the report of a dead link or a stall to the membership that it splits
USUAL_LOSS_DETECTION = 30 * SECOND  # from the silence of a node or a link to its report: `loss_detection_us`
LOSS_REPORTED = MINUTE  # between the reports of several nodes and daemons on one loss
CONSENSUS_WAIT = 90 * SECOND  # until the others agree that a missing node is gone: `consensus_wait_us`
DAEMONS_RECONNECT = 2 * MINUTE  # daemons keep trying, and complaining, after a peer came or went
LONGEST_LOSS_DETECTION = 3 * MINUTE  # with the timeouts of a cluster over long distances: `longest_detection_us`
STACK_START_OR_STOP = 5 * MINUTE  # an orderly start or stop of the cluster on a node ends within this time
LONGEST_SHUTDOWN = 30 * MINUTE  # TimeoutStopSec of pacemaker.service: `longest_shutdown_us`

# Fencing

POWER_CYCLE = 30 * SECOND  # a fence device answers only when the machine is on again
FENCING_PENDING = (
    MINUTE  # a request stays in force for stonith-timeout, even if its node comes back; this is the default
)
ONE_FENCING = 2 * MINUTE  # from a request, or a device's answer, to the result: `one_fencing_us`

# The scheduler

ROUND_TRIP = 3 * SECOND  # a move to another node and back takes longer, unless its agent is very quick
FIRST_ELECTION = 30 * SECOND  # a controller that starts waits for a DC for dc-deadtime, by default 20 s, and then votes
SCHEDULER_RUN = 5 * SECOND  # from the scheduler's input to the last line of its plan
CLUSTER_REACTION = MINUTE  # until the cluster has acted on a failure, a probe or a change; see `attribute_reaction_us`
ONE_TRANSITION = 2 * MINUTE  # the actions of an ordinary plan end within this time
LONG_TRANSITION = 10 * MINUTE  # the same with slow resources, such as databases; see `longest_stop_us`

# Operations.  Use an operation's own duration or timeout if a file has it.

QUICK_RECOVERY = 10 * SECOND  # even a quick restart or promotion may not show in a status before this
MONITOR_RUN = SECOND  # an ordinary monitor; its interval counts from the end of the run before
REPLICA_RETRIES = 10 * SECOND  # until a replica that lost its primary has tried again, and logged why it failed
DEFAULT_TIMEOUT = 20 * SECOND  # Pacemaker's default
USUAL_TIMEOUT = MINUTE  # most agents may run for so long
REPLICATION_REPORTED = 2 * MINUTE  # until an agent reports that a replica follows, or no longer does
LONG_TIMEOUT = 20 * MINUTE  # the agents of databases may run for so long
LONGEST_OPERATION = HOUR  # no operation takes longer

# Causes and incidents

ONE_BURST = 20 * SECOND  # one fault makes a program repeat its error for so long
SIGN_TO_FAILURE = 30 * SECOND  # from an error, a job or a load that a log shows to the failure that it causes
SETTLED = 30 * SECOND  # after this time with its services running, the cluster's next trouble is a new incident
EFFECTS_APART = MINUTE  # the effects of one cause show within this time of each other, in any order
LASTING_STATE = MINUTE  # a state that holds for so long is more than a passing one
TROUBLE_ONSET = 2 * MINUTE  # a fault can be there for so long before a monitor finds it
RESTART_LOOP = 5 * MINUTE  # a service that fails again so soon after each restart has never really recovered
CAUSE_TO_EFFECT = 10 * MINUTE  # the longest chain from a command, a job or a fault to its last consequence
RETRY_PAUSE = 10 * MINUTE  # between the attempts of something that keeps failing
BASELINE_LOOK_BACK = 10 * MINUTE  # it takes so much of a log to show what is usual
RECURRENCE_PAUSE = HOUR  # the same failure or message after a longer pause is a new one
RECENT_PAST = DAY  # what is older no longer describes the present

# Readers

APPROXIMATE_TIME = 10 * SECOND  # times this close are one to a reader, and are shown with "about"
UNNOTICED_TROUBLE = 10 * MINUTE  # for this long, a machine may be in trouble before the cluster notices
WIDEST_RANGE = 5 * MINUTE  # bounds that are further apart no longer say when something happened
JUST_NOW = 5 * MINUTE  # whoever asks so soon after an outage may be asking about it
REMEMBERED_TIME = 30 * MINUTE  # people remember the time of an incident no better than this
AROUND_WINDOW = HOUR  # related lines may precede and follow the window that a user asks for
