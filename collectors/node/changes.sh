#!/bin/sh
# Prints what was changed in the window: packages, and commands by sudo.  A part of the program that runs on a cluster
# node; see node.sh.  It uses logs.sh, window.sh, resources.sh, paths.sh and rights.sh.
#
# Given are from and to, and the patterns of ha_report/files/sudo_programs.py.
#
# Sources: "Log format" of sudoers(5); syslog.conf(5); those of parsers/system/package_logs.py.

: "${from:=0}" "${to:=0}" "${at:=0}" "${sudo_with_arguments=}" "${sudo_on_files=}"

# Prints the lines of the window that fit the expression $1, of the last $2 such lines of each log; $3 has a log a line.
recent_lines() {
    printf '%s\n' "$3" | log_facts | sort -n -k 2 | {
        recent_seen=' '
        while read -r _ recent_changed recent_id recent_path; do
            case $recent_path in *.gz | *.bz2 | *.xz | *.zst) continue ;; esac
            case $recent_seen in *" $recent_id "*) continue ;; esac
            [ "$recent_changed" -ge "$from" ] || continue
            recent_seen="$recent_seen$recent_id "
            last_changed "$recent_changed"
            read_file "$recent_path" tail -c 16777216 </dev/null | matching "$1" | tail -n "$2" | tac | back_to_window | tac
        done
    }
}

# Passes on the lines of the window, which come last to first.  A line without a time belongs to the one before it.
back_to_window() {
    back_held=''
    while IFS= read -r back_line; do
        back_held="$back_held$back_line
"
        case $back_line in 'Start-Date: '*) back_line="${back_line%%  *} ${back_line##*  }" ;; esac
        time_of "$back_line" || continue
        [ "$at" -ge "$from" ] || break
        [ "$at" -gt "$to" ] || printf %s "$back_held"
        back_held=''
    done
}

# Prints what package managers did; not their command lines, which can have the password of a proxy.
package_changes() {
    recent_lines '[0-9] install \|[0-9] upgrade \|[0-9] remove \|[0-9] purge \|^[A-Z][a-zA-Z-]*: \|[A-Z][a-z]*: [^ ]*$\||install|\||remove *|' 3000 \
        "$(one_a_line /var/log/dpkg.log /var/log/apt/history.log /var/log/dnf.rpm.log /var/log/yum.log /var/log/zypp/history)" |
        while IFS= read -r package_line; do
            case $package_line in
            Commandline:* | End-Date:* | Error:* | *'|command|'* | *'|radd'* | *'|rurl'* | \#*) ;;
            *) printf '%s\n' "$package_line" ;;
            esac
        done
}

# Prints the files that have the logins.
login_logs() {
    one_a_line /var/log/auth.log /var/log/secure
    lines_with '^[^#]*auth.*/' /etc/rsyslog.conf /etc/rsyslog.d/*.conf /etc/syslog.conf | while read -r login_key login_file _; do
        case $login_key in \#* | *auth*.none*) ;; *auth*) case $login_file in /* | -/*) echo "${login_file#-}" ;; esac ;; esac
    done
}

# Prints the commands that sudo ran, without the folder and the environment, and with the arguments that matter here.
sudo_commands() {
    ! hidden /var/log/auth.log && ! hidden /var/log/secure || echo 'only root may read the log of logins' >&2
    sudo_types=" $(agents_in_use | cut -d ' ' -f 3 | tr '\n' ' ')"
    sudo_folders="/etc /usr/lib/ocf /var/lib/pacemaker /var/lib/corosync /var/lib/heartbeat $(parameter_paths | sort -u | head -n 200)"
    recent_lines 'sudo.*COMMAND=' 2000 "$(login_logs)" | while IFS= read -r sudo_line; do
        sudo_fields=${sudo_line#* : } sudo_fields=${sudo_fields# } sudo_tty=unknown
        case ${sudo_line%% : *} in *' sudo:'* | *' sudo['* | *' sudo-rs'*) ;; *) continue ;; esac
        case $sudo_fields in
        TTY=*'; COMMAND='*) sudo_tty=${sudo_fields%% *} sudo_tty=${sudo_tty#TTY=} ;;
        HOST=*'; COMMAND='* | CHROOT=*'; COMMAND='* | PWD=*'; COMMAND='*) ;;
        *) continue ;;  # it was refused
        esac
        sudo_as=${sudo_fields#*'; USER='}
        set -f
        # shellcheck disable=SC2086  # its words
        public_part ${sudo_fields#*'; COMMAND='}
        printf '%s : TTY=%s ; USER=%s ; COMMAND=%s\n' "${sudo_line%% : *}" "$sudo_tty" "${sudo_as%% *}" "$public"
    done
}

# Sets public: the command $@, in which "..." stands for arguments that do not concern the cluster.
public_part() {
    public=$* public_program=${1##*/}
    case $1 in /etc/init.d/* | /usr/lib/ocf/*) return ;; esac
    case $sudo_types in *" $public_program "*) case $public_program in *sql* | mariadb | redis*) ;; *) return ;; esac ;; esac
    for public_pattern in $sudo_with_arguments; do
        # shellcheck disable=SC2254  # a pattern
        case $public_program in $public_pattern) return ;; esac
    done
    public_whole=$* public=$1
    shift
    for public_word; do
        # shellcheck disable=SC2086  # a list of folders
        if is_below "$public_word" $sudo_folders; then
            case " $sudo_on_files " in *" $public_program "*) public=$public_whole; return ;; esac
            public="$public $public_word"
        else
            public="${public% ...} ..."
        fi
    done
}
