#!/bin/sh
# Reads files safely, so that no account can trick the collector into bundling a file that the account cannot read.
# Part of the node program; see node.sh.  Every file is resolved with `reach`, then read with `opened` or `as_account`.
#
# Whoever can write a directory can put a link there, also between a check and the read.  So `reach` enters one
# directory after the other and stays in the last, and `opened` checks the file that is open, not its name.
#
# Below another account's directory, files are read with its rights, by setpriv or `chroot --userspec`; so are gdb and
# configuration tests run.  In a directory of root that others can write, no file with a second hard link is read, and a
# symbolic link is followed with its owner's rights, unless it changed in the last two seconds.
#
# Sources: setpriv(1), chroot(1), /proc/PID/fd of proc(5).

: "${work=}"

# Notes for the manifest that the path $1 was left out, and why ($2); fails.  Sets was_left_out.
leave_out() {
    # shellcheck disable=SC2034  # for logs.sh
    was_left_out=yes
    [ -z "$work" ] || printf '%s\t%s\n' "$(printf %s "$1" | tr '\n\t' '??')" "$2" >>"$work/left-out"
    return 1
}

# Notes that the path $1 could not be opened.  Behind a link, even the names may be secret.
not_permitted() {
    [ -n "$account" ] || leave_out "$1" 'Permission denied' || return
    leave_out "${link:-$1}" "the user $account_name could have put it there, and may not read it"
}

# Sets switcher: the program that can run a command as another user, or "none".
choose_switcher() {
    for switcher in setpriv chroot none; do
        can_switch && return
    done
}

# shellcheck disable=SC2030,SC2034  # for this trial alone, which leaves no gap
can_switch() (
    account=65534 account_groups=65534 limited_name=''
    as_account true >/dev/null 2>&1
)

# Runs a program with the rights of $account, if there is one, and without our environment, which that account could read.
# shellcheck disable=SC2031  # see can_switch
as_account() {
    case ${account:+$switcher} in
    '') "$@"; return ;;
    setpriv) set -- setpriv --reuid "$account" --regid "${account_groups%%,*}" --groups "$account_groups" "$@" ;;
    chroot) set -- chroot --skip-chdir --userspec="$account:${account_groups%%,*}" --groups="$account_groups" / "$@" ;;
    *) note_gap 'a part must run as another account, which needs root, and setpriv or the chroot of coreutils 8.24'; return 1 ;;
    esac
    env -i PATH="$PATH" LC_ALL=C ${TZ:+"TZ=$TZ"} "$@" 3<&- 9<&-
}

# Sets account to the uid $1 (named $2), unless that is root or this user.  Also sets own_id and account_name.
note_account() {
    [ "$1" = 0 ] || [ "$1" = "${own_id:=$(id -u)}" ] || account=$1 account_name=$2
}

note_owner() {
    local owner
    # shellcheck disable=SC3067  # dash, bash and busybox have -O
    [ ! -O "$1" ] || return 0
    owner=$(stat -c '%u %U' -- "$1") && note_account "${owner%% *}" "${owner#* }"
}

# Succeeds if the group or everybody may write the directory $1.  An ACL shows in the bits of the group.
shared() {
    case $(stat -c %a -- "$1") in *[0145][0145]) return 1 ;; esac
}

# Sets closed_folders: the usual directories that only root can write or replace.  This saves a stat per file.
note_closed_folders() {
    local closed closed_above
    closed_folders=' '
    for closed in $(stat -c '%u:%A:%n' / /etc /etc/corosync /etc/default /etc/sysconfig /etc/pacemaker /etc/logrotate.d \
        /etc/systemd /etc/systemd/system /usr /usr/bin /usr/sbin /usr/lib /usr/lib/ocf /usr/lib/ocf/resource.d \
        /usr/lib/ocf/resource.d/heartbeat /usr/lib/systemd /usr/lib/systemd/system /var /var/lib /var/log /srv /opt \
        /usr/local /run /run/systemd /run/systemd/system /var/log/cluster /var/log/corosync /var/log/crmsh /var/log/pcsd \
        /var/lib/heartbeat /var/lib/heartbeat/cores /etc/crm /etc/ha.d /etc/rsyslog.d); do
        case $closed in 0:d????-??-?:*) closed=${closed##*:} ;; *) continue ;; esac
        closed_above=${closed%/*}
        case "$closed$closed_folders" in '/ ' | *" ${closed_above:-/} "*) closed_folders="$closed_folders$closed " ;; esac
    done
} 2>/dev/null

is_closed() {
    case $PWD in *' '*) return 1 ;; esac
    case ${closed_folders-} in *" $PWD "*) ;; *) return 1 ;; esac
}

# Succeeds if others may write the current directory, which belongs to root or to this user.  Otherwise, adds it to the
# closed ones if nobody else can replace it.  Sets closed_folders.
is_shared_here() {
    local here_above
    ! is_closed || return 1
    ! shared . || return 0
    here_above=${PWD%/*}
    case $PWD in *' '*) return 1 ;; esac
    case ${closed_folders-} in *" ${here_above:-/} "*) closed_folders="$closed_folders$PWD " ;; esac
    return 1
}

# Resolves the path $1: changes to its directory, or to the last one before another account's link.  Sets:
#   leaf     the rest of the path
#   account  the uid whose permissions apply; empty for our own
#   strict   non-empty if switching users is not enough, so the file must be neither a symbolic nor a hard link
# Also sets reached.
reach() {
    local link_count step
    case $1 in /*) cd / || return ;; *) return 1 ;; esac
    reached=$1 leaf=${1#/} account='' strict='' link='' link_count=0
    while note_owner . || return; do
        step=${leaf%%/*}
        if [ -h "./$step" ]; then
            [ -n "$account" ] || resolve_link || return
            [ -z "$account" ] || { link=${PWD%/}/$step; break; }
        elif [ "$step" != "$leaf" ] && [ -d "./$step" ]; then
            enter_step || return
        else
            break
        fi
    done
    case $leaf in /*) ;; *) leaf=./$leaf ;; esac
    choose_rights
} 2>/dev/null

# Sets leaf.
enter_step() {
    local step_to
    case $step in '' | .) step_to=$PWD ;; ..) step_to=${PWD%/*} ;; *) step_to=${PWD%/}/$step ;; esac
    leaf=${leaf#*/}
    cd -P "./$step" || return
    [ "$PWD" = "${step_to:-/}" ] || leave_out "$step_to" 'it was replaced while it was read'
}

# Puts the target of the link $step, in a directory owned by root or this user, into leaf.  Sets link_count and leaf.
resolve_link() {
    local link_time
    [ $((link_count += 1)) -le 40 ] || return
    is_closed || link_time=$(date +%s)
    leaf=$(readlink "./$step")${leaf#"$step"}
    if is_shared_here; then
        # Trust it only as far as its owner.  Renaming a link updates its ctime, so an old ctime proves that it was not
        # swapped.
        # shellcheck disable=SC2046  # five words
        set -- $(stat -c '%f %h %Z %u %U' "./$step")
        [ "${1-} ${2-}" = 'a1ff 1' ] && [ "$3" -lt $((link_time - 1)) ] ||
            leave_out "${PWD%/}/$step" 'a new link in a directory that other accounts can write' || return
        note_account "$4" "$5"
    fi
    case $account:$leaf in :/*) leaf=${leaf#/}; cd / || return ;; esac
}

# Sets strict, account and account_groups.
choose_rights() {
    if [ -z "$account" ] && is_shared_here; then
        strict=yes
        [ ! -f "$leaf" ] || note_owner "$leaf"
    fi
    [ -n "$account" ] || return 0
    [ -n "${switcher-}" ] || choose_switcher
    if [ "$switcher" = none ]; then
        account='' strict=yes
        [ -z "$link" ] || leave_out "$link" "a link of the user $account_name, whose rights cannot be taken here"
        return
    fi
    [ "$account_name" = "${groups_user-}" ] || note_groups "$account_name"
    account_groups=$groups_noted
}

# Sets groups_noted: the groups of the user $1, which are kept until those of another are needed.
# Also sets groups_user.
note_groups() {
    local noted_group
    groups_user=$1 groups_noted=''
    for noted_group in $(exec id -G "$1"); do groups_noted=${groups_noted:+$groups_noted,}$noted_group; done
    case $groups_noted in '' | *[!0-9,]*) groups_noted=65534 ;; esac
} 2>/dev/null

# Opens $1 and runs the program $3...; $2 is empty, or the only name that the file may have.  A link that is removed after
# the open lowers the count of names, but then the kernel adds " (deleted)" to the name.
# shellcheck disable=SC2016  # for another shell
open_and_run='{ command exec <"$1"; } 2>/dev/null && [ -f /proc/self/fd/0 ] || exit 77
[ -z "$2" ] || [ "$(stat -L -c %h /proc/self/fd/0) $(readlink /proc/self/fd/0)" = "1 $2" ] || exit 78
shift 2
exec "$@"'

# Succeeds if no other account can have placed the file that `reach` resolved, so that it may be opened directly.
is_own_file() { [ -z "$account$strict" ]; }

# Runs a program with the file that `reach` resolved as its standard input.
opened() {
    local opened_rc
    if is_own_file; then "$@" <"$leaf" || note_crash $? "$1"; return; fi
    [ -n "$account" ] || [ -r "$leaf" ] || { echo "Permission denied: $reached" >&2; return 1; }
    as_account /bin/sh -c "$open_and_run" sh "$leaf" "${strict:+${PWD%/}/${leaf#./}}" "$@"
    opened_rc=$?
    case $opened_rc:$account in
    77:?*) not_permitted "$reached" ;;
    77: | 78:*) leave_out "$reached" 'a link in a directory that other accounts can write' ;;
    *) note_crash $opened_rc "$1" ;;
    esac
}

# Like `opened`, as the last command of a subshell, which the program replaces.
end_with_opened() {
    if is_own_file; then exec "$@" <"$leaf"; fi
    opened "$@"
}

# Runs the program $2... with the file $1 as its standard input.
read_file() {
    (reach "$1" && shift && opened "$@")
}
