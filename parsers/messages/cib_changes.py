"""The CIB: changes by people (program, node, section), rejected changes, damage on disk.

Sources: `cib_process_request()` in cib/callbacks.c of Pacemaker 1.0 and 1.1, `log_op_result()` in daemons/based/based_callbacks.c of
2.0 to 3.0; the client's name is that of its program, as shells (crm, pcs, hawk) change the CIB with cibadmin, crm_attribute and
crm_resource.  lib/cib/cib_file.c and cib/io.c for the file on disk.  Changes by the cluster itself are ignored.  Of the diffs
(lib/common/patchset_display.c), only those count that add, delete, disable or enable a resource.
In the rows of changes by people `value` is the program, `node` where it ran, `reason` the section.
"""

from parsers.logs.message_pattern import Pattern

_LINE = r"^\s*(?:\w+:\s+)*"  # before 2.0, the function comes first
_RESOURCE = r"(?:primitive|group|clone|master|bundle)"
# crm_resource, crmsh and pcs all name the attribute after its resource.
_TARGET_ROLE = r"['\"](?P<resource>[\w.:-]{1,200})-meta_attributes(?:-\d+)?-target-role['\"]"

PATTERNS = (
    Pattern(
        kind="cib-changed",
        era="1.1.10 - 3.0",
        anchor="badmin/",
        regex=r"Completed (?P<operation>cib_\w+) operation for section (?P<reason>(?!status:)[^:]+): (?P<status>.+?) \(rc=(?P<rc>-?\d+), origin=(?P<node>[^/]+)/(?P<value>cibadmin)/",
        example="Completed cib_modify operation for section configuration: OK (rc=0, origin=node01/cibadmin/2, version=0.7.0)",
        expect={
            "operation": "cib_modify",
            "reason": "configuration",
            "status": "OK",
            "rc": "0",
            "node": "node01",
            "value": "cibadmin",
        },
    ),
    Pattern(
        kind="cib-changed",
        era="1.1.10 - 3.0, crm_attribute",
        anchor="m_attribute/",
        regex=r"Completed (?P<operation>cib_\w+) operation for section (?P<reason>(?!status:)[^:]+): (?P<status>.+?) \(rc=(?P<rc>-?\d+), origin=(?P<node>[^/]+)/(?P<value>crm_attribute)/",
        example="cib_process_request:\tCompleted cib_modify operation for section nodes: OK (rc=0, origin=node01/crm_attribute/4, version=0.10.0)",
        expect={
            "operation": "cib_modify",
            "reason": "nodes",
            "status": "OK",
            "rc": "0",
            "node": "node01",
            "value": "crm_attribute",
        },
    ),
    Pattern(
        kind="cib-changed",
        era="1.1.10 - 3.0, crm_resource",
        anchor="/crm_resource/",
        regex=r"Completed (?P<operation>cib_\w+) operation for section (?P<reason>[^:]+): (?P<status>.+?) \(rc=(?P<rc>-?\d+), origin=(?P<node>[^/]+)/(?P<value>crm_resource)/",
        example="Completed cib_modify operation for section constraints: OK (rc=0, origin=node01/crm_resource/3, version=0.12.0)",
        expect={
            "operation": "cib_modify",
            "reason": "constraints",
            "status": "OK",
            "rc": "0",
            "node": "node01",
            "value": "crm_resource",
        },
    ),
    Pattern(
        kind="cib-changed",
        era="1.0 - 1.1.8",
        anchor="badmin/",
        regex=r"Operation complete: op (?P<operation>cib_\w+) for section (?P<reason>\S+) \(origin=(?P<node>[^/]+)/(?P<value>cibadmin)/[^)]*\): (?P<status>.+?) \(rc=(?P<rc>-?\d+)\)",
        example="cib_process_request: Operation complete: op cib_modify for section configuration (origin=local/cibadmin/2, version=0.4.1): ok (rc=0)",
        expect={
            "operation": "cib_modify",
            "reason": "configuration",
            "node": "local",
            "value": "cibadmin",
            "status": "ok",
            "rc": "0",
        },
    ),
    Pattern(
        kind="cib-changed",
        era="1.0 - 1.1.8, crm_attribute",
        anchor="m_attribute/",
        regex=r"Operation complete: op (?P<operation>cib_\w+) for section (?P<reason>\S+) \(origin=(?P<node>[^/]+)/(?P<value>crm_attribute)/[^)]*\): (?P<status>.+?) \(rc=(?P<rc>-?\d+)\)",
        example="cib_process_request: Operation complete: op cib_modify for section nodes (origin=local/crm_attribute/4, version=0.9.1): ok (rc=0)",
        expect={
            "operation": "cib_modify",
            "reason": "nodes",
            "node": "local",
            "value": "crm_attribute",
            "status": "ok",
            "rc": "0",
        },
    ),
    Pattern(
        kind="cib-change-passed-on",
        era="1.1.10 - 3.0",
        anchor="badmin/",
        regex=r"Forwarding (?P<operation>cib_\w+) operation for section (?P<reason>.+?) to (?:all|master|\S+) \(origin=(?P<node>[^/]+)/(?P<value>cibadmin)/",
        example="Forwarding cib_modify operation for section configuration to all (origin=node01/cibadmin/3)",
        expect={"operation": "cib_modify", "reason": "configuration", "node": "node01", "value": "cibadmin"},
    ),
    Pattern(
        kind="target-role-changed",
        era="1.0 - 3.0",
        anchor="-target-role",
        regex=rf"{_LINE}\+\+? (?=.*value=\"?(?P<value>\w+)).*?{_TARGET_ROLE}",
        example="+  /cib/configuration/resources/primitive[@id='r_ip']/meta_attributes[@id='r_ip-meta_attributes']"
        "/nvpair[@id='r_ip-meta_attributes-target-role']:  @value=Stopped",
        expect={"resource": "r_ip", "value": "Stopped"},
    ),
    Pattern(
        kind="target-role-changed",
        era="1.1.12 - 3.0, deleted",
        anchor="-target-role",
        regex=rf"{_LINE}-- /cib/.*?{_TARGET_ROLE}",
        example="-- /cib/configuration/resources/group[@id='g_svc']/meta_attributes[@id='g_svc-meta_attributes']"
        "/nvpair[@id='g_svc-meta_attributes-target-role']",
        expect={"resource": "g_svc"},
    ),
    Pattern(
        kind="resource-deleted",
        era="1.1.12 - 3.0",
        anchor="-- /cib/configuration/res",
        regex=rf"{_LINE}-- /cib/configuration/resources/(?:\S*/)?{_RESOURCE}\[@id='(?P<resource>[^']+)'\](?: \(\d+\))?\s*$",
        example="-- /cib/configuration/resources/group[@id='g_svc']/primitive[@id='r_ip']",
        expect={"resource": "r_ip"},
    ),
    Pattern(
        kind="resource-added",
        era="1.1.12 - 3.0",
        anchor="<primitive ",
        regex=rf"{_LINE}\+\+ [^<]*<primitive [^>]*?\bid=\"(?P<resource>[^\"]+)\"",
        example='++ /cib/configuration/resources:  <primitive id="r_ip" class="ocf" provider="heartbeat" type="IPaddr2"/>',
        expect={"resource": "r_ip"},
    ),
    Pattern(
        kind="cib-empty",
        era="1.0 - 3.0",
        anchor="an empty configuration",
        regex=r"Continuing with an empty configuration",
        example="readCibXmlFile: Continuing with an empty configuration.",
    ),
    Pattern(
        kind="cib-unsigned",
        era="1.0 - 3.0",
        anchor="No on-disk ",
        regex=r"No on-disk digest present(?: at (?P<value>\S+))?",
        example="cib_file_verify_digest:\tNo on-disk digest present at /var/lib/pacemaker/cib/cib.xml.sig",
        expect={"value": "/var/lib/pacemaker/cib/cib.xml.sig"},
    ),
    Pattern(
        kind="cib-damaged",
        era="1.0 - 3.0",
        anchor="manually modified ",
        regex=r"(?P<value>\S+) was manually modified while",
        example="validate_cib_digest: /var/lib/heartbeat/crm/cib.xml was manually modified while the cluster was active!",
        expect={"value": "/var/lib/heartbeat/crm/cib.xml"},
    ),
    Pattern(
        kind="message-discarded",
        era="1.0 - 3.0",
        anchor="Discarding ",
        regex=r"Discarding (?P<value>\S+) message (?:\(\w+\) )?from (?P<node>[^\s:]+): not in our membership",
        example="cib_peer_callback: Discarding cib_apply_diff message (85) from node02: not in our membership",
        expect={"value": "cib_apply_diff", "node": "node02"},
    ),
)
