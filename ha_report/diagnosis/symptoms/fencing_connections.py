"""What fence agents report on their way to a device: TLS, names, SSH, management boards, virtual machine hosts.

Sources: lib/fencing.py, agents/redfish, ipmilan, vmware_soap, vmware_rest, ilo, apc, virsh, pve, lpar and agents/virt/client of
fence-agents 4.x; the reasons of OpenSSL, urllib3, OpenSSH, net-snmp and ipmitool.
"""

from ha_report.diagnosis.advice import (
    Wanted,
    fence_devices,
    fence_devices_now,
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
# Agents of a management board, which stands for one machine: they have no plugs.
BOARDS = (
    "stonith:fence_ipmilan", "stonith:fence_ipmilanplus", "stonith:fence_idrac", "stonith:fence_ilo3", "stonith:fence_ilo4",
    "stonith:fence_ilo5", "stonith:fence_imm",
)  # fmt: skip
VIRT = ("stonith:fence_xvm", "stonith:fence_virt")
_TRY = want(try_fence_device, "{plug|}")
_DEVICES = (Wanted(fence_devices_now),)
_VERSIONS = "fence-agents 4.0 and later"
_LINE = "Nov 23 02:07:18 node01 pacemaker-fenced[90]:  warning: {0}[266] stderr: [ 2026-11-23 02:07:18,370 ERROR: {1} ]"

SYMPTOMS = (
    Symptom(
        id="fence-board-no-state",
        agents=BOARDS,
        says=r"Unable to obtain correct plug status or plug is not available",
        title="the management board {ip|{ipaddr|}} does not report the power state",
        cause="ipmitool got no power state. Most often the login is refused, IPMI over LAN is off, the board"
        " requires IPMI 2.0 (lanplus), or the board cannot be reached.",
        remedy=(
            "Ask the board on {node}, and read the error of ipmitool:",
            _TRY,
            "If it wants IPMI 2.0, set:",
            want(set_parameter, "lanplus", "1"),
        ),
        verify=(_TRY, *_DEVICES),
        versions=_VERSIONS,
        example=_LINE.format("fence_ipmilan", "Failed: Unable to obtain correct plug status or plug is not available"),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-power-state",
        agents=FENCE,
        says=r"(?:Chassis Power Control to (?P<request>\w+) failed: )?(?:Command )?[Nn]ot supported in present state",
        title="the management board refuses the power command {request|}: the machine is most likely off already",
        cause="A machine that is off cannot be power-cycled or reset. With method=cycle the agent asks only for that; with method=onoff it switches off, looks whether"
        " that worked, and switches on.",
        remedy=(
            "See whether the machine is on:",
            _TRY,
            "Have the agent switch off and on instead:",
            want(set_parameter, "method", "onoff"),
        ),
        verify=(_TRY, *_DEVICES),
        versions="all; words of ipmitool for the completion code 0xd5 of IPMI",
        example=_LINE.format(
            "fence_ipmilan", "Set Chassis Power Control to Cycle failed: Command not supported in present state"
        ),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-ipmi-login",
        agents=FENCE,
        says=r"Unable to establish (?:LAN|IPMI v2 / RMCP\+) session|RAKP \d (?:HMAC|message)|Unauthorized name|Invalid user name|insufficient privilege level"
        r"|Activate Session error|Get Session Challenge",
        title="ipmitool could not log in to the management board {ip|{ipaddr|}}",
        cause="The user or password is wrong, the user may not switch the power, or the board requires another"
        " cipher or IPMI 2.0 (lanplus).",
        remedy=("Ask the board on {node}, and read the error of ipmitool:", _TRY),
        verify=(_TRY, *_DEVICES),
        versions=_VERSIONS,
        example=_LINE.format("fence_ipmilan", "Error: Unable to establish IPMI v2 / RMCP+ session"),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-no-tls",
        agents=FENCE,
        says=r"(?:host='(?P<host>[\w.:-]+) ?', port=(?P<port>\d+).*)?(?:WRONG_VERSION_NUMBER|wrong version number|http request\b|record layer failure|packet length too long)",
        title="the server at {host|{ip|{ipaddr|its address}}}:{port|{ipport|443}} does not use TLS",
        cause="The agent uses HTTPS, but a server without TLS answers. It is the port of plain HTTP or of"
        " another service.",
        remedy=(
            "See what answers there:",
            networking.TLS_OF_DEVICE,
            "Set the port on which the device speaks HTTPS, or turn TLS on in the device:",
            want(set_parameter, "ipport", "443"),
        ),
        verify=(_TRY, *_DEVICES),
        versions=_VERSIONS,
        example=_LINE.format(
            "fence_redfish",
            "Failed: send_get_request: HTTPSConnectionPool(host='192.168.100.250', port=8443): Max retries exceeded with url: /redfish/v1"
            " (Caused by SSLError(SSLError(1, '[SSL: WRONG_VERSION_NUMBER] wrong version number (_ssl.c:992)')))",
        ),
    ),
    Symptom(
        id="fence-tls-old",
        agents=FENCE,
        says=r"UNSUPPORTED_PROTOCOL|unsupported protocol|DH_KEY_TOO_SMALL|dh key too small|EE_KEY_TOO_SMALL|CA_MD_TOO_WEAK|unsafe legacy renegotiation"
        r"|UNSAFE_LEGACY_RENEGOTIATION|PROTOCOL_VERSION|no matching (?P<what>key exchange method|host key type|cipher|MAC) found|HANDSHAKE_FAILURE|handshake failure",
        title="the fence device offers only encryption that the system refuses as too weak",
        cause="Old firmware knows only old versions of TLS or SSH. Newer systems refuse them by default (crypto policies).",
        remedy=(
            "See what the device offers:",
            networking.TLS_OF_DEVICE,
            "Update the firmware of the device.",
            "If there is none, allow the old method for this device alone (tls1.0, notls or ssh_options), not for the whole system.",
        ),
        verify=(_TRY, *_DEVICES),
        versions=_VERSIONS,
        example=_LINE.format("fence_ilo", "[SSL: UNSUPPORTED_PROTOCOL] unsupported protocol (_ssl.c:1007)"),
    ),
    Symptom(
        id="fence-tls-cut",
        agents=FENCE,
        waits=True,
        says=r"(?:host='(?P<host>[\w.:-]+?) ?', port=(?P<port>\d+).*)?(?:bad handshake|SSLEOFError|EOF occurred in violation of protocol|UNEXPECTED_EOF|SSL_ERROR_SYSCALL|handshake operation timed out|Connection reset by peer)",
        title="the TLS connection to {host|{ip|{ipaddr|the device}}} was interrupted during the handshake",
        cause="The address can be reached, but something on the way ends the connection: a firewall or proxy"
        " that inspects TLS, or a network with a smaller MTU.",
        remedy=(
            "Open such a connection on each node. It must show a certificate:",
            networking.TLS_OF_DEVICE,
            "Have the firewall or proxy let it pass untouched. See which proxy is set:",
            system.PROXY_SETTINGS,
        ),
        verify=("It must show a certificate:", networking.TLS_OF_DEVICE, *_DEVICES),
        versions=_VERSIONS,
        example=_LINE.format(
            "fence_azure_arm",
            "Failed: Error occurred in request., SSLError: HTTPSConnectionPool(host='management.azure.com', port=443): Max retries exceeded"
            " (Caused by SSLError(SSLError('bad handshake: SysCallError(-1, 'Unexpected EOF')')))",
        ),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-no-name",
        agents=FENCE,
        says=r"(?:host='(?P<name>[\w.:-]+?) ?', port=.*)?(?:Name or service not known|[Tt]emporary failure in name resolution|Could not resolve host:? ?(?P<host>[\w.-]*)"
        r"|getaddrinfo failed|NameResolutionError|No address associated with hostname|nodename nor servname)",
        title="the name of the fence device {name|{host|{ip|{ipaddr|}}}} cannot be resolved",
        cause="{node} gets no answer from a name server. Fencing must also work when other services are down,"
        " so use an IP address or /etc/hosts.",
        remedy=(
            "See which address {node} finds for the name:",
            networking.ADDRESS_OF_DEVICE,
            "Add it to /etc/hosts on each node.",
        ),
        verify=(_TRY, *_DEVICES),
        versions=_VERSIONS,
        example=_LINE.format(
            "fence_redfish",
            "Failed: send_get_request: HTTPSConnectionPool(host='bmc02', port=443): Max retries exceeded (Caused by NewConnectionError("
            "'Failed to establish a new connection: [Errno -2] Name or service not known'))",
        ),
    ),
    Symptom(
        id="fence-request-timed-out",
        agents=FENCE,
        waits=True,
        says=r"HTTPS?ConnectionPool\(host='(?P<host>[\w.:-]+?) ?', port=\d+\).*(?:Read timed out|ConnectTimeoutError)",
        title="{host} does not answer the agent's request in time",
        cause="The fence device hangs or is overloaded, or the network to it drops packets.",
        remedy=("See whether {node} reaches the device:", networking.REACHABLE, _TRY),
        verify=(_TRY, *_DEVICES),
        versions=_VERSIONS,
        example=_LINE.format(
            "fence_redfish",
            "Failed: send_post_request: HTTPSConnectionPool(host='bmc02', port=443): Read timed out. (read timeout=None)",
        ),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-redfish-request",  # fence_redfish.py writes this before the text of any exception
        agents=FENCE,
        says=r"Failed: send_(?:get|post)_request",
        title="a request to the management board failed",
        cause="The agent got no answer from the board, or one that it cannot read.",
        remedy=("Ask the board, and read what it answers:", _TRY),
        verify=(_TRY, *_DEVICES),
        versions="fence-agents 4.3 and later",
        example=_LINE.format("fence_redfish", "Failed: send_get_request: Expecting value: line 1 column 1 (char 0)"),
        restates=True,
    ),
    Symptom(
        id="fence-redfish-path",
        agents=FENCE,
        says=r"Couldn't get power information|Unable to get PowerState: (?P<address>\S+)|Error sending power command",
        title="the management board reports no power state at {address|the configured path}",
        cause="systems_uri is not the path of this machine on the board, or the user may not read or switch its power.",
        remedy=(
            "Ask the board, and read what it answers:",
            _TRY,
            "Set the path of the machine, as the board lists it under /redfish/v1/Systems:",
            want(set_parameter, "systems_uri", "/redfish/v1/Systems/NAME"),
        ),
        verify=(_TRY, *_DEVICES),
        versions="fence-agents 4.3 and later",
        example=_LINE.format(
            "fence_redfish", "Unable to get PowerState: https://192.168.100.250:443/redfish/v1/Systems/1"
        ),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-vmware-rights",
        agents=FENCE,
        says=r"API user does not have sufficient rights|Permission to perform this operation was denied|NoPermission",
        title="the user of the fence device may not switch the power of virtual machines",
        cause="In vSphere, the user needs a role that allows it to power machines on and off and to reset them,"
        " on each machine or its folder.",
        remedy=("See which machines the user sees:", want(list_fence_plugs), "Assign the role in vSphere."),
        verify=(_TRY, *_DEVICES),
        versions="fence-agents 4.3 and later",
        example=_LINE.format(
            "fence_vmware_rest", "API user does not have sufficient rights to manage the power status."
        ),
    ),
    Symptom(
        id="fence-vmware-login",
        agents=FENCE,
        says=r"Cannot complete login due to an incorrect user name or password|InvalidLogin|The session is not authenticated|NotAuthenticated",
        title="vSphere refuses the login of the fence device",
        cause="User or password is wrong, the account is locked, or the name lacks its domain (user@vsphere.local).",
        remedy=("Log in with the same user by hand on {node}:", _TRY),
        verify=(_TRY, *_DEVICES),
        versions="fence-agents 4.0 and later",
        example=_LINE.format(
            "fence_vmware_soap",
            "Server raised fault: 'Cannot complete login due to an incorrect user name or password.'",
        ),
    ),
    Symptom(
        id="fence-vmware-many",
        agents=FENCE,
        says=r"More than 1000 VMs returned",
        title="vSphere has more than 1000 virtual machines, and refuses to list them",
        cause="vSphere does not return longer lists, so the agent does not see the machines of the cluster.",
        remedy=(
            "Limit the list to the machines of this cluster:",
            want(set_parameter, "filter", "filter.names=NODE1&filter.names=NODE2"),
        ),
        verify=(want(list_fence_plugs), *_DEVICES),
        versions="fence-agents 4.4 and later",
        example=_LINE.format(
            "fence_vmware_rest", "More than 1000 VMs returned. Use --filter parameter to limit which VMs to list."
        ),
    ),
    Symptom(
        id="fence-host-key",
        agents=FENCE,
        says=r"Host key verification failed|REMOTE HOST IDENTIFICATION HAS CHANGED",
        title="the SSH key of the fence device {ip|{ipaddr|}} is unknown or has changed",
        cause="root on {node} has never connected to the device, or the device was replaced. Each node that may"
        " fence needs its key.",
        remedy=(
            "See which key the device shows, compare it with the one on the device, and add it on each node:",
            networking.HOST_KEY,
        ),
        verify=(_TRY, *_DEVICES),
        versions=_VERSIONS,
        example=_LINE.format("fence_virsh", "Host key verification failed."),
    ),
    Symptom(
        id="fence-virt-silent",
        agents=VIRT,
        waits=True,
        says=r"Timed out waiting for response|^Timed out!$|Unable to connect to fence_virtd|Failed to connect to \S+:\d+|Failed to send request",
        title="fence_virtd on the virtualisation host does not answer",
        cause="It does not run on the host, its multicast packets do not reach {node} (bridge, firewall, port"
        " 1229), or the key files differ.",
        remedy=(
            "Ask it on {node}. This switches nothing:",
            fence_devices.VIRTUAL_FENCE_LIST,
            "See on the host whether fence_virtd runs, and on which interface it listens. Compare the keys of the host and the machines:",
            fence_devices.VIRTUAL_FENCE_KEY,
        ),
        verify=(fence_devices.VIRTUAL_FENCE_LIST, *_DEVICES),
        versions="fence-virt 0.2 and later",
        example="Nov 23 02:07:18 node01 pacemaker-fenced[90]:  warning: fence_xvm[266] stderr: [ Timed out waiting for response ]",
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-virt-refused",
        agents=VIRT,
        says=r"Permission denied|Invalid response to challenge|Could not read (?P<file>\S+); trying without|Hash mismatch|Operation failed|[Ii]nvalid domain name",
        title="fence_virtd refuses to switch the machine",
        cause="The key file {file|/etc/cluster/fence_xvm.key} differs from that of the host, this machine may"
        " not fence the other one, or the other machine has a different name on the host.",
        remedy=(
            "See which machines the host lists. This switches nothing:",
            fence_devices.VIRTUAL_FENCE_LIST,
            "Compare the keys of the host and the machines:",
            fence_devices.VIRTUAL_FENCE_KEY,
        ),
        verify=(fence_devices.VIRTUAL_FENCE_LIST, *_DEVICES),
        versions="fence-virt 0.2 and later",
        example="Nov 23 02:07:18 node01 pacemaker-fenced[90]:  warning: fence_xvm[266] stderr: [ Operation failed ]",
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-snmp",
        agents=FENCE,
        waits=True,
        says=r"Returned \d+: (?P<words>.*\S)|Timeout: No Response from (?P<address>\S+)",
        title="the SNMP request to the fence device {address|{ip|{ipaddr|}}} failed: {words|no response}",
        cause="The address, community or SNMP version is wrong, or the device accepts no requests from {node}.",
        remedy=("Ask it on {node}:", _TRY, "Correct community, snmp_version and snmp_sec_level."),
        verify=(_TRY, *_DEVICES),
        versions=_VERSIONS,
        example=_LINE.format("fence_apc_snmp", "Returned 1: Timeout: No Response from 192.168.100.250:161."),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="fence-cloud-error",
        agents=FENCE,
        waits=True,
        says=r"Unable to connect to (?P<name>AWS|Nova)|Discovery Failure|Failed to (?:retrieve|get) node list|Exception when calling VirtualMachine list"
        r"|Failed to (?:get|set) power status|Could not execute api call|Failed: power_cycle|Operation did not complete before the timeout|Failed: Error occurred in request"
        r"|send request failed: |API call (?:failed|returned status code)|Connection to Prism Central Failed|AWS API error|Unable to retrieve (?:etag|VM info|task status|power state)"
        r"|Failed to (?:retrieve (?:VM|etag|power state)|list VMs|get power state)|unexpected status code|timed out trying to execute|no available API|CloudError|Remote returned (?P<code>\d+)|Failed to get cloud from metadata endpoint",
        title="the request to the cloud API {name|} failed {code|}",
        cause="{node} cannot reach it, a proxy answers in its place, or the cloud has a fault. The rest of the"
        " agent's line has the reason.",
        remedy=(
            "Ask it by hand on {node}, and read what it answers:",
            want(list_fence_plugs),
            "See which proxy is set:",
            system.PROXY_SETTINGS,
        ),
        verify=("It must list every node of the cluster:", want(list_fence_plugs)),
        versions="fence-agents 4.0.25 and later",
        example=_LINE.format("fence_openstack", "Failed: Unable to connect to Nova: Service Unavailable (HTTP 503)"),
        proof="likely",
    ),
    Symptom(
        id="fence-device-words",
        agents=FENCE,
        says=r"Unable to parse output of list command|_run command error|Unsupported version of \w+ command|Boot device|Failed to set boot device|Job failed: |Output does not match expected HMC version|Cannot parse json|Connection failed|Failed: Generic error"
        r"|PowerMan Error|query returned|Not enough data read from socket|is not valid JSON|Unable to switch to admin section|Unknown error|Requested VM power state is None|Invalid power state"
        r"|Unable to create file (?P<file>\S+)|validate-all failed|Unknown status \"?(?P<state>[^\" ]+)",
        title="the fence agent got an answer that it does not understand",
        cause="The device has another firmware or version than the agent expects, or a parameter is wrong.",
        remedy=("Ask the device, and read what it answers:", _TRY),
        verify=(_TRY, *_DEVICES),
        versions=_VERSIONS,
        example=_LINE.format("fence_lpar", "Output does not match expected HMC version, try different one"),
        proof="likely",
    ),
)
