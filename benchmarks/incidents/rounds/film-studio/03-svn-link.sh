#!/bin/bash
# Cause: mara renamed /srv/vol1 on node02, so the link /srv/assets/repos dangles. It shows at the standby of node01.
# Down: assets.
# Cure: point the link at /srv/show1/repos, clean up.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"
on both 'mkdir -p /srv/vol1/repos /srv/assets; ln -s /srv/vol1/repos /srv/assets/repos'
studio assets '/usr/bin/svnserve -d --foreground -r /srv/assets/repos'
admin node02 'mv /srv/vol1 /srv/show1'; move assets
