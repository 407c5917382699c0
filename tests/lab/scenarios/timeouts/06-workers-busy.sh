#!/bin/bash
# Cause: slow requests for /cgi-bin/export from 192.168.200.250 took all five workers of Apache; the monitor waited in the accept queue.
# Down: web, for a restart.
# Cure: raise MaxRequestWorkers, or limit the export.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/timeouts/services.sh
. "$(dirname "$0")/services.sh"

for _ in 1 2 3 4 5 6 7; do lab exec ws curl -s --noproxy '*' -m 60 http://192.168.200.50/cgi-bin/export >/dev/null & done
timed_out web
wait
