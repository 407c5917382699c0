#!/bin/sh
# Finds out where a cluster node logs.  Part of the node program; see node.sh.
#
# Inputs: ha_logs and extra_logs (the files that the user named, one per line).

: "${ha_logs=}" "${extra_logs=}" "${work=}"

newline='
'

# Prints the paths of this node's logs, one per line: the user's, the configured ones, the usual ones, and those in use.
# It must be the last command of a subshell.
log_paths() {
    local known_logs
    [ ! -s "$work/log-paths" ] || exec cat "$work/log-paths"
    known_logs=$(known_log_paths) || return
    printf '%s\n' "$known_logs"
    logs_in_use "$known_logs"
}

known_log_paths() {
    printf '%s\n' "$ha_logs" "$extra_logs"
    log_settings /etc/corosync/corosync.conf /etc/ais/openais.conf /etc/ha.d/ha.cf /etc/logd.cf \
        /etc/ha.d/logd.cf /etc/sysconfig/pacemaker /etc/default/pacemaker
    syslog_files /etc/rsyslog.conf /etc/rsyslog.d/*.conf /etc/syslog.conf
    [ ! -d /etc/syslog-ng ] || syslog_ng_files /etc/syslog-ng/syslog-ng.conf /etc/syslog-ng/conf.d/*.conf
    one_per_line /var/log/pacemaker/pacemaker.log /var/log/pacemaker.log /var/log/cluster/corosync.log \
        /var/log/corosync/corosync.log /var/log/corosync.log /var/log/ha-log /var/log/ha-log.txt /var/log/ha-debug \
        /var/log/messages /var/log/syslog /var/log/daemon.log /var/log/sbd.log /var/log/pcsd/pcsd.log \
        /var/log/crmsh/crmsh.log /var/log/ha-cluster-bootstrap.log /var/log/booth.log /var/log/cluster/*.log /var/log/pacemaker/*.log \
        /var/log/pacemaker/bundles/*/*.log
}

# Prints the paths of the logs that Pacemaker may write itself.
detail_logs() {
    log_settings /etc/corosync/corosync.conf /etc/sysconfig/pacemaker /etc/default/pacemaker
    one_per_line /var/log/pacemaker/pacemaker.log /var/log/pacemaker.log /var/log/cluster/corosync.log
}

# Succeeds unless the path $1 has a line break, which would forge a line of a list.
is_one_line() {
    case $1 in *"$newline"*) leave_out "$1" 'its name has a line break' ;; esac
}

one_per_line() {
    local line_path
    for line_path; do
        ! is_one_line "$line_path" || printf '%s\n' "$line_path"
    done
}

# Prints the input lines that match the regex $1, or all lines if grep is missing.  This is only a prefilter for speed,
# since a shell reads byte by byte.
matching() {
    if have grep; then grep -a -e "$1" || note_crash $? grep; else cat; fi
}

# Runs the filter $2... on standard input, from the first line that has the text $1.  Most inputs have none, and then no
# process is started.
from_first() {
    local first_text first_line
    first_text=$1
    shift
    while IFS= read -r first_line || [ -n "$first_line" ]; do
        case $first_line in *"$first_text"*) { printf '%s\n' "$first_line"; exec cat; } | "$@"; return ;; esac
    done
}

# Prints the lines of the files $2... that match the regex $1.
lines_with() {
    local lines_fit lines_file lines_are_safe
    lines_fit=$1 lines_are_safe=yes
    shift
    for lines_file; do
        shift
        [ -f "$lines_file" ] || continue
        set -- "$@" "$lines_file"
        is_in_closed_folder "$lines_file" || lines_are_safe=''
    done
    [ $# != 0 ] || return 1
    if [ -n "$lines_are_safe" ] && have grep; then grep -a -h -e "$lines_fit" -- "$@" || note_crash $? grep; else copy "$@" | matching "$lines_fit"; fi
} 2>/dev/null

# Succeeds if only root can have placed the file $1, so that it needs no `reach`.
is_in_closed_folder() {
    case $1 in *' '*) return 1 ;; esac
    case ${closed_folders-} in *" ${1%/*} "*) [ ! -h "$1" ] ;; *) return 1 ;; esac
}

# Prints what "logfile: X" (corosync), "logfile X" and "debugfile X" (heartbeat), PCMK_logfile=X name in the files.
log_settings() {
    local settings_key settings_value
    lines_with 'logfile\|debugfile' "$@" | while read -r settings_key settings_value; do
        [ "$settings_key" != export ] || settings_key=${settings_value%%[ 	]*}
        case $settings_key in
        logfile: | logfile | debugfile) echo "$settings_value" ;;
        PCMK_logfile=*) settings_key=${settings_key#*=} settings_key=${settings_key#[\"\']}
            echo "${settings_key%[\"\']}" ;;
        esac
    done
}

# Prints the files that syslogd writes messages of daemons, the kernel and the cluster's own facilities or programs to.
syslog_files() {
    local syslog_file syslog_condition
    syslog_rules "$@" | while read -r syslog_file syslog_condition; do
        case $syslog_condition in
        'if '* | :*) case $syslog_condition in *pacemaker* | *corosync* | *heartbeat* | *crm* | *stonith* | *sbd* | *local[0-7]*) ;; *) continue ;; esac ;;
        \*.* | *daemon.* | *daemon,* | *kern.* | *local[0-7]*.* | *user.*) ;;
        *) continue ;;
        esac
        printf '%s\n' "$syslog_file"
    done
}

# Prints "PATH CONDITION" for each rule in the files $@ that writes to a file.  The condition is a selector such as
# "local7.*;daemon.info", or a filter that begins with ":" or "if".  The action is "-/PATH;TEMPLATE", or
# action(type="omfile" file="/PATH") over any number of lines (rsyslog.conf(5)).
syslog_rules() {
    local rule_head rule_rest rule_condition rule_file
    rule_condition=''
    lines_with '^[[:space:]]*[^#[:space:]]' "$@" | while read -r rule_head rule_rest; do
        rule_rest=" ${rule_rest%%[ 	]#*}"
        case $rule_head in
        '' | \#*) continue ;;
        action\(* | /* | -/* | '{' | '&') rule_rest=" $rule_head$rule_rest" ;;
        *\(*) rule_condition='' ;;  # such as input(File="/PATH")
        [A-Za-z]*=\"*) rule_rest=" $rule_head$rule_rest" ;;
        if | :*) rule_condition="$rule_head${rule_rest%%/*}" ;;
        \$*) rule_condition='' ;;
        *) rule_condition=$rule_head ;;
        esac
        case $rule_rest in
        *[\ \	\(][Ff]ile=\"/*) rule_file=${rule_rest#*[ 	\(][Ff]ile=\"} rule_file=${rule_file%%\"*} ;;
        *[\ \	]/* | *[\ \	]-/*) rule_file=/${rule_rest#*/} rule_file=${rule_file%%[ 	;]*} ;;
        *) continue ;;
        esac
        [ -z "$rule_condition" ] || printf '%s %s\n' "$rule_file" "$rule_condition"
    done
}

# Prints the files to which syslog-ng, with the configuration $@, sends such messages: those of each statement `log` that
# has a filter for them, by name or in place.
syslog_ng_files() (
    set -f
    depth=0 kind='' name='' before='' is_negated='' words='' wanted=' ' files='' chosen=' ' number=0
    for word in $(lines_with . "$@" | cut -d '#' -f 1 | tr "(),;\"'" '      ' | spaced_braces); do
        case $depth:$before:$word in
        *:'{') depth=$((depth + 1)) ;;
        1:*:'}')
            [ "$kind" != log ] || for part in $name $words; do case $wanted in *" $part "*) chosen="$chosen$name $words " ;; esac; done
            depth=0 kind='' words='' is_negated='' ;;
        *:'}') depth=$((depth - 1)) is_negated='' ;;
        0:*:log) kind=log name=log.$((number += 1)) ;;
        0:*) kind=$before name=$word ;;
        *:file:/*) [ "$kind" = source ] || files="$files $name=$word" ;;
        *:filter:* | *:destination:*) words="$words $word" ;;
        *:not) is_negated=yes ;;
        *:and | *:or) is_negated='' ;;
        *:local[0-7] | *:daemon | *:kern | *:*:*pacemaker* | *:*:*corosync*) [ -n "$is_negated" ] || wanted="$wanted$name " ;;
        esac
        before=$word
    done
    for file in $files; do
        case $chosen in *" ${file%%=*} "*) is_private_log "${file#*=}" || printf '%s\n' "${file#*=}" ;; esac
    done
)

# Puts blanks around braces.
spaced_braces() {
    local braces_rest braces_head
    while IFS= read -r braces_rest; do
        while braces_head=${braces_rest%%[\{\}]*}; [ "$braces_head" != "$braces_rest" ]; do
            braces_rest=${braces_rest#"$braces_head"}
            printf '%s %.1s ' "$braces_head" "$braces_rest"
            braces_rest=${braces_rest#?}
        done
        printf '%s\n' "$braces_rest"
    done
}

# Succeeds if the log $1 is named like one of logins, commands or mail.
is_private_log() {
    case ${1##*/} in *auth* | *secure* | *audit* | *sudo* | *cron* | *mail* | *history*) ;; *) return 1 ;; esac
}

# Prints the files other than the logs $1 that a daemon of syslog or of the cluster has open for writing, if their latest
# lines include one of this node's cluster.  That leaves out state files, and the logs of other programs and hosts.
logs_in_use() (
    have grep || exit 0
    known=$newline$1$newline host=${this_node:-$(uname -n)} count=0
    cluster='pacemaker[a-z_-]*|corosync|heartbeat|crmd|pengine|lrmd|stonith-ng|sbd'
    set --
    # shellcheck disable=SC2013  # paths without blanks
    for process in $(grep -l -x -E "r?syslogd|syslog-ng|ha_logd|$cluster" /proc/[0-9]*/comm); do
        ! is_outside_containers "${process%/*}" || set -- "$@" "${process%/*}/fd/"
    done
    [ $# != 0 ] || exit 0
    # shellcheck disable=SC2010  # the mode of such a link says how the file was opened
    ls -lnq "$@" | grep '^l.w[^>]*> /' | cut -d '>' -f 2- | sort -u | while read -r path; do
        case $known in *"$newline$path$newline"*) continue ;; esac
        case $path in /dev/* | /proc/* | /sys/* | /run/* | /var/lib/corosync/* | /var/lib/pacemaker/*) continue ;; esac
        if is_private_log "$path" || [ ! -s "$path" ] || [ ! -f "$path" ]; then continue; fi
        case "$newline${logins=$(login_logs)}$newline" in *"$newline$path$newline"*) continue ;; esac
        [ $((count += 1)) -le 50 ] || break
        ! (work='' && read_file "$path" tail -c 4194304) </dev/null |
            grep -a -q -E "^(<[0-9]+>1 )?[^ ]+[][ 0-9:.]* ${host%%.*}(\\.[^ ]*)? +($cluster)[ :[]" || printf '%s\n' "$path"
    done
) 2>/dev/null
