#!/bin/sh
# Reads the time of a line of a log.  Part of the node program; see node.sh.
# shellcheck disable=SC2034  # cut.sh reads the variables

: "${from:=0}"

# Sets zone: seconds that the node's clock is ahead of UTC at the time $1.  Also sets zone_change: by how much that has
# grown since the window began.
local_zone() {
    offset_of "$(date -d "@$from" +%z)"
    zone_change=$offset
    offset_of "$(date -d "@$1" +%z)"
    zone=$offset zone_change=$((offset - zone_change))
}

# Sets changed and year from the log's mtime $1.  In the last two days of a year, year may be one too high;
# time_of_syslog corrects that.
last_changed() {
    changed=$1 year=$((1970 + ($1 + 172800) / 31556952))
}

# Sets days: since 1970-01-01, of the day $1-$2-$3 (Howard Hinnant, "chrono-compatible date algorithms").
days_of() {
    local days_year days_month days_era
    days_year=$(($1 - (${2#0} <= 2))) days_month=$(((${2#0} + 9) % 12))
    days_era=$((days_year / 400)) days_year=$((days_year % 400))
    days=$((days_era * 146097 + days_year * 365 + days_year / 4 - days_year / 100))
    days=$((days + (153 * days_month + 2) / 5 + ${3#0} - 1 - 719468))
}

# Sets offset: seconds that a clock showing the zone $1 (+0900, +09:00, Z or nothing) is ahead of UTC.  Also sets has_zone.
offset_of() {
    local offset_hm offset_m offset_h
    has_zone=yes
    case $1 in
    [+-][0-9][0-9][0-9][0-9]*) offset_hm=${1#?} ;;
    [+-][0-9][0-9]:[0-9][0-9]*) offset_hm=${1#?} offset_hm=${offset_hm%%:*}${offset_hm#*:} ;;
    Z*) offset=0; return ;;
    *) offset=$zone has_zone=''; return ;;
    esac
    offset_m=${offset_hm#??} offset_h=${offset_hm%"$offset_m"}
    offset_m=${offset_m%"${offset_m#??}"}
    offset=$((${offset_h#0} * 3600 + ${offset_m#0} * 60))
    case $1 in -*) offset=-$offset ;; esac
}

# Sets at: when the line $1 was written, in seconds since 1970; fails if the line does not say.  Also sets has_zone.
# Knows Nov 23 01:23:20 (syslog, Pacemaker), the records of auditd, and anywhere in the line ISO 8601 and its variants:
# 2011/11/23_01:23:20 (heartbeat), two blanks before the hour (apt), and a blank for its zero (MariaDB).
# Nothing but digits may get into $((...)), where bash would run commands.
time_of() {
    local time_rest time_year time_month time_day time_zone
    case $1 in
    [A-Z][a-z][a-z]\ [\ 0-3][0-9]\ [0-2][0-9]:[0-5][0-9]:[0-6][0-9]*) has_zone=''; time_of_syslog "$1"; return ;;
    'type='*' msg=audit('* | 'node='*' msg=audit('*)
        at=${1#*audit\(} at=${at%%.*} has_zone=yes
        case $at in *[!0-9]*) return 1 ;; [1-9]?????????) return 0 ;; *) return 1 ;; esac ;;
    *[12][0-9][0-9][0-9][/-][01][0-9][/-][0-3][0-9][T_\ ][\ 0-2][0-9]:[0-5][0-9]:[0-6][0-9]*)
        time_rest=${1#"${1%%[12][0-9][0-9][0-9][/-][01][0-9][/-][0-3][0-9][T_ ][ 0-2][0-9]:[0-5][0-9]:[0-6][0-9]*}"} ;;
    *-Date:\ ??????????\ \ ??:??:??) time_of "${1%  *} ${1##*  }"; return ;;
    *) time_of_trace_line "$1"; return ;;
    esac
    time_year=${time_rest%"${time_rest#????}"} time_rest=${time_rest#?????}
    time_month=${time_rest%"${time_rest#??}"} time_rest=${time_rest#???}
    time_day=${time_rest%"${time_rest#??}"} time_rest=${time_rest#???}
    time_zone=${time_rest#????????}
    case $time_zone in
    [.,][0-9]*) time_zone=${time_zone#?} time_zone=${time_zone#"${time_zone%%[!0-9]*}"} ;;
    esac
    offset_of "$time_zone"
    days_of "$time_year" "$time_month" "$time_day"
    clock_of "$time_rest"
    at=$((days * 86400 + clock - offset))
}

# Sets clock: seconds since midnight of $1, which begins HH:MM:SS.
clock_of() {
    local clock_h clock_m clock_s
    clock_h=${1%%:*} clock_m=${1#*:}
    clock_s=${clock_m#*:} clock_m=${clock_m%%:*}
    clock_s=${clock_s%"${clock_s#??}"}
    clock=$((${clock_h#0} * 3600 + ${clock_m#0} * 60 + ${clock_s#0}))
}

# Syslog times have no year; use the latest that is not after the file's mtime.  Sets at.
time_of_syslog() {
    local time_rest time_day time_month
    time_rest=${1#????}
    time_day=${time_rest%"${time_rest#??}"} time_rest=${time_rest#???}
    case $1 in
    Jan*) time_month=1 ;; Feb*) time_month=2 ;; Mar*) time_month=3 ;; Apr*) time_month=4 ;;
    May*) time_month=5 ;; Jun*) time_month=6 ;; Jul*) time_month=7 ;; Aug*) time_month=8 ;;
    Sep*) time_month=9 ;; Oct*) time_month=10 ;; Nov*) time_month=11 ;; Dec*) time_month=12 ;;
    *) return 1 ;;
    esac
    clock_of "$time_rest"
    days_of "$year" "$time_month" "${time_day# }"
    at=$((days * 86400 + clock - zone))
    [ $at -le $((changed + 86400)) ] && return
    days_of $((year - 1)) "$time_month" "${time_day# }"
    at=$((days * 86400 + clock - zone))
}
