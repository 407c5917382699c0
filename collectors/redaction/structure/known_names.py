"""The well-known names of elements, attributes and keys, which stay even if a secret is spelled the same."""

import re

from collectors.redaction.settings.keywords import is_in_vocabulary

_CIB = """
acl_group acl_permission acl_role acl_target acl_user add-host admin_epoch boolean-op call-id cib-last-written
cluster_property_set constraints control-port crm-debug-origin crm_config crm_feature_set date_expression date_spec
dc-uuid exec-time execution-date exit-reason expression fencing-level fencing-topology first-action have-quorum
host-interface host-netmask id-ref in_ccm influence instance_attributes internal-port interval-origin ip-range-start
last-rc-change last-run loss-policy lrm_resource lrm_resources lrm_rsc_op meta_attributes monthdays months
no-quorum-panic node-attribute node_state num_updates nvpair obj_ref object-type on-fail on_node op-digest
op-force-restart op-restart-digest op-secure-digest op-secure-params op-status op_defaults op_expression operation_key
ordering podman port-mapping primitive promoted-max provider queue-time rc-code recipient record-pending reference
remote-clear-port remote-tls-port replicas-per-host require-all resource-discovery resource_ref resource_set role_ref
rsc-pattern rsc-role rsc_colocation rsc_defaults rsc_expression rsc_location rsc_order rsc_ticket run-command
score-attribute seconds select_attributes select_fencing select_nodes select_resources sequential source-dir
source-dir-root start-delay storage-mapping target-attribute target-dir target-pattern target-value then-action
transient_attributes transition-key transition-magic uname update-client update-origin update-user utilization
validate-with value-source weekdays weeks weekyears with-rsc with-rsc-role xpath yeardays years
"""
_COROSYNC = """
algorithm auto_tie_breaker bindnetaddr cluster_name consensus crypto_cipher crypto_hash expected_votes fileline logging
mcastport model nodelist quorum_votes ringnumber rrp_mode timestamp to_logfile to_stderr to_syslog totem two_node
wait_for_all
"""
_NAMES_AND_THEIR_WORDS = frozenset((_CIB + _COROSYNC).split() + re.findall("[a-z]+", _CIB + _COROSYNC))


def is_known_name(text: bytes) -> bool:
    """Return whether a text is a name of the cluster's formats, a word of one, or a single keyword of configurations.

    Other combinations of such words do not count, since passphrases are made that way.
    """
    name = text.decode("latin-1")
    return name in _NAMES_AND_THEIR_WORDS or is_in_vocabulary(name)
