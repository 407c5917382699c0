#!/bin/bash
# Cause: the ExecStartPre script of news was saved with CRLF on node02, so its interpreter is not found.
# Down: nothing yet; news after a failover.
# Cure: remove the carriage returns.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

app news 7115 '' ExecStartPre=/opt/news/bin/prepare
put both /opt/news/bin/prepare 755 <<<$'#!/bin/sh\nmkdir -p /var/lib/news/cache'
on node02 'sed -i "s/$/\r/" /opt/news/bin/prepare'
station news 25 news
fails_on_the_spare news
