#!/bin/bash
# Cause: the user shots was taken out of the group vfx on node02, and cannot make its socket in /srv/sockets. It shows at the standby of node01.
# Down: shots.
# Cure: gpasswd -a shots vfx, clean up.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"
on both 'groupadd vfx; useradd -r -G vfx shots; install -d -m 770 -g vfx /srv/sockets'
studio shots '/usr/bin/uwsgi-core --master --die-on-term --socket /srv/sockets/shots.sock'
admin node02 'gpasswd -d shots vfx'; move shots
