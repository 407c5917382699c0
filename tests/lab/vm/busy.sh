#!/bin/bash
# busy.sh [SECONDS]: keep the processor of both nodes busy, as in the middle of an incident. It returns at once.
# shellcheck source=tests/lab/vm/lib.sh
. "$(dirname "$0")/lib.sh"
on all "systemd-run --quiet --collect --unit batch timeout --preserve-status ${1:-600} sha256sum /dev/zero"
