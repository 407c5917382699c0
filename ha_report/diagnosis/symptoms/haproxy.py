"""What HAProxy itself reports, whether an OCF agent, systemd or an init script runs it.

Source: src/cfgparse.c, src/proto_tcp.c and src/haproxy.c of HAProxy 1.5 to 3.0.
"""

from ha_report.diagnosis.advice import constraints_of, networking, services, want
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.symptom import Symptom

HAPROXY = ("ocf:heartbeat:haproxy", "systemd:haproxy", "lsb:haproxy", "service:haproxy")

SYMPTOMS = (
    Symptom(
        id="haproxy-no-address",
        agents=HAPROXY,
        says=r"cannot bind (?:UNIX )?socket \(?Cannot assign requested address\)? ?(?:for )?\[(?P<address>[^\]]+)\]"
        r"|(?:[Ss]tarting (?:proxy|frontend) (?P<frontend>[^:\s]+): )?cannot bind socket \[(?P<address_2>[\d.]+:\d+)\]",
        title="HAProxy cannot listen on {address}",
        cause="{node} does not have the address when HAProxy starts, or another process uses the port. An"
        " address that the cluster moves must start first.",
        remedy=(
            "See on {nodes} whether it has the address, and which process has the port:",
            networking.ADDRESSES,
            networking.LISTENERS,
            "The address must start before {resource}, on the same node. These are the constraints:",
            want(constraints_of),
        ),
        verify=("While {resource} runs, the address must be on its node:", networking.ADDRESSES),
        versions="all",
        example="Nov 23 02:01:35  haproxy(r_proxy)[158]:    ERROR: [ALERT] 326/020135 (812) : Starting proxy shop: cannot bind socket [192.0.2.10:443]",
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="haproxy-config-error",
        agents=HAPROXY,
        says=r"parsing \[(?P<config>[^:\]]{1,300}):(?P<line>\d+)\] ?: ?(?P<problem>.{0,200})|Fatal errors found in configuration"
        r"|Error\(s\) found in configuration file ?: ?(?P<config_2>\S+)",
        title="HAProxy does not accept its configuration {config|}: {problem|see its log}",
        cause="HAProxy reads its whole configuration before it starts. It refuses unknown settings, missing"
        " certificates, and names that cannot be resolved.",
        remedy=("Check it on {nodes}; HAProxy names file and line:", services.HAPROXY_CONFIGURATION),
        verify=("It must print that the configuration is valid, or nothing:", services.HAPROXY_CONFIGURATION),
        versions="all",
        example="Nov 23 02:01:35  haproxy(r_proxy)[158]:    ERROR: [ALERT] 326/020135 (812) : parsing [/etc/haproxy/haproxy.cfg:12] : unknown keyword 'bnd' in"
        " 'frontend' section",
    ),
)
