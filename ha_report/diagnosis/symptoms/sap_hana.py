"""What the agents of SAP HANA system replication say: SAPHana, SAPHanaController, SAPHanaTopology, SAPHanaFilesystem.

Sources: ra/SAPHana and SAPHanaTopology of SAPHanaSR 0.154 to 0.162, ra/saphana-*-lib of SAPHanaSR-angi 1.2; SAPHanaSR(7).
What sapcontrol answers them is in `sap_control`.
"""

from ha_report.diagnosis.advice import (
    CHECK_CONFIGURATION,
    Wanted,
    allow_more_time,
    sap,
    set_parameter,
    show_resource,
    system,
    want,
    watch_attributes,
)
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.symptom import Symptom
from ha_report.diagnosis.symptoms.sap_control import HANA

_ATTRIBUTES = Wanted(watch_attributes)

SYMPTOMS = (
    Symptom(
        id="hana-no-answer",
        agents=HANA,
        says=r"HANA_CALL (?:timed out|Operation timeout) after (?P<seconds>\d+) seconds running command '(?P<called>[^']+)'"
        r"|(?P<called_2>landscapeHostConfiguration\.py) (?:second )?TIMEOUT after (?P<seconds_2>\d+)"
        r"|check_for_primary: +we didn't expect",
        title="HANA did not answer {called|hdbnsutil} in time",
        cause="The agent asks HANA for its role in the replication, and got no answer within {seconds|some}"
        " seconds. HANA hangs or is very slow. It lacks memory or CPU time, or its storage or"
        " /hana/shared does not respond.",
        remedy=(
            "See on {nodes} whether disks are slow or file systems do not respond, and what loads the machine:",
            system.DISK_LOAD,
            system.UPTIME,
            "Ask HANA the same, and see how long it takes:",
            sap.HANA_STATE,
            "If it is only slow at times, give the agent more time, and the operation at least twice as much:",
            want(allow_more_time, "HANA_CALL_TIMEOUT", "180", "{seconds|}"),
        ),
        verify=("It must answer within seconds:", sap.HANA_STATE),
        versions="all",
        example="Nov 23 02:01:35  SAPHanaTopology(r_top)[158]:    ERROR: HANA_CALL Operation timeout after 60 seconds running command"
        " 'landscapeHostConfiguration.py'.",
        waits=True,
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="hana-landscape-unknown",
        agents=HANA,
        says=r"get_hana_landscape_status reports FATAL",
        title="HANA's script landscapeHostConfiguration.py fails",
        cause="It returned 0, which means a fatal error: it could not determine the state of HANA. HANA's"
        " Python, its name server or /hana/shared is damaged or missing on {node}.",
        remedy=("Run it on {nodes}, and read what it prints:", sap.HANA_LANDSCAPE, system.MOUNTS),
        verify=("It must print a table of hosts:", sap.HANA_LANDSCAPE),
        versions="all",
        example="Nov 23 02:01:35  SAPHana(r_hana)[158]:    ERROR: ACT: get_hana_landscape_status reports FATAL",
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="hana-register-failed",
        agents=HANA,
        says=r"Register failed\. Expected:",
        title="the former primary could not be registered as secondary",
        cause="With AUTOMATED_REGISTER=true, the agent registers a former primary as secondary of the new one."
        " HANA refused: the secure store keys of the two sites differ, the new primary cannot be reached,"
        " or the versions of HANA differ.",
        remedy=(
            "Compare the keys on both sites; they must be the same. If not, copy those of the primary to the other site while HANA is stopped there:",
            sap.HANA_KEYS,
            "Read in the trace of the name server on {nodes} what HANA reports:",
            sap.HANA_NAME_SERVER_TRACE,
        ),
        verify=("The site must be a secondary:", sap.HANA_STATE, _ATTRIBUTES),
        versions="all",
        example="Nov 23 02:01:35  SAPHana(r_hana)[158]:    ERROR: ACT: Register failed. Expected:'1' Actual: '0'",
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="hana-two-primaries",
        agents=HANA,
        says=r"Timestamp \(lpt\) attribute inconsistency|LPA: (?:setting cluster attribute|lpa_set_lpt) failed",
        title="it is not clear which site was the last primary",
        cause="The agents store in node attributes when each site was last a primary. These attributes"
        " contradict the current state: both sites may consider themselves the primary, for example after"
        " a takeover outside the cluster.",
        remedy=(
            "Do not start or promote a site before it is known which has the latest data. Compare the roles and times (lpa) of both sites:",
            _ATTRIBUTES,
            "Ask HANA on each site for its role:",
            sap.HANA_STATE,
            "The site with the older data must be registered as secondary of the other.",
        ),
        verify=("One site must be PRIM, the other SOK:", _ATTRIBUTES),
        versions="all",
        example="Nov 23 02:01:35  SAPHanaController(r_hana)[158]:    ERROR: LPA: Timestamp (lpt) attribute inconsistency detected",
        proof="likely",
    ),
    Symptom(
        id="hana-not-in-sync",
        agents=HANA,
        says=r"HANA SYNC STATUS IS NOT 'SOK'",
        title="its data is not in sync with the primary, so it must not take over",
        cause="A takeover would lose the changes that the secondary has not received. The replication was"
        " interrupted before the primary failed.",
        remedy=(
            "Bring the former primary back if that is possible: it has the latest data. See the state of both sites:",
            _ATTRIBUTES,
            "Once it runs, see why the replication is interrupted:",
            sap.HANA_REPLICATION,
        ),
        verify=("One site must be PRIM, the other SOK:", _ATTRIBUTES),
        versions="all",
        example="Nov 23 02:01:35  SAPHana(r_hana)[158]:    ERROR: ACT: HANA SYNC STATUS IS NOT 'SOK' SO THIS HANA SITE COULD NOT BE PROMOTED",
    ),
    Symptom(
        id="hana-takeover-blocked",
        agents=HANA,
        says=r"SAP HANA TAKEOVER BLOCKED|TAKEOVER FAILED\..*rc=50277",
        title="HANA's hook against manual takeovers blocked the cluster's takeover",
        cause="The hook susTkOver allows only the cluster to take over. It asks the cluster through sudo, and"
        " got no valid answer. The rule in sudoers or the section in global.ini is wrong or missing.",
        remedy=(
            "Compare both with the manual page susTkOver.py(7), on each site:",
            sap.HANA_HOOKS,
            sap.HANA_RIGHTS,
        ),
        verify=("Both sites must have the same section:", sap.HANA_HOOKS),
        versions="SAPHanaSR 1.2 (angi) and later",
        example="Nov 23 02:01:35  SAPHanaController(r_hana)[158]:    ERROR: ACT: SAP HANA TAKEOVER BLOCKED. Most likely misconfigured takeover blocker"
        " hook script. Check sudoers and global.ini.",
    ),
    Symptom(
        id="hana-takeover-failed",
        agents=HANA,
        says=r"SAP HANA TAKEOVER FAILED",
        title="HANA refused to take over as primary",
        cause="The agent called hdbnsutil -sr_takeover, which failed. The rest of the message and the trace of"
        " the name server have the reason.",
        remedy=(
            "Read the trace on {nodes}, and see which role each site has:",
            sap.HANA_NAME_SERVER_TRACE,
            _ATTRIBUTES,
        ),
        verify=("One site must be PRIM:", _ATTRIBUTES),
        versions="SAPHanaSR 1.2 (angi) and later",
        example="Nov 23 02:01:35  SAPHanaController(r_hana)[158]:    ERROR: ACT: SAP HANA TAKEOVER FAILED. takeover refused; rc=1",
        restates=True,
    ),
    Symptom(
        id="hana-takeover-forbidden",
        agents=HANA,
        says=r"PreferSiteTakeover is set to (?P<value>\w+), so refusing",
        title="its parameter PREFER_SITE_TAKEOVER={value} forbids a takeover",
        cause="SAPHanaSR does not support this value for productive systems. With it, the secondary never becomes primary.",
        remedy=(
            "Set true for a takeover, or false to have the primary restarted where it was:",
            want(set_parameter, "PREFER_SITE_TAKEOVER", "true"),
        ),
        verify=(CHECK_CONFIGURATION,),
        versions="SAPHanaSR 1.2 (angi) and later",
        example="Nov 23 02:01:35  SAPHanaController(r_hana)[158]:    ERROR: ACT: PreferSiteTakeover is set to never, so refusing promote on secondary site",
    ),
    Symptom(
        id="hana-no-replication",
        agents=HANA,
        says=r"neither PRIMARY nor SECONDARY",
        title="HANA takes part in no system replication",
        cause="The agent manages only databases that are the primary or the secondary of a system replication."
        " On {node}, the replication was never set up, or was turned off.",
        remedy=(
            "See the role of each site, and set the replication up again as SAP's guide tells, with the cluster in maintenance mode:",
            sap.HANA_STATE,
            _ATTRIBUTES,
        ),
        verify=("Each site must have a role:", sap.HANA_STATE),
        versions="SAPHanaSR 0.154 and later",
        example="Nov 23 02:01:35  SAPHana(r_hana)[158]:    ERROR: SAP HANA is neither PRIMARY nor SECONDARY cant start this SAP HANA database for SR"
        " control.",
    ),
    Symptom(
        id="hana-no-store-user",
        agents=HANA,
        says=r"Secure store users are missing",
        title="the agent has no key to log in to HANA's database",
        cause="Old versions of the agent query the database itself for the state of the replication, with a key"
        " from HANA's secure user store. root on {node} has no such key.",
        remedy=(
            "Update SAPHanaSR: later versions need no key. Else create it on each node as the setup guide of this version tells.",
        ),
        verify=("The state of the replication must be known:", _ATTRIBUTES),
        versions="SAPHanaSR up to 0.162",
        example="Nov 23 02:01:35  SAPHana(r_hana)[158]:    ERROR: ACT: Secure store users are missing (see best practice manual how to setup the users)",
    ),
    Symptom(
        id="hana-parameters",
        agents=HANA,
        says=r"Parsing instance profile name: '(?P<value>[^']*)' is not a valid (?P<part>[\w ]+)|Please set parameter (?P<parameter>\w+)",
        title="its {parameter|{part}} is not valid: {value|it is not set}",
        cause="SID must be a system ID such as HA1, and InstanceNumber two digits such as 00.",
        remedy=(
            "See which instances there are, and how {resource} is configured:",
            sap.INSTANCES,
            want(show_resource),
            "Correct the system id or the number:",
            want(set_parameter, "SID", "HA1"),
            want(set_parameter, "InstanceNumber", "00"),
        ),
        verify=(CHECK_CONFIGURATION,),
        versions="all",
        example="Nov 23 02:01:35  SAPHanaTopology(r_top)[158]:    ERROR: ACT: Parsing instance profile name: '0' is not a valid instance number!",
    ),
    Symptom(
        id="hana-clone",
        agents=HANA,
        says=r"Clone options misconfigured|resource is not defined as clone|called in a non (?:multi-state|clone) environment",
        title="its clone is not configured as the agent requires",
        cause="SAPHanaTopology must be a clone. SAPHana and SAPHanaController must be a promotable clone with"
        " one promoted instance. Each needs clone-node-max=1.",
        remedy=(
            "See how {resource} and its clone are configured, and compare with the example in the manual page SAPHanaSR(7):",
            want(show_resource),
        ),
        verify=(CHECK_CONFIGURATION,),
        versions="all",
        example="Nov 23 02:01:35  SAPHana(r_hana)[158]:    ERROR: RA: resource is not defined as clone. This is not supported (OCF_ERR_UNIMPLEMENTED)",
    ),
)
