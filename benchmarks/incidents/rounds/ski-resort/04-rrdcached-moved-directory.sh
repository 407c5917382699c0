#!/bin/bash
# Cause: on node02 /var/lib/rrdcached was moved to /srv/bulk and replaced by a link; rrdcached refuses a base directory
# that resolves through a link. mara opened the modes, and cleaned up.
# Trigger: standby of node01.
# Down: graphs, since the standby. The cluster says Started: the unit of the init script is "active (exited)".
# Cure: set BASE_PATH in /etc/default/rrdcached to the real path (or move it back), and restart graphs.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"

begin graphs rrdcached
admin node02 'mv /var/lib/rrdcached /srv/bulk/'
admin node02 'ln -s /srv/bulk/rrdcached /var/lib/rrdcached'; mark cause
leave; running graphs node02
admin node02 'chmod -R 775 /srv/bulk/rrdcached'
retry graphs node02; running graphs node02
bounce graphs; settle; running graphs node02
await node02 '! pidof rrdcached'
