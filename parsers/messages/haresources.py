"""Heartbeat without a resource manager (Heartbeat 1, and 2 or 3 with haresources): resource groups acquired, released, and failed.

Sources: heartbeat/hb_resource.c, and the scripts ResourceManager, mach_down and hb_standby in heartbeat/lib/ of Heartbeat 2.1
and 3.0.  In these rows `value` is the resource group or the script as haresources names it.
"""

from parsers.logs.message_pattern import Pattern

PATTERNS = (
    Pattern(
        kind="group-acquiring",
        era="Heartbeat 1 - 3, haresources",
        anchor="resource group",
        regex=r"Acquiring resource group: (?P<value>.*\S)",
        example="Acquiring resource group: node01 IPaddr2::192.168.200.50/24/eth0",
        expect={"value": "node01 IPaddr2::192.168.200.50/24/eth0"},
    ),
    Pattern(
        kind="group-releasing",
        era="Heartbeat 1 - 3, haresources",
        anchor="resource group",
        regex=r"Releasing resource group: (?P<value>.*\S)",
        example="Releasing resource group: node01 IPaddr2::192.168.200.50/24/eth0",
        expect={"value": "node01 IPaddr2::192.168.200.50/24/eth0"},
    ),
    Pattern(
        kind="group-takeover",
        era="Heartbeat 1 - 3, haresources",
        anchor="resource group",
        regex=r"Taking over resource group (?P<value>.*\S)",
        example="Taking over resource group 192.168.200.50",
        expect={"value": "192.168.200.50"},
    ),
    Pattern(
        kind="resource-script",
        era="Heartbeat 1 - 3, haresources",
        anchor="/resource.d",
        regex=r"Running \S*resource\.d/(?P<value>\S.{0,1000}?)(?<!\s)\s+(?P<operation>start|stop|status)\s*$",
        example="Running /etc/ha.d/resource.d/IPaddr2 192.168.200.50/24/eth0 start",
        expect={"value": "IPaddr2 192.168.200.50/24/eth0", "operation": "start"},
    ),
    Pattern(
        kind="resource-script-failed",
        era="Heartbeat 1 - 3, haresources",
        anchor="Return code",
        regex=r"Return code (?P<rc>\d+) from (?P<value>\S+)",
        example="Return code 1 from /etc/ha.d/resource.d/mysqld",
        expect={"rc": "1", "value": "/etc/ha.d/resource.d/mysqld"},
    ),
    Pattern(
        kind="resource-script-failed",
        era="Heartbeat 1 - 3, haresources",
        anchor="Cannot ",
        regex=r"Cannot locate resource script (?P<value>\S+)",
        example="Cannot locate resource script drbddisk",
        expect={"value": "drbddisk"},
    ),
    # After a stop that failed, ResourceManager asks the script for the state: the resource is stopped.
    Pattern(
        kind="resource-script-not-compliant",
        era="Heartbeat 2 - 3, haresources",
        anchor="LSB-compliant",
        regex=r"Resource script for (?P<value>\S+) probably not LSB-compliant",
        example="Resource script for mysql probably not LSB-compliant.",
        expect={"value": "mysql"},
    ),
    Pattern(
        kind="resources-given-up",
        era="Heartbeat 1 - 3, haresources",
        anchor="Giving up",
        regex=r"Giving up (?P<value>all HA resources|resources due to failure of .*\S)",
        example="Giving up all HA resources.",
        expect={"value": "all HA resources"},
    ),
    Pattern(
        kind="stop-failed",
        era="Heartbeat 1 - 3, haresources",
        anchor="Resource STOP ",
        regex=r"(?P<value>Resource STOP failure)",
        example="Resource STOP failure. Reboot required!",
        expect={"value": "Resource STOP failure"},
    ),
    Pattern(
        kind="active-twice",
        era="Heartbeat 1 - 3, haresources, groups",
        anchor="Both machines own",
        regex=r"Both machines own (?P<value>our|foreign) resources",
        example="Both machines own our resources!",
        expect={"value": "our"},
    ),
    Pattern(
        kind="standby-asked",
        era="Heartbeat 1 - 3, haresources",
        anchor="tandby",
        regex=r"(?P<node>\S+) wants to go standby \[(?P<value>\w+)\]",
        example="node02 wants to go standby [foreign]",
        expect={"node": "node02", "value": "foreign"},
    ),
    Pattern(
        kind="standby-taking",
        era="Heartbeat 1 - 3, haresources",
        anchor="tandby",
        regex=r"standby: (?P<reason>acquire) \[(?P<value>\w+)\] resources from (?P<node>\S+)",
        example="standby: acquire [foreign] resources from node02",
        expect={"reason": "acquire", "value": "foreign", "node": "node02"},
    ),
    Pattern(
        kind="standby-done",
        era="Heartbeat 1 - 3, haresources",
        anchor="tandby",
        regex=r"(?:Standby resource acquisition done|Local standby process completed) \[(?P<value>\w+)\]",
        example="Standby resource acquisition done [foreign].",
        expect={"value": "foreign"},
    ),
    Pattern(
        kind="resources-acquired",
        era="Heartbeat 1 - 3, haresources",
        anchor="acquisition",
        regex=r"(?P<value>Initial resource acquisition complete \(auto_failback\)|Local Resource acquisition completed|local HA resource acquisition completed \(standby\))",
        example="Initial resource acquisition complete (auto_failback)",
        expect={"value": "Initial resource acquisition complete (auto_failback)"},
    ),
    Pattern(
        kind="fencing-result",
        era="Heartbeat 1 - 3, haresources",
        anchor="now reset",
        regex=r"node (?P<node>\S+) now (?P<status>reset)",
        example="node node02 now reset.",
        expect={"node": "node02", "status": "reset"},
    ),
    Pattern(
        kind="fencing-result",
        era="Heartbeat 1 - 3, haresources, failed",
        anchor="STONITH",
        regex=r"STONITH of (?P<node>\S+) (?P<status>failed)\. +Retrying",
        example="STONITH of node02 failed.  Retrying...",
        expect={"node": "node02", "status": "failed"},
    ),
)
