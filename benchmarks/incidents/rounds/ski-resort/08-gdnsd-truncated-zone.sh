#!/bin/bash
# Cause: a time-lapse film nearly fills /srv/stage on node02; zone-publish wrote a zone that is cut at 4096 bytes, and
# installed it. gdnsd cannot parse it. mara published again, and cleaned up.
# Trigger: standby of node01.
# Down: geodns, since the standby.
# Cure: free /srv/stage, run zone-publish (or copy the zone from node01), and clean up.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"

begin geodns gdnsd
on node02 'head -c 1020K /dev/zero >/srv/stage/timelapse.mp4'
on both 'systemctl start zone-publish'; mark cause
leave; barred geodns node02
admin node02 'systemctl start zone-publish'
retry geodns node02; barred geodns node02
