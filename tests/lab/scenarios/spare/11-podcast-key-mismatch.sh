#!/bin/bash
# Cause: on node02 the renewed certificate stands beside the old key.
# Down: nothing yet; podcast after a failover.
# Cure: install the key that matches, /tmp/new.key.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

podcast_app
certificate both podcast.example /etc/podcast/tls.key
certificate node02 podcast.example /tmp/new.key
station podcast 21 podcast
fails_on_the_spare podcast
