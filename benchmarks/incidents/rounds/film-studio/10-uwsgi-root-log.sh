#!/bin/bash
# Cause: a test run as root on node02 left /srv/callsheet/app.pid owned by root. It shows at the standby of node01.
# Down: callsheet.
# Cure: remove app.pid, clean up.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"
printf '[uwsgi]\nmaster=true\ndie-on-term=true\nsocket=127.0.0.1:3031\npidfile=/srv/callsheet/app.pid\n' | put both /etc/callsheet.ini
studio callsheet '/usr/bin/uwsgi-core --ini /etc/callsheet.ini'
admin node02 'timeout 1 uwsgi-core --ini /etc/callsheet.ini'; move callsheet
