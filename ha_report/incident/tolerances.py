"""Every tolerance in time that the history, the diagnosis and the reports use, in microseconds, each with its reason."""

from ha_report.times import SECOND

# Clocks and logs

ROUNDING = SECOND  # many logs have no fractions of a second
CLOCKS = 2 * SECOND  # between the lines of two nodes on one moment, rounding included
ONE_MOMENT = 3 * SECOND  # the daemons of all nodes log one event within this time
ZONE_STEP = 900 * SECOND  # time zones differ by multiples of this
LOG_LINES_APART = 60 * SECOND  # daemons write their lines out of order by less than this
PERIODIC_REPORT = 60 * SECOND  # the controller reports a high load, and a logger its dropped lines, twice a minute
COLLECTION = 600 * SECOND  # between the ends of logs that were gathered together
ZONES = 15 * 3600 * SECOND  # the time of a log can be off by this much, if its zone is not known
WRONG_CLOCKS = 120 * SECOND  # between the lines of two nodes about one operation, if their clocks differ
LAST_LINES = 60 * SECOND  # a node writes on for a while after its cluster has stopped, or its end has begun

# Statuses

STATUS_AGE = 2 * SECOND  # a status can be older than its time by this much
STATUS_CATCHES_UP = 5 * SECOND  # until a status surely shows a result, or that a node has left
INPUT_SAVED = 5 * SECOND  # from the time in a scheduler input to the line that names it
ONE_GATHERING = 60 * SECOND  # between the statuses, or the ends of busy logs, that one program gathered
GATHERING_BY_HAND = 3600 * SECOND  # people save the status of one node after the other

# Machines

SAME_BOOT = 120 * SECOND  # dmesg, wtmp, the journal and a syslog date the start of the kernel differently
KERNEL_REPLAYED = 20 * SECOND  # a log can get the kernel's first messages twice
CLUSTER_AFTER_BOOT = 300 * SECOND  # from the start of the kernel to that of the cluster
SHUTDOWN_AT_ONCE = 60 * SECOND  # from a request to the shutdown
SHUTDOWN_SCHEDULED = 24 * 3600 * SECOND  # the same, if the request names a time of day
SHUTDOWN_ANNOUNCED = 5 * SECOND  # from the command of a program to the line on the shutdown that it asked for
LONGEST_SHUTDOWN = 1800 * SECOND  # TimeoutStopSec of pacemaker.service
DUMP_SAVED = 600 * SECOND  # kdump and pstore write a dump within this time of the panic, or of the next boot
STALL_REPORTED = 60 * SECOND  # the kernel reports a stuck processor again and again while it lasts
TIMEOUTS_TOGETHER = 120 * SECOND  # between the timeouts of several resources that have one cause
HANG_BEGINS = 300 * SECOND  # from the first error of a disk or a file server to the first timeout
HANG_REPORTED = 600 * SECOND  # the kernel reports a blocked process only after minutes
DENIAL = 30 * SECOND  # between a denial by a security module and the failure that it causes
LONGEST_UPGRADE = 3 * 3600 * SECOND  # of apt, which logs only when it began

# Membership

NEW_MEMBERSHIP = 10 * SECOND  # from corosync's lines on a new membership to the last of Pacemaker's
LOSS_REPORTED = 60 * SECOND  # between the reports of several nodes and daemons on one loss
LONGEST_TOKEN = 180 * SECOND  # token and consensus timeouts of a cluster over long distances
SHUTDOWN_ESCALATION = 1200 * SECOND  # the default of shutdown-escalation, after which a shutdown is forced
DEADTIME = 90 * SECOND  # Heartbeat calls a node dead a deadtime after its shutdown
EARLIEST_JOIN = 10 * SECOND  # a node that started its cluster is a member after this time at the earliest
LOSS_NAMED = 5 * SECOND  # from corosync's line with the id of a lost node to Pacemaker's with its name
MEMBERSHIP_COMPLETE = 90 * SECOND  # Pacemaker reports a loss that corosync logged once the new membership is complete
QUORUM_REGAINED = 5 * SECOND  # Heartbeat loses quorum only until the new membership is complete
LINKS_FIRST = 20 * SECOND  # between a split and the lines on its cause, a link or a stall
AFTER_SPLIT = 120 * SECOND  # daemons that end this soon after a split do so because of it
DEATH_NOTICED = 15 * SECOND  # the other nodes notice a dead daemon within this time; fencing takes longer
DAEMON_OUTAGE = 120 * SECOND  # pacemakerd checks a hung daemon five times, and its clients reconnect as slowly
ORDERLY_STOP = 300 * SECOND  # an orderly stop of the cluster ends within this time
TRANSITION_ANSWERS = 300 * SECOND  # a transition that ends so much later is no longer the answer to a message
DC_GAP = 2 * SECOND  # a DC that is unset and set again within this time was the DC throughout
LINK_PINGS = 30 * SECOND  # until a link counts as down or up, where no file has the token timeout
# A token rests on an idle ring for a fifth of its timeout, so it may have passed a node that much before the last one saw it.
TOKEN_WITH_HOLD = 1.25

# Fencing

FENCING_RETRIES = 600 * SECOND  # between the attempts of one fencing
FENCING_PENDING = 60 * SECOND  # a node is fenced even if it came back after the request
FENCING_DEVICE = 120 * SECOND  # from the answer of a device, or the words of its agent, to the result
POWER_CYCLE = 30 * SECOND  # from the reset of a machine to the answer of the device, which waits until it is on again
FENCING_RESULT = 5 * SECOND  # between the lines of all nodes and daemons on one result
AGENT_BEFORE_RESULT = 90 * SECOND  # a fence agent writes while it runs, for up to its timeout
AGENT_AFTER_RESULT = 15 * SECOND  # and the fencer may log its output only afterwards

# Resources

ROUND_TRIP = 3 * SECOND  # too short for a resource to move to a node without a log, and back
PROMPT_START = 120 * SECOND  # from enabling a resource to the end of its start
LONGEST_OPERATION = 3600 * SECOND  # from the request for an operation to its result
DECISION = 3 * SECOND  # from a change of the configuration to the scheduler's decision
ATTRIBUTE_ACTS = 60 * SECOND  # from a lost network to the stops that a rule on its attribute causes, dampening included
LONGEST_STOP = 600 * SECOND  # from the scheduler's decision to the end of the stop
START_UNDER_WAY = 600 * SECOND  # a start can end this long after the resource was disabled
STOP_AFTER_FAILURE = SECOND  # the cluster usually stops a failed resource within this time, which settles it
UNIT_REPORTED = SECOND  # from the executor's look at a unit to the line with the result
FLAPPING = 600 * SECOND  # at most between two failures of a resource that flaps
MONITOR_RUN = SECOND  # a monitor's interval counts from the end of the run before
JOB_TO_MONITOR = 30 * SECOND  # at most from a job to the monitor that finds its victim, for the timing to mean anything

# Words

ABOUT = 10 * SECOND  # a time whose bounds are this close is told as one, with "about"
BRIEF_OUTAGE = 60 * SECOND  # the story tells a shorter one only with the start that ended it
WIDEST_RANGE = 300 * SECOND  # of a length whose bounds are further apart, only the least is told
