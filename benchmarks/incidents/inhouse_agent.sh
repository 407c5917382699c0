#!/bin/sh
# The in-house agent; inhouse.py fills in the words between at signs.
# shellcheck disable=SC1091,SC2154  # Pacemaker sets the variables
. "$OCF_ROOT/lib/heartbeat/ocf-shellfuncs"
pidfile=/run/@APP@/pid reason='@REASON@'

running() { [ -s $pidfile ] && kill -0 "$(cat $pidfile)" 2>/dev/null; }

case $1 in
start)
    running && exit "$OCF_SUCCESS"
    install -d -o "$OCF_RESKEY_user" /run/@APP@
    runuser -u "$OCF_RESKEY_user" -- @PROGRAM@ "$OCF_RESKEY_config" "$OCF_RESKEY_spool" "$OCF_RESKEY_port" $pidfile && exit
    [ -z "$reason" ] || ocf_exit_reason "$reason"
    exit "$OCF_ERR_GENERIC" ;;
stop)
    while running; do kill "$(cat $pidfile)"; sleep .2; done
    rm -f $pidfile ;;
monitor) running || exit "$OCF_NOT_RUNNING" ;;
validate-all) ;;
meta-data)
    echo '<?xml version="1.0"?><resource-agent name="@APP@" version="1.0"><version>1.0</version>'
    echo '<longdesc lang="en">Runs @APP@.</longdesc><shortdesc lang="en">@APP@</shortdesc><parameters>'
    for name in config spool user port; do
        echo "<parameter name=\"$name\" required=\"1\"><longdesc lang=\"en\">Its $name.</longdesc>"
        echo "<shortdesc lang=\"en\">$name</shortdesc><content type=\"string\"/></parameter>"
    done
    echo '</parameters><actions><action name="start" timeout="10s"/><action name="stop" timeout="10s"/>'
    echo '<action name="monitor" timeout="10s" interval="5s"/><action name="meta-data" timeout="5s"/></actions></resource-agent>' ;;
*) exit "$OCF_ERR_UNIMPLEMENTED" ;;
esac
