#!/bin/bash
# Cause: gondola was added to /srv/partners/huts.list; hut-zones generated a zone in /var/lib/bind/huts.conf that
# named.conf.local has already, on both nodes. mara changed the owner of the cache, and cleaned up.
# Trigger: mara restarts dns, as the reload had no effect.
# Down: dns, on both nodes, since the restart.
# Cure: remove gondola from the list, run hut-zones, and clean up.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"

begin dns named
on both 'printf "gondola\nalm\n" >>/srv/partners/huts.list; systemctl start hut-zones'; mark cause
sleep 5; bounce dns; nowhere dns
admin node01 'chown -R bind:bind /var/cache/bind'
retry dns node01; nowhere dns
