#!/bin/bash
# Cause: the CA key was moved away on both nodes; tls-renew replaced the private key, failed to sign, kept the old
# certificate and ended with 0. Key and certificate do not match. mara changed the owner, and cleaned up.
# Trigger: a restart of registry.
# Down: registry, on both nodes, since the restart.
# Cure: bring /srv/ca/ca.key back, run tls-renew, and clean up.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"

begin registry docker-registry
admin both 'mv /srv/ca/ca.key /var/backups/ca.key.offline'
on both 'systemctl start tls-renew'; mark cause
bounce registry; nowhere registry
admin node01 'chown docker-registry /etc/ski-tls/registry.crt'
retry registry node01; nowhere registry
