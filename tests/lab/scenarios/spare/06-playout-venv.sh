#!/bin/bash
# Cause: playout's virtual environment has the package cuesheet on node01 alone.
# Down: nothing yet; playout after a failover.
# Cure: install it on node02.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

on both 'python3 -m venv --without-pip /opt/playout/venv'
INTERPRETER=/opt/playout/venv/bin/python app playout 7106 'import cuesheet'
packages=$(on node01 'echo /opt/playout/venv/lib/python3*/site-packages')
put node01 "$packages/cuesheet/__init__.py" <<<'V=1'
put node01 "$packages/cuesheet-1.2.dist-info/METADATA" <<<$'Name: cuesheet\nVersion: 1.2'
station playout 16 playout
fails_on_the_spare playout
