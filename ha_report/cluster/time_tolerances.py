"""All time tolerances, each with its reason: in microseconds, or in seconds if the name ends in _S."""

from ha_report.common.times import SECOND

# Clocks and logs

ROUNDING = SECOND  # many logs have no fractions of a second
CLOCK_SKEW = 2 * SECOND  # between two nodes' lines about the same event, rounding included
ONE_MOMENT = 3 * SECOND  # the daemons of all nodes log one event within this time
ZONE_STEP = 900 * SECOND  # time zones differ by multiples of this
LOG_LINES_APART = 60 * SECOND  # daemons write their lines out of order by less than this
PERIODIC_REPORT = 60 * SECOND  # the controller reports a high load, and a logger its dropped lines, twice a minute
COLLECTION_DURATION = 600 * SECOND  # between the ends of logs that were gathered together
RECORDS_ACROSS_ZONES = 10 * SECOND  # between two records of one operation, apart from their zones
MAX_ZONE_OFFSET = 15 * 3600 * SECOND  # the time of a log can be off by this much, if its zone is not known
OFFSET_HOLDS_FOR = 2 * 86_400 * SECOND  # summer time may have begun or ended since an older time was printed
LARGE_CLOCK_SKEW = 120 * SECOND  # between the lines of two nodes about one operation, if their clocks differ
LOGGING_AFTER_STOP = 60 * SECOND  # a node keeps logging for a while after its cluster stopped or its shutdown began
FIRST_PLAUSIBLE_TIME = 1_072_915_200 * SECOND  # 2004; a clock without its battery starts in 1970, 1980 or 2000
CLOCKS_DIFFER_S = 5.0  # with a larger difference, the events of two nodes are in the wrong order
CLOCKS_FAR_APART_S = 60.0  # a larger difference is an error

# Statuses

STATUS_AGE = 2 * SECOND  # a status can be older than its time by this much
STATUS_UPDATE_DELAY = 5 * SECOND  # until a status surely shows a result, or that a node has left
INPUT_SAVED = 5 * SECOND  # from the time in a scheduler input to the line that names it
ONE_GATHERING = 60 * SECOND  # between the statuses, or the ends of busy logs, that one program gathered
GATHERING_BY_HAND = 3600 * SECOND  # people save the status of one node after the other

# Machines

SAME_BOOT = 120 * SECOND  # dmesg, wtmp, the journal and a syslog date the start of the kernel differently
KERNEL_REPLAYED = 20 * SECOND  # a log can get the kernel's first messages twice
LOGGER_TO_BOOT = 300 * SECOND  # in an orderly reboot, from the last line of the logger to the first of the kernel
CLUSTER_AFTER_BOOT = 300 * SECOND  # from the start of the kernel to that of the cluster
IMMEDIATE_SHUTDOWN_DELAY = 60 * SECOND  # from a request to the shutdown
SCHEDULED_SHUTDOWN_DELAY = 24 * 3600 * SECOND  # the same, if the request names a time of day
SHUTDOWN_ANNOUNCED = 5 * SECOND  # from the command of a program to the line about the shutdown that it asked for
LONGEST_SHUTDOWN = 1800 * SECOND  # TimeoutStopSec of pacemaker.service
DUMP_SAVED = 600 * SECOND  # kdump and pstore write a dump within this time of the panic, or of the next boot
STALL_REPORTED = 60 * SECOND  # the kernel reports a stuck processor again and again while it lasts
TIMEOUTS_TOGETHER = 120 * SECOND  # between the timeouts of several resources that have one cause
IO_ERROR_TO_TIMEOUT = 300 * SECOND  # from the first error of a disk or a file server to the first timeout
HANG_REPORTED = 600 * SECOND  # the kernel reports a blocked process only after minutes
DENIAL_TO_FAILURE = 30 * SECOND  # between a denial by a security module and the failure that it causes
LONGEST_UPGRADE = 3 * 3600 * SECOND  # of apt, which logs only when it began
BEFORE_KERNEL_BANNER_S = 5  # a logger and the kernel write some lines before the kernel's version

# Membership

NEW_MEMBERSHIP = 10 * SECOND  # from corosync's lines about a new membership to the last of Pacemaker's
LOSS_REPORTED = 60 * SECOND  # between the reports of several nodes and daemons on one loss
LONGEST_TOKEN = 180 * SECOND  # token and consensus timeouts of a cluster over long distances
SHUTDOWN_ESCALATION = 1200 * SECOND  # the default of shutdown-escalation, after which a shutdown is forced
DEADTIME = 90 * SECOND  # Heartbeat calls a node dead a deadtime after its shutdown
EARLIEST_JOIN = 10 * SECOND  # a node that started its cluster is a member after this time at the earliest
COROSYNC_TO_PACEMAKER_LOSS = 5 * SECOND  # from corosync's line with the id of a lost node to Pacemaker's with its name
MEMBERSHIP_COMPLETE = 90 * SECOND  # Pacemaker reports a loss that corosync logged once the new membership is complete
QUORUM_REGAINED = 5 * SECOND  # Heartbeat loses quorum only until the new membership is complete
CAUSE_TO_SPLIT = 20 * SECOND  # between a split and the lines about its cause, a link or a stall
AFTER_SPLIT = 120 * SECOND  # daemons that end this soon after a split do so because of it
DEATH_NOTICED = 15 * SECOND  # the other nodes notice a dead daemon within this time; fencing takes longer
DAEMON_OUTAGE = 120 * SECOND  # pacemakerd checks a hung daemon five times, and its clients reconnect as slowly
ORDERLY_STOP = 300 * SECOND  # an orderly stop of the cluster ends within this time
MESSAGE_TO_TRANSITION_END = 300 * SECOND  # a transition that ends later is not a reaction to the message
DC_GAP = 2 * SECOND  # a DC that is unset and set again within this time was the DC throughout
LINK_DETECTION_TIME = 30 * SECOND  # until a link counts as down or up, where no file has the token timeout
# A token rests on an idle ring for a fifth of its timeout, so it may have passed a node that much before the last one saw it.
TOKEN_HOLD_FACTOR = 1.25

# Fencing

MAX_FENCING_RETRY_GAP = 600 * SECOND  # between the attempts of one fencing
FENCING_PENDING = 60 * SECOND  # a node is fenced even if it came back after the request
FENCE_DEVICE_TO_RESULT = 120 * SECOND  # from the answer of a device, or the words of its agent, to the result
POWER_CYCLE = 30 * SECOND  # from the reset of a machine to the answer of the device, which waits until it is on again
FENCING_RESULT_SPREAD = 5 * SECOND  # between the lines of all nodes and daemons on one result
AGENT_BEFORE_RESULT = 90 * SECOND  # a fence agent writes while it runs, for up to its timeout
AGENT_AFTER_RESULT = 15 * SECOND  # and the fencer may log its output only afterwards

# Resources

ROUND_TRIP = 3 * SECOND  # too short for a resource to move to a node without a log, and back
RESTART_PAUSE = 5 * SECOND  # a resource that is enabled this soon after its stop is being restarted
PROMPT_START = 120 * SECOND  # from enabling a resource to the end of its start
LONGEST_OPERATION = 3600 * SECOND  # from the request for an operation to its result
CHANGE_TO_DECISION = 3 * SECOND  # from a change of the configuration to the scheduler's decision
# From a lost network to the stops that a rule on its attribute causes, dampening included.
ATTRIBUTE_TO_STOP = 60 * SECOND
LONGEST_STOP = 600 * SECOND  # from the scheduler's decision to the end of the stop
START_UNDER_WAY = 600 * SECOND  # a start can end this long after the resource was disabled
STOP_AFTER_FAILURE = SECOND  # the cluster usually stops a failed resource within this time
UNIT_REPORTED = SECOND  # from the executor's check of a unit to the line with the result
MAX_FLAPPING_INTERVAL = 600 * SECOND  # at most between two failures of a resource that flaps
MONITOR_RUN = SECOND  # a monitor's interval counts from the end of the run before
JOB_TO_MONITOR = 30 * SECOND  # a monitor that fails later than this after a job is not attributed to the job

# Incidents

SETTLED = 30 * SECOND  # after this time with its services running, the cluster's next trouble is a new incident
SERIES_APART = 300 * SECOND  # at most between the failures of a series
NEAR_INCIDENT = 1800 * SECOND  # people remember the time of an incident no better than this

# Outputs

LOG_READ_BEFORE = 120 * SECOND  # a suggested command reads the log from this long before a failure
LOG_READ_AFTER = 60 * SECOND  # and up to this long after it
WHOLE_RUN_LOGGED = 600 * SECOND  # a log that begins closer to a failure may be an excerpt
QUICK_RECOVERY = 10 * SECOND  # nobody asks why a shorter one took so long
JOBS_END_WITHIN = 3600 * SECOND  # a job that spans a wait is looked for until this long after it
LONG_UNIT_JOB = 5 * SECOND  # the units of a boot or a login start sooner
NOTABLE_PHASE = 40 * SECOND  # of an outage; a shorter one is not worth a sentence on the first screen
EXCERPT_LEAD_IN = 2 * SECOND  # the key events of an incident begin this long before its first trouble
LOG_REACHES_FAILURE = 60 * SECOND  # a log that ends this shortly before a failure covers it
STATUS_AFTER_INCIDENT = 30 * SECOND  # a snapshot this soon after the last event shows how the incident ended
PROBLEMS_TOGETHER = 600 * SECOND  # problems this close belong together
PLAN_REPEATED = 60 * SECOND  # the scheduler plans again after each change, until the action is done
LONG_AGO = 24 * 3600 * SECOND  # a finding this long before the end of the logs is history
CURRENT_MESSAGE = 60 * SECOND  # `status` quotes an unknown error that is at most this old
AROUND_INCIDENT = 10 * SECOND  # shown before and after an incident

# Causes

FAILURES_APART = 3600 * SECOND  # the same failure after a longer pause is a new one
EXPIRES_SOON = 30 * 86400 * SECOND  # what expires within this time is worth a warning
CONSEQUENCE_FOLLOWS_S = 600  # between the reports of a cause and its consequence
CONSEQUENCE_PRECEDES_S = 60  # the consequence may have the earlier time
CLOCK_SKEW_S = 2  # between two nodes' lines about the same event
ADDRESS_RESTARTED = 60 * SECOND  # from the loss of an address to the failed attempt to add it again
MIN_SERVICE_UPTIME = 5 * SECOND  # a service that ends sooner never got to work
STOP_FOLLOWS_MONITOR = 30 * SECOND  # from a failed monitor to the start of the stop that it causes
LINK_REPORTED = 10 * SECOND  # between the reports of two nodes on a link
CONSEQUENCE_REPORTED = 600 * SECOND  # between the reports of a cause and its consequences
START_OR_STOP_NOTICED = 120 * SECOND  # after a start or stop, until the nodes of a healthy cluster have noticed it
LATEST_JOIN = 300 * SECOND  # a cluster that started is in a membership within this time
DAEMON_REACTION_TIME = 30 * SECOND  # from a daemon's error to its line about the outcome
PARALLEL_STARTS = 2 * SECOND  # starts that end this close together may have run side by side
ONE_TRANSITION = 120 * SECOND  # a start that ends later is not of the same transition
DISK_FULL_LOOK_BACK = 3600 * SECOND  # lines this long before a failure can show what filled a file system
STORAGE_ERROR_NOTICED = 600 * SECOND  # how long a service may take to notice, if no line shows its start
UNITS_STOP_TOGETHER = 2 * SECOND  # between the stops of a unit and of a unit that depends on it
UNIT_AFTERMATH = 60 * SECOND  # the journal this long after a failure can still explain it
UNIT_EXITS_AT_ONCE = 5 * SECOND  # a unit that ends this soon after its start has not stayed up
MIN_UNIT_UPTIME = 10 * SECOND  # a unit that stayed up so long worked with its settings
LASTING_TROUBLE = 60 * SECOND  # the start and the end of a problem this long can be examined separately
EDGE_OF_TROUBLE = 10 * SECOND  # lines this close to either may show what began or ended it
TIMEOUT_REACTION = 2 * SECOND  # the last lines of an operation that timed out can be the cluster's reaction
PROGRAM_CLOCKS_S = 5  # between the clocks of programs, and for whole seconds
OLD_FINDING = 48 * 3600 * SECOND  # a failure this long before the latest one is another incident
JUST_BEFORE_TROUBLE = 30 * SECOND  # searched before a failure, if no line shows when things were last healthy
DECISION_AFTER_FENCING = 120 * SECOND  # between a cause and the decision that follows, with a fencing between them
PASTED_TOGETHER_S = 600  # between a line of another program and one of the cluster
TRIGGER_TO_EXIT = 2 * SECOND  # from a command or job to the end of the service that it stops
PACKAGE_INSTALL_TIME = 3 * SECOND  # the log of packages has only the beginning of an installation
AGENT_PREPARES_S = 3  # between an agent's mkdir and the start of its process

# Changes

CHANGE_REJECTED = 10 * SECOND  # from a change of the configuration to a daemon's complaint
RECENT_COMMAND = 600 * SECOND  # a command this close to a trouble may have to do with it
RECENT_CHANGE = 86400 * SECOND  # the same for any other change
INPUT_BEHIND_DIFF = 60 * SECOND  # a scheduler input can lack a change that was logged this long before it
COMMAND_CHANGES_CIB = 3 * SECOND  # from a command to the change that it makes
NAMED_COMMAND_CHANGES_CIB = 15 * SECOND  # the same, if the command names what changed
LONGEST_COMMAND = 600 * SECOND  # a later change is not the work of a command
COMMAND_CHANGES_FILE = 10 * SECOND  # the same for a file, unless the command is an editor
FILE_INSTALL_TIME = 5 * SECOND  # from writing a file to its rename and its mode
ZONES_APART = 26 * 3600 * SECOND  # the most that two zones differ
ONE_UPGRADE = 60 * SECOND  # between the packages of one upgrade

# Operations

STOP_AFTER_DEMOTE = 60 * SECOND  # a stop that fails this soon after a failed demote fails because of it
START_MESSAGES_END = 10 * SECOND  # a service may go on logging its start for so long after the cluster has the result
START_SETTLED = 120 * SECOND  # a start is good if no monitor fails so soon after it
DEFAULT_TIMEOUT = 20 * SECOND  # Pacemaker's default timeout of an operation
FAILURES_TOGETHER = 60 * SECOND  # between the failures of several agents that have one cause
UNKNOWN_TIMEOUT = 1200 * SECOND  # how long an operation may have run, if no record has its duration
LOG_LAG = 5 * SECOND  # between syslog and detail log, or between the lines of two daemons
SNAPSHOT_LAG = 120 * SECOND  # a snapshot has the start of an operation, in whole seconds; the log its end
OUTPUT_BEFORE_RESULT = 3 * SECOND  # an agent that fails writes its error this shortly before the result
OUTPUT_AFTER_RESULT = 2 * SECOND  # and the executor may log it only afterwards
OUTPUT_BEFORE_TIMEOUT = 30 * SECOND  # how long before the end of an operation its lines are searched for
PROBE_AND_DECISION = 60 * SECOND  # between a probe and the scheduler's lines about its reason or result
ONE_AGENT_RUN = 60 * SECOND  # between two lines of one agent run
FAILURE_HANDLED = 60 * SECOND  # by then the cluster has reacted to a failure
ONE_SCHEDULER_RUN = 5 * SECOND  # within which the scheduler logs a failure and what it plans
USUAL_TIMEOUT = 60 * SECOND  # of an operation that timed out, if no file has its timeout
LONGEST_MONITOR_INTERVAL = 120 * SECOND  # at most this much of an interval is searched for the cause
TROUBLE_ONSET = 120 * SECOND  # trouble can show in a log this long before an operation fails
BASELINE_LOOK_BACK = 600 * SECOND  # from this long before a trouble up to its onset, a log shows what is usual
STALE_FAILURE = 600 * SECOND  # a more recent failure is part of the incident
STATUSES_OF_ALL_NODES = 120 * SECOND  # in which a collector runs crm_mon on all nodes

# Reading logs

VIEWER_LAG_S = 10  # between a line and its arrival at the viewer
AROUND_WINDOW = 3600 * SECOND  # related lines may precede and follow the requested window
LINES_OUT_OF_ORDER = 60 * SECOND  # a line that is this much out of order is still found and sorted in
LINES_SLIGHTLY_OUT_OF_ORDER = 2 * SECOND  # the same for a report, which reads many short periods
TWINS_APART = SECOND // 5  # between the times that two logs give one message
KERNEL_TWINS_APART = 60 * SECOND  # the same for the kernel's lines, which wait for each logger to start
REPEATS_APART = 3600 * SECOND  # after a longer pause, `lines --unusual` prints a message again
CLUSTER_REPEATS_APART = 30 * SECOND  # the same for a notice of the cluster
UNIT_STATUS_BEFORE = 60 * SECOND  # a failure of unknown length, in which the lines of a unit's status count
UNIT_STATUS_AFTER = 10 * SECOND  # the same, after the failure
RELATED_LINES = 30 * SECOND  # between a trouble and a line of another program about it
ACTIVITY_LOOK_BACK = 12 * 3600 * SECOND  # in which the start of a job or a process is searched
RECOVERY_SETTLED = 30 * SECOND  # after a resource or node is back, until the logs show what is usual again
# Without an event, a time that lacks its year or its day is the nearest to the end of the files minus these.
BACK_FOR_YEAR, BACK_FOR_DAY = 180 * 86400 * SECOND, 11 * 3600 * SECOND
HOSTS_OUT_OF_ORDER = 300 * SECOND  # lines of several hosts or threads are out of order by as much
IDLE_LOG = 20 * 60 * SECOND  # around a change of the clock; an idle Pacemaker writes every 15 minutes
LONG_SILENCE = 3600 * SECOND  # a log without a line for this long has a gap
UNIQUE_EVENT_SKEW_S = 120  # between the clocks of nodes, for an event that happens only once
REPEATED_EVENT_SKEW_S = 3  # for any other: two starts of a cluster look the same
LONGEST_LOG_WITHOUT_YEARS = 300 * 86_400 * SECOND  # a longer one may meet the same days of another year
CLOCK_STEPPED_BACK = 600 * SECOND  # a clock that goes back by more was wrong

# SAP and databases

COMMAND_ENDS_INSTANCE = 5 * SECOND  # from a command to the first sign that the instance is ending
REPLICA_CONNECTS = 120 * SECOND  # after a start or a promotion, until the agent reports that a replica follows
REPLICA_RETRIES = 10 * SECOND  # until a replica that lost its primary has tried again, and logged why it failed
COMPLAINT_REPEATS = 300 * SECOND  # at most, between the messages of a replica that keeps failing to follow
SYNC_LOSS_NOTICED = 120 * SECOND  # until SFAIL is set: HANA's own timeout, and then one monitor
VENDOR_MONITOR_RUN = 15 * SECOND  # their agents switch accounts and call several tools; 8 s were seen on a busy node
INSTANCE_END_NOTICED = 900 * SECOND  # at most this much before a failed monitor is searched for the end
JOB_STALLS_INSTANCE = 600 * SECOND  # a job that has run for longer is not named for its timing alone

# Repeated errors

SHORTEST_ERROR_SERIES = 20 * SECOND  # anything shorter is one burst
QUIET_BEFORE_SERIES = 60 * SECOND  # for which the service ran and logged without the error
COLLECTION_LAG = 30 * SECOND  # other files may be gathered this much later than the service's log

# Wording

APPROXIMATE_TIME = 10 * SECOND  # bounds this close are shown as one time, with "about"
BRIEF_OUTAGE = 60 * SECOND  # the story mentions a shorter outage only with the start that ended it
SHORTEST_AVAILABILITY_PERIOD = 24 * 3600 * SECOND  # a percentage of less time would mislead
WIDEST_RANGE = 300 * SECOND  # if the bounds of a duration are further apart, only the minimum is shown

# How far back the usual value of a measure is sought: sar samples every ten minutes, the recorder every two seconds.
SAR_REACH = 3 * 3600 * SECOND
RECORDER_REACH = 20 * 60 * SECOND
SAR_DAY = 25 * 3600 * SECOND  # a daily report ends with the first sample of the next day
LONGEST_BLIP = 5 * SECOND  # healthy nodes are busy for so long
COARSE_INTERVAL = 30 * SECOND  # an average over so long can hide a stall that costs a node its membership

# The recorder, and timeouts.

RECORDER_TICKS = 6 * SECOND  # from a change to the line about it, and what a reset can lose
TOP_USER_HOLDS = 30 * SECOND  # who used most of a node is noted only now and then
JOB_HISTORY = 3600 * SECOND  # before a timeout, in which the runs of jobs are compared
