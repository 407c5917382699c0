#!/bin/bash
# Cause: a test as root left /var/log/icecast2/error.log root:root 0644 on node02. Icecast cannot open it, and exits.
# Down: nothing yet; stream after a failover.
# Cure: chown icecast2 /var/log/icecast2/error.log on node02.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

icecast
on node02 'install -m 644 /dev/null /var/log/icecast2/error.log'
station stream 11 icecast2
fails_on_the_spare stream
