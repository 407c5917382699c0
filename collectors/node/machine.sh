#!/bin/sh
# Prints what happened to the machine in the window: boots, crashes, denials, load, cron jobs and timers; and the state
# of its security modules and bonds.  Part of the node program; see node.sh.  It uses rotated.sh, window.sh, journal.sh and
# safe_reading.sh.
#
# Sources: journalctl(1), systemd-pstore(8), sar(1), auditd.conf(5), sestatus(8); sos's plugins kdump, kernel and sar.

: "${from:=0}" "${to:=0}" "${at:=0}" "${work=}" "${box=}" "${periods=}"

max_boots=10     # whose last lines are printed
max_jobs=3000
max_denials=1000
max_sar_days=7

# ---- boots

# Prints the last 100 boots that the journal has, with times in UTC.  journalctl is asked once, as it opens every file.
# $@ is a command that limits its time, if any.
# shellcheck disable=SC2120  # journal.sh has one
journal_boots() {
    local boots_scope boots_text
    if [ -s "$work/boots" ]; then cat "$work/boots"; return; fi
    # In a user's own journal, each boot seems to begin with that user's first entry.
    boots_scope=''
    [ "${own_id:-$(id -u)}" = 0 ] || boots_scope=--system
    boots_text=$(export TZ=UTC; "$@" journalctl -q --no-pager --list-boots ${boots_scope:+"$boots_scope"} | tail -n 100)
    [ -z "$work" ] || printf %s "${boots_text:+$boots_text${newline:?}}" 1<>"$work/boots"  # not truncated, as it may be read just now
    [ -z "$boots_text" ] || printf '%s\n' "$boots_text"
} 2>/dev/null

# Prints the boots of the journal; those of wtmp, too, if the journal is lost at each boot.
boots() {
    local boots_listed
    boots_listed=$(journal_boots)
    [ -z "$boots_listed" ] || printf '$ journalctl --list-boots\n%s\n\n' "$boots_listed"
    case $boots_listed in *' -1 '* | '-1 '* | *'
-1 '*) return ;; esac
    [ ! -s /var/log/wtmp ] || ! have last ||
        { echo '$ last -x -F reboot shutdown'; read_file /var/log/wtmp last -x -F -n 100 -f /proc/self/fd/0 reboot shutdown; }
}

# Prints the IDs of the boots that ended in the window, which is some time between their last entry and the next boot.
# Sets zone in a subshell.
boots_that_ended() {
    local ended_id ended_next ended_times ended_at
    journal_boots | {
        # shellcheck disable=SC2034  # for time_of
        zone=0 ended_id=''
        while read -r _ ended_next ended_times; do
            case $ended_next in '' | *[!0-9a-f]*) continue ;; esac
            time_of "$ended_times" || continue
            [ -z "$ended_id" ] || ! in_periods "$ended_at" $((at > ended_at ? at : ended_at)) || echo "$ended_id"
            ended_id=''
            time_of "${ended_times#*:[0-6][0-9] }" && ended_id=$ended_next ended_at=$at
        done
    }
}

# Prints the last lines of each boot that ended in the window.  systemd before 234 lacks short-iso-precise.
boot_ends() {
    local ends_id
    # shellcheck disable=SC2046  # IDs
    set -- $(boots_that_ended)
    [ $# -le $max_boots ] || shift $(($# - max_boots))
    for ends_id; do
        echo "\$ journalctl -b $ends_id -n 100"
        journalctl -q --no-pager -b "$ends_id" -n 100 -o short-iso-precise 2>/dev/null ||
            journalctl -q --no-pager -b "$ends_id" -n 100 -o short-iso
        echo
    done
}

# Prints the end of the newest $1 of the files $2..., if they were written since the window began, each below its time.
recent_ends() {
    local recent_most recent_file recent_time recent_text
    recent_most=$1
    shift
    for recent_file; do
        [ ! -f "$recent_file" ] || ! is_one_line "$recent_file" || set -- "$@" "$recent_file"
        shift
    done
    [ $# = 0 ] || stat -c '%Y %n' -- "$@" | sort -rn | head -n "$recent_most" | while read -r recent_time recent_file; do
        [ "$recent_time" -ge "$from" ] || break
        recent_text=$(show_file "$recent_file" tail -c 65536 </dev/null) || continue
        printf '# written at %s\n%s\n\n' "$(date -d "@$recent_time" +%Y-%m-%dT%H:%M:%S%z)" "$recent_text"
    done
}

# Prints the kernel's last messages before a crash, as kdump saved them on Red Hat, Debian and SUSE.
crash_messages() {
    local crash_folder crash_key crash_value
    crash_folder=/var/crash
    [ ! -f /etc/kdump.conf ] || crash_folder=$(lines_with '^path' /etc/kdump.conf | while read -r crash_key crash_value _; do
        [ "$crash_key" != path ] || echo "/${crash_value#/}"
    done)
    recent_ends 5 "${crash_folder:-/var/crash}"/*/vmcore-dmesg.txt /var/crash/*/dmesg /var/crash/*/dmesg.*
}

# Prints the kernel messages in pstore; systemd moves them to disk at the next boot, and joins their parts.
pstore_messages() {
    recent_ends 20 /sys/fs/pstore/dmesg-*[0-9] /sys/fs/pstore/console-* /var/lib/systemd/pstore/dmesg-*[0-9] \
        /var/lib/systemd/pstore/console-* /var/lib/systemd/pstore/dmesg.txt /var/lib/systemd/pstore/*/dmesg.txt \
        /var/lib/systemd/pstore/*/*/dmesg.txt
}

# ---- SELinux and AppArmor

# Prints the mode of SELinux in the words of sestatus, and the profiles of AppArmor with their modes.
security_modes() {
    local security_value security_setting
    security_value='' security_setting=''
    { read -r security_value </sys/fs/selinux/enforce; [ -n "$security_value" ] || read -r security_value </selinux/enforce; } 2>/dev/null
    [ ! -f /etc/selinux/config ] || security_setting=$(selinux_setting)
    case $security_value in
    1) printf 'SELinux status: enabled\nCurrent mode: enforcing\n' ;;
    0) printf 'SELinux status: enabled\nCurrent mode: permissive\n' ;;
    *) [ ! -f /etc/selinux/config ] || selinux_without_mode "$security_setting" ;;
    esac
    [ -z "$security_setting" ] || echo "Mode from config file: $security_setting"
    { read -r security_value </sys/module/apparmor/parameters/enabled; } 2>/dev/null || return 0
    [ "$security_value" = Y ] || { echo 'apparmor module is disabled.'; return; }
    echo 'apparmor module is loaded.'
    head -n 500 /sys/kernel/security/apparmor/profiles 2>/dev/null
}

selinux_setting() {
    local selinux_line
    lines_with '^SELINUX=' /etc/selinux/config | while read -r selinux_line _; do
        case $selinux_line in SELINUX=*) echo "${selinux_line#*=}" ;; esac
    done | tail -n 1
}

# For a node whose mode of SELinux cannot be read, and is set to $1: says that it is disabled, if the setting or the kernel proves that.
selinux_without_mode() {
    case $1:$(cat /proc/filesystems 2>/dev/null) in
    disabled:*) echo 'SELinux status: disabled' ;;
    *: | *selinuxfs*) note_gap 'the mode of SELinux could not be read' ;;
    *) echo 'SELinux status: disabled' ;;
    esac
}

# Prints the denials in the logs of auditd.  Where that does not run, the kernel writes them to the journal or to syslog.
denials() {
    local denials_key denials_value denials_log
    denials_log=$(lines_with '^log_file' /etc/audit/auditd.conf | while IFS=' =' read -r denials_key denials_value; do
        [ "$denials_key" != log_file ] || echo "$denials_value"
    done)
    ! hidden "${denials_log:=/var/log/audit/audit.log}" || echo 'only root may read the log of auditd' >&2
    recent_lines 'avc: *denied\|apparmor="DENIED"\|apparmor="ALLOWED"' $max_denials "$denials_log" newest_denials
}

# Keeps the last $1 denials; other audit records contain command lines and keystrokes.
newest_denials() {
    local denial
    if have grep; then matching '^[^(]*type=\(USER_\)\?AVC '; else
        while IFS= read -r denial; do
            case ${denial%%audit(*} in *type=AVC\ * | *type=USER_AVC\ *) ;; *) continue ;; esac
            case $denial in *avc:*denied* | *'apparmor="DENIED"'* | *'apparmor="ALLOWED"'*) printf '%s\n' "$denial" ;; esac
        done
    fi | newest_of "$1"
}

# ---- load

# Prints what sysstat recorded of pressure, processors, load, memory, swapping, disks and the network, day by day.
# It begins three hours before each period, to show what is usual.
sar_reports() {
    local spans sar_span
    move_spans "$periods" -10800 0
    for sar_span in $spans; do sar_of_period "${sar_span%:*}" "${sar_span#*:}"; done
}

sar_of_period() {
    local sar_time sar_last to
    sar_time=$1 to=$2
    [ "$sar_time" -ge $((to - max_sar_days * 86400)) ] || sar_time=$((to - max_sar_days * 86400))
    sar_last=$(date -d "@$to" '+%Y%m%d %H:%M:%S')
    while [ "$sar_time" -le "$to" ]; do
        # shellcheck disable=SC2046  # day and time
        set -- $(date -d "@$sar_time" '+%Y%m%d %H:%M:%S') 23:59:59
        [ "$1" != "${sar_last% *}" ] || set -- "$1" "$2" "${sar_last#* }"
        sar_of_day "$@"
        clock_of "$2"
        sar_time=$((sar_time + 86400 - ${clock:-0}))
    done
}

# Prints the samples of the day $1 from $2 to $3.  A file that is named after the day alone may be of an earlier month.
sar_of_day() {
    local sar_file
    for sar_file in "/var/log/sa/sa$1" "/var/log/sysstat/sa$1" "/var/log/sa/sa${1#??????}" "/var/log/sysstat/sa${1#??????}"; do
        [ -f "$sar_file" ] || continue
        [ "$(stat -c %Y -- "$sar_file")" -ge "$sar_time" ] || continue
        # A call of its own, as older versions of sar refuse the keyword.
        show_file "$sar_file" env S_TIME_FORMAT=ISO sar -q PSI -s "$2" -e "$3" -f /proc/self/fd/0 2>/dev/null | head -c 1048576
        show_file "$sar_file" env S_TIME_FORMAT=ISO sar -u -q -r -W -b -d -p -n DEV,EDEV -s "$2" -e "$3" -f /proc/self/fd/0 |
            head -c 1048576
        return
    done
}

# ---- the recorder

records=/var/lib/ha-report/records

# Prints the recorder's lines of each period and of the five minutes before it.
recorded_lines() {
    local spans records_span
    move_spans "$periods" -300 0
    for records_span in $spans; do records_of_period "${records_span%:*}" "${records_span#*:}" || return; done
}

# Their times are in UTC, and sort as text.
records_of_period() {
    local records_file records_from records_to records_begin records_end
    records_end=0
    records_from=$(date -u -d "@$1" +%Y-%m-%dT%H:%M:%S)
    records_to=$(date -u -d "@$(($2 + 1))" +%Y-%m-%dT%H:%M:%S)
    [ -r "$records" ] || { echo "$records: Permission denied" >&2; return 1; }
    for records_file in "$records"/*.txt; do
        [ -f "$records_file" ] || continue
        records_begin=$records_end records_end=$(stat -c %Y -- "$records_file")
        [ "$records_end" -ge "$1" ] || continue
        # A file begins where its predecessor ends, unless they were copied or the clock has gone back.
        [ "$records_begin" -le "$2" ] || [ "$records_end" -le $((records_begin + 60)) ] || continue
        read_file "$records_file" tr -d '\000' |
            awk -v from="$records_from" -v to="$records_to" '$1 == "format" || ($1 >= from && $1 < to)'
    done
}

# ---- cron jobs and timers

# Prints the timers, then the runs of cron jobs and of the timers' services in the window.
jobs_that_ran() {
    local jobs_timers jobs_word
    set --
    if [ -d /run/systemd/system ]; then
        jobs_timers=$(systemctl --no-pager --full --all list-timers)
        printf '$ systemctl list-timers --all\n%s\n\n' "$jobs_timers"
        set -f
        for jobs_word in $jobs_timers; do
            case $jobs_word in *.service) set -- "$@" "UNIT=$jobs_word" ;; esac
        done
        set +f
    fi
    if [ -r /var/log/cron ] || [ -r /var/log/cron.log ]; then
        recent_lines ' CMD (\|run-parts.* starting \|Job .* started' $max_jobs "$(one_per_line /var/log/cron /var/log/cron.log)" newest_of |
            once_per_message without_arguments
    else
        set -- SYSLOG_IDENTIFIER=CRON SYSLOG_IDENTIFIER=CROND SYSLOG_IDENTIFIER=anacron ${1:++} "$@"
    fi
    [ $# = 0 ] || ! have journalctl ||
        journal_in_periods -o short-iso "$@" 2>/dev/null | head -n $((max_jobs + 1)) | tac | newest_of $max_jobs | once_per_message without_arguments
}

# Keeps the lines that report a job run.  In a cron command, "..." replaces all but programs and paths.
without_arguments() {
    local job_line job_words job_kept job_begins job_word
    set -f
    while IFS= read -r job_line; do
        case $job_line in
        *' CMD ('*) ;;
        *' CMDOUT '* | *' CMDEND '*) continue ;;
        *' systemd[1]: '* | *run-parts*' starting '* | *': Job '*' started') printf '%s\n' "$job_line"; continue ;;
        *) continue ;;
        esac
        job_words=${job_line#* CMD (} job_kept='' job_begins=yes
        for job_word in ${job_words%)}; do
            case $job_begins:$job_word in
            *:'&&' | *:'||' | *:'|' | *:';' | *:'{' | *:'(') job_kept="$job_kept $job_word" job_begins=yes; continue ;;
            *:*[!A-Za-z0-9._/-]* | no:[!/]* | no:/[!a-z]*) job_kept="${job_kept% ...} ..." ;;
            *) job_kept="$job_kept $job_word" ;;
            esac
            case $job_word in *[\'\"]*) job_kept="${job_kept% ...} ..."; break ;; *=*) ;; *) job_begins=no ;; esac
        done
        printf '%s CMD (%s)\n' "${job_line%% CMD (*}" "${job_kept# }"
    done
}
