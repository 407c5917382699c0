#!/bin/bash
# The defaults of this set's cluster, and the service that several incidents use.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

defaults resource-stickiness=100 migration-threshold=3

ldap_service() {
    put both /etc/ldap/schema/corp.schema <<<"attributetype ( 1.3.6.1.4.1.99999.1 NAME 'badge' SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 )"
    put both /etc/ldap/slapd.conf <<'CONF'
include /etc/ldap/schema/core.schema
include /etc/ldap/schema/corp.schema
pidfile /run/slapd/slapd.pid
modulepath /usr/lib/ldap
moduleload back_mdb
database mdb
suffix "dc=corp"
directory /srv/ldap
CONF
    on both 'mkdir -p /srv/ldap
        printf "dn: dc=corp\nobjectClass: dcObject\nobjectClass: organization\no: corp\ndc: corp\n" | slapadd -f /etc/ldap/slapd.conf
        chown -R openldap: /srv/ldap'
    service ldap ocf:heartbeat:slapd config=/etc/ldap/slapd.conf user=openldap group=openldap
}
