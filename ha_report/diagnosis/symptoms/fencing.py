"""What fence agents say.

Sources: lib/fencing.py of fence-agents 4.0 to 4.16 (`fail()`, `fail_usage()`, `_validate_input()`), whose words all agents share;
agents/scsi, agents/aws of the same.
"""

from ha_report.diagnosis.advice import (
    Wanted,
    allow_more_time,
    fence_devices,
    fence_devices_now,
    fencing_history,
    installed_fence_agents,
    list_fence_plugs,
    networking,
    set_parameter,
    system,
    try_fence_device,
    want,
)
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.symptom import Symptom

FENCE = ("stonith:fence_*",)
_TRY = want(try_fence_device, "{plug|}")
_FAMILY = "fence-agents 4.0 and later"
_LIST = (Wanted(fence_devices_now),)
_LINE = "Nov 23 02:07:18.379 node01 pacemaker-fenced    [90] (log_action) \twarning: {0}[266] stderr: [ {1} ]"


def _line(agent: str, words: str) -> str:
    """Return a line of the fencer with an agent's words, as Pacemaker 2.1 writes it."""
    return _LINE.format(agent, f"2026-11-23 02:07:18,370 ERROR: {words}")


SYMPTOMS = (
    Symptom(
        id="fence-login",
        waits=True,
        agents=FENCE,
        says=r"Unable to connect/login to fencing device|Unable to connect to \S+ port: \S+ SSL|Permission denied \(publickey",
        title="the login to the fence device {ip|{ipaddr|}} failed",
        cause="The address, port, user or password is wrong, the network to the device is down, or the device"
        " uses another protocol (telnet, ssh, TLS) than the agent.",
        remedy=("See whether {node} reaches the device:", networking.REACHABLE, _TRY),
        verify=(_TRY, *_LIST),
        versions=_FAMILY,
        example=_line("fence_apc", "Unable to connect/login to fencing device"),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-timed-out",
        waits=True,
        agents=FENCE,
        says=r"(?:Connection|Operation) timed out|Connection lost|No route to host|Connection refused",
        title="the fence device {ip|{ipaddr|}} does not answer",
        cause="The device is off or refuses connections, or the network to it is down. It can also be too slow"
        " for login_timeout and shell_timeout.",
        remedy=(
            "See whether {node} reaches the device:",
            networking.REACHABLE,
            "If it is only slow, give it more time:",
            want(allow_more_time, "login_timeout", "15"),
            want(allow_more_time, "shell_timeout", "15"),
        ),
        verify=(_TRY, *_LIST),
        versions=_FAMILY,
        example=_line("fence_apc", "Connection timed out"),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-power-slow",
        waits=True,
        agents=FENCE,
        says=r"Timed out waiting to power (?P<state>ON|OFF)|Timed out (?:powering|power-cycling|waiting for \S+ to power)|VM power(?:-cycle| \S+) task failed"
        r"|Failed to (?:power (?:on|off|\S+ VM)|power-cycle|shutdown instance|set power state)\b",
        title="the machine did not power {state|on or off} in time",
        cause="The device accepted the command, but the power state did not change. The device is slow, it asks"
        " the operating system to shut down, or the plug belongs to another machine.",
        remedy=(
            "See that the plug is the right one.",
            _TRY,
            "Give the device more time:",
            want(allow_more_time, "power_timeout", "40"),
        ),
        verify=(
            "power_timeout must be longer than the device needs, and stonith-timeout longer than the whole fencing takes:",
            _TRY,
        ),
        versions=_FAMILY,
        example=_line("fence_ipmilan", "Failed: Timed out waiting to power OFF"),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-plug",
        agents=FENCE,
        says=r"Unable to obtain correct plug status or plug is not available|Either unable to obtain correct plug status|Can not find VM UUID"
        r"|enter existing name/UUID of virtual machine|Server (?P<server>\S+) not found|Failed: Not Found: |VM \S+ doesn't exist|Can't find port with name"
        r"|Unable to find instance|InvalidInstanceID|ResourceNotFound|The resource '[^']*' was not found|enter existing (?:name of virtual machine|logical domain|physical plug)"
        r"|Plug (?:\S+ not found|no exceeds no of outlets)|Mangled port number|More machines with same name|Need VM name or VM UUID|Require at least one of VM name"
        r"|VM (?:name|UUID) was not provided|Failed to (?:get VM info for|retrieve VM UUID for) VM|Unable to retrieve UUID of VM|Instance \S+ not found or no instances",
        title="the fence device reports no power state for the node's plug",
        cause="Without a mapping, the cluster asks the device for the name of the node. Devices and hypervisors"
        " often know the machine by another name or number.",
        remedy=(
            "See which names the device has.",
            want(list_fence_plugs),
            "Map each node to its name:",
            want(set_parameter, "pcmk_host_map", "NODE:PLUG"),
        ),
        verify=(_TRY, *_LIST),
        versions=_FAMILY,
        example=_line("fence_virsh", "Failed: Unable to obtain correct plug status or plug is not available"),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-privileges",
        agents=FENCE,
        says=r"does not have the correct privileges|[Ii]nsufficient privileges?\b(?! level)|\b403 (?:Client Error|Forbidden)|HTTP (?:Error|Code:?) 403|\(403\)",
        title="the fence device's account lacks a permission",
        cause="The account needs permission to read and to change the power state of each machine.",
        remedy=("Give the account that right on the device.", _TRY),
        verify=(_TRY,),
        versions=_FAMILY,
        example=_line(
            "fence_vmware_soap", "Failed: The user does not have the correct privileges to do the requested action."
        ),
    ),
    Symptom(
        id="fence-parameter-unset",
        agents=FENCE,
        says=r"You have to (?:enter|set) (?P<what>(?:fence address|login name|login password|password|plug number|passphrase|a valid choice for|physical switch number|module name"
        r"|name of managed system|the Keystone service endpoint)[^(\[\]]*?)"
        r"(?: \(|\s*\]|\.?\s*$|;)|(?P<other>At least one of .+ must be supplied|ping target required|enter (?:username or ssl client certificate file|e-mail address))",
        title="a parameter that it needs is not set: {what|{other}}",
        cause="The agent needs it for every action.",
        remedy=(
            "Set the parameter (ip, username, password, plug; of older agents ipaddr, login, passwd, port):",
            want(set_parameter, "NAME", "VALUE"),
        ),
        verify=("These are the agent's parameters:", fence_devices.FENCE_AGENT_PARAMETERS),
        versions=_FAMILY,
        example=_line("fence_apc", "Failed: You have to enter fence address"),
    ),
    Symptom(
        id="fence-parameter-wrong",
        agents=FENCE,
        says=r"The value you have entered for (?:--)?(?P<parameter>[\w-]+) is not a valid|(?:Action '?|The method '|Invalid action )(?P<unsupported>[\w-]+)'?(?: is not supported|$)"
        r"|Cannot use --(?P<with_one>method cycle) for more than 1 plug|(?P<kind>vmware_type) can be|Please specify (?P<form>nodename in format \S+)|Name of image can not be longer"
        r"|If --ssl option is used, You have to also specify: (?P<also>.+)|Unrecognised action '(?P<action>[^']*)'"
        r"|Parse error: unknown option '(?P<option>[^']*)'|use identity file together with ssh|not a valid (?:time|integer|float|second)|Parse(?:r)? error: (?P<words>[^\]]*[^\]\s])|metadata-endpoint not specified|(?P<variable>FENCE_GCE_URI_REPLACEMENTS)",
        title="the fence agent does not accept its parameter"
        " {parameter|{action|{option|{words|{variable|{unsupported|{with_one|{kind|{form|{also|identity_file}}}}}}}}}}",
        cause="The name or the value is wrong. An identity file also needs ssh=1.",
        remedy=("Correct it. These are the parameters of the agent:", fence_devices.FENCE_AGENT_PARAMETERS),
        verify=_LIST,
        versions=_FAMILY,
        example=_line(
            "fence_apc", "Failed: The value you have entered for --power-timeout is not a valid time in seconds"
        ),
    ),
    Symptom(
        id="fence-no-identity-file",
        agents=FENCE,
        says=r"Identity file (?P<file>\S+) does not exist",
        title="the key file {file} does not exist",
        cause="Each node that may fence needs this file, and only root may read it.",
        remedy=("Copy it from a node that has it:", fence_devices.COPY_IDENTITY_FILE),
        verify=(system.FILE,),
        versions=_FAMILY,
        example=_line("fence_virsh", "Failed: Identity file /root/.ssh/id_fence does not exist"),
    ),
    Symptom(
        id="fence-no-agent",
        agents=FENCE,
        says=r"(?<![\w./-])(?P<program>/(?:[\w.-]+/)*fence_[\w.-]+): No such file or directory",
        title="the fence agent {program} is not installed",
        cause="Each node that may fence needs the agent. Distributions have a separate package for each kind of"
        " fence device.",
        remedy=("Install it on {nodes}, and on each node that may fence; or correct the device's type.",),
        verify=(system.INSTALLED_PROGRAM, Wanted(installed_fence_agents)),
        versions="Pacemaker 2.1 and later",
        example="Nov 23 07:12:19.758 node01 pacemaker-controld  [22609] (log_executor_event) \terror: Result of start operation for st_node02 on node01:"
        " Not installed (/usr/sbin/fence_nosuch: No such file or directory)",
    ),
    Symptom(
        id="fence-no-program",
        agents=FENCE,
        says=r"Unable to run (?P<command>\S+)|command was not found or was not executable: (?P<missing>\S+?)\.?$|(?<![\w./-])(?P<program>[\w./-]*(?:ipmitool|amttool|sg_persist|sbd|virsh|snmpget|snmpwalk|ssh|telnet)): (?:command )?not found"
        r"|No module named '?(?P<module>[\w.]+)|(?P<sdk>[\w ./-]+?) not found or not accessible|Cannot run command (?P<cannot>\S+)|(?P<powerman>Powerman) not found|Couldn't import (?P<library>[\w.]+)|require (?P<auth>keystoneauth1)",
        title="a program or module that the fence agent needs is missing:"
        " {command|{missing|{program|{module|{sdk|{cannot|{library|{auth|{powerman}}}}}}}}}",
        cause="Fence agents use other programs (ipmitool, snmpget, ssh) or Python modules, which are in"
        " separate packages.",
        remedy=("Install it on {nodes}, and on each node that may fence.",),
        verify=(system.PROGRAM, _TRY),
        versions=_FAMILY,
        example=_line("fence_ipmilan", "Unable to run /usr/bin/ipmitool -I lan -H 192.168.100.250 -U admin"),
        proof="likely",
    ),
    Symptom(
        id="fence-no-disk",
        agents=FENCE,
        says=r"\"(?P<device>/dev/[^\"]+)\" (?:does not exist|is not a (?:valid )?block device|is not initialized)|UNKNOWN error while checking|No devices found|No SBD devices specified"
        r"|SBD device (?P<sbd>\S+) (?:is not initialized|does not exist)",
        title="the fence agent cannot use its disk {device|{sbd|}}",
        cause="fence_scsi, fence_mpath and fence_sbd fence over shared disks. {node} does not see the disk, or"
        " the disk was never initialised.",
        remedy=("See what {node} has:", system.DISKS, system.DISK_FILE),
        verify=("On each node:", system.DISK_FILE),
        versions=_FAMILY,
        example=_line("fence_scsi", 'Failed: device "/dev/disk/by-id/lun" does not exist'),
    ),
    Symptom(
        id="fence-certificate",
        agents=FENCE,
        says=r"certificate verif(?:y|ication) failed|verify SSL certificate|SSL certificate problem|self[- ]signed certificate",
        title="the fence device's certificate is not trusted",
        cause="The certificate is self-signed, has expired, or belongs to another name.",
        remedy=(
            "Install a certificate on the device that {node} trusts.",
            "Only if nobody else can reach the network of the device, do without the check:",
            want(set_parameter, "ssl_insecure", "1"),
        ),
        verify=("This must name no error of the certificate:", networking.CERTIFICATE),
        versions=_FAMILY,
        example=_line(
            "fence_vmware_soap",
            "Server side certificate verification failed: [SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed",
        ),
    ),
    Symptom(
        id="fence-not-worked",
        agents=("stonith:*",),
        says=r"Too many failures (?:\((?P<count>\d+)\) )?to fence (?P<target>[^\s,]+)(?: \((?P<number>\d+)\))?, giving up",
        title="the cluster gave up after {count|{number|several}} failed attempts",
        cause="The device failed each time. After this number of failures (stonith-max-attempts), the cluster"
        " does not try again at once.",
        remedy=(
            "Repair the device. Then add a second way to fence {target} (fencing topology), such as a switched power strip or SBD:",
            Wanted(fencing_history),
        ),
        verify=("The next fencing must be listed as successful:", Wanted(fencing_history)),
        versions="Pacemaker 1.1.8 and later",
        example="Nov 23 02:07:18.379 node01 pacemaker-controld  [95] (too_many_st_failures) \twarning: Too many failures (10) to fence node02, giving up",
        proof=OPEN_CAUSE,
    ),
)
