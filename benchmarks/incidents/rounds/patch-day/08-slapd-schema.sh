#!/bin/bash
# Cause: line 2 of /etc/ldap/schema/corp.schema, new on both nodes, has a typing error (SYNTAXX). It shows at the
#   restart.
# Down: ldap, on both nodes.
# Cure: correct the line on both nodes, and clean up.
# The labels are model-labelled.
# shellcheck source=benchmarks/incidents/rounds/patch-day/services.sh
. "$(dirname "$0")/services.sh"

ldap_service
on both "echo \"attributetype ( 1.3.6.1.4.1.99999.2 NAME 'costCentre' SYNTAXX 1.3.6.1.4.1.1466.115.121.1.15 )\" \
    >>/etc/ldap/schema/corp.schema"
admin node01 'timeout 25 crm_resource --restart -r ldap'
barred ldap node01
barred ldap node02
