#!/bin/bash
# Cause: a copy of camera footage filled /srv/ingest on node02, so no journal can be written. It shows at the standby of node01.
# Down: ingest.
# Cure: move A001.mxf away, clean up.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"
printf '#!/bin/sh\ndate >/srv/ingest/journal 2>/dev/null || { echo "E41 cannot begin card journal"; exit 4; }\nexec sleep infinity\n' | put both /usr/local/bin/ingest 755
on both 'mkdir /srv/ingest; mount -t tmpfs -o size=2m tmpfs /srv/ingest'
studio ingest /usr/local/bin/ingest 'WorkingDirectory=/srv/ingest'
admin node02 'dd if=/dev/zero of=/srv/ingest/A001.mxf bs=1M count=3'; move ingest
