#!/bin/sh
# shellcheck disable=SC2030,SC2031  # the functions that read these variables run in the same subshell
# Prints what was changed in the window: packages, and commands by sudo.  Part of the node program; see node.sh.  It
# uses log_places.sh, rotated.sh, resources.sh, paths.sh and safe_reading.sh.
#
# Of a command by sudo, sudo.txt keeps:
#   tools of the cluster and the system    options, names from the CIB, paths, numbers, addresses and plain words
#   agents and the services' programs      the action, the names of options, and known paths
#   chmod, rm, mv and the like             all arguments, if one is a known path
#   others                                 the leading subcommands and names from the CIB, and known paths
# Known paths are those in /etc, and in the directories of the cluster and of resources.  For timeout, nice, nohup, setsid
# and sh -c, these rules apply to the first command that they run.
#
# Inputs: the patterns of ha_report/files/sudo_arguments.py.
#
# Sources: "Log format" of sudoers(5); syslog.conf(5); those of parsers/system/package_logs.py.

: "${sudo_with_arguments=}" "${sudo_on_files=}" "${sudo_subcommands=}" "${value=}"

# Filters sudo's lines down to $1.  Monitoring runs the same commands all day, and must not crowd out the others.  So it
# keeps rare commands, those typed at a terminal, the last run of each command, and the last lines.
notable_commands() {
    local notable_lines
    notable_lines=$(cat -n)
    [ -n "$notable_lines" ] || return 0
    if [ "$(numbered_commands | wc -l)" -le "$1" ]; then numbered_commands | cut -f 2-; return; fi
    {
        numbered_commands | without_frequent | tail -n $(($1 / 2))
        numbered_commands | matching 'TTY=[pt]' | tail -n $(($1 / 4))
        numbered_commands | tac | sort -s -u -t = -k 2 | sort -n | tail -n $(($1 * 3 / 20))
        numbered_commands | tail -n $(($1 / 10))
    } | sort -n -u | cut -f 2-
}

numbered_commands() { printf '%s\n' "$notable_lines"; }

# Keeps the lines of commands that ran at most 50 times.  A tab marks the end of a command, since one may be a prefix of
# another.
without_frequent() {
    local frequent_count frequent
    frequent=$(numbered_commands | cut -d = -f 2- | sort | uniq -c | sort -rn | head -n 200 | while read -r frequent_count frequent; do
        [ "$frequent_count" -le 50 ] || printf '%s\t\n' "$frequent"
    done)
    if [ -n "$frequent" ] && have grep; then paste - /dev/null | grep -a -v -F -e "$frequent" | cut -f 1,2; else cat; fi
}

# Splits a line of syslog into its header, and a key that is the same for each repetition of its message.
# shellcheck disable=SC2016  # for awk
split_message='function split_message(line) {
    key = header = match(line, /: /) && substr(line, 1, RSTART) !~ /[(=]| :/ ? substr(line, 1, RSTART) : ""
    gsub(/\[1\]/, "[init]", key)
    gsub(/[0-9]+/, "", key)
    key = key substr(line, length(header) + 1)
}'

# Does the work of the filter $1, a loop that drops lines of syslog or rewrites their messages, but gives it each message
# only once.  Monitoring and cron repeat a few of them thousands of times.
once_per_message() {
    local once_lines
    have awk || { "$1"; return; }
    once_lines=$(cat)
    [ -n "$once_lines" ] || return 0
    {
        printf '%s\n' "$once_lines" | awk "$split_message"' { split_message($0); if (!seen[key]++) print NR, $0 }' | "$1"
        printf '\n%s\n' "$once_lines"
    } | awk "$split_message"'
        !start { if (NF) answer[$1] = substr($0, length($1) + 2); else start = NR; next }
        { split_message($0) }
        (NR - start) in answer { message[key] = substr(answer[NR - start], length(header) + 1) }
        key in message { print header message[key] }'
}

# Prints what package managers did; not their command lines, which can have the password of a proxy.
package_changes() {
    local package_line
    recent_lines '[0-9] install \|[0-9] upgrade \|[0-9] remove \|[0-9] purge \|^[A-Z][a-zA-Z-]*: \|[A-Z][a-z]*: [^ ]*$\||install|\||remove *|' 3000 \
        "$(one_per_line /var/log/dpkg.log /var/log/apt/history.log /var/log/dnf.rpm.log /var/log/yum.log /var/log/zypp/history)" newest_of |
        while IFS= read -r package_line; do
            case $package_line in
            Commandline:* | End-Date:* | Error:* | *'|command|'* | *'|radd'* | *'|rurl'* | \#*) ;;
            *) printf '%s\n' "$package_line" ;;
            esac
        done
}

# Prints the paths of the authentication logs.
login_logs() {
    local login_key login_file
    one_per_line /var/log/auth.log /var/log/secure
    syslog_rules /etc/rsyslog.conf /etc/rsyslog.d/*.conf /etc/syslog.conf | while read -r login_file login_key; do
        case $login_key in *auth*.none* | 'if '* | :*) ;; *auth*) echo "$login_file" ;; esac
    done
}

# Prints the commands that sudo ran, without the directory and the environment, and with the arguments that matter here.
sudo_commands() {
    local sudo_types sudo_names sudo_folders
    ! hidden /var/log/auth.log && ! hidden /var/log/secure || echo 'only root may read the log of logins' >&2
    sudo_types=' '
    with_lines "$(agents_in_use)" note_sudo_types
    sudo_names=" $(names_in_cib)"
    sudo_folders="/etc /usr/lib/ocf /var/lib/pacemaker /var/lib/corosync /var/lib/heartbeat $(parameter_paths | sort -u | head -n 200)"
    recent_lines 'sudo.*COMMAND=' 2000 "$(login_logs)" notable_commands | once_per_message public_commands
}

# Sets sudo_types from the lines $@ of `agents_in_use`.
note_sudo_types() {
    local sudo_agent
    for sudo_agent; do sudo_types="$sudo_types${sudo_agent##* } "; done
}

public_commands() {
    local sudo_line sudo_fields sudo_tty sudo_as
    while IFS= read -r sudo_line; do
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

# Prints the names of the nodes, resources and agents, each followed by a blank.
names_in_cib() { remembered find_names_in_cib; }

find_names_in_cib() {
    local names_line names_key
    printf %s "${unconcerned:+$unconcerned }"
    cib_lines '<\(primitive\|group\|clone\|master\|bundle\|node\|rsc_[a-z]*\) ' | while IFS= read -r names_line; do
        case $names_line in *'<nvpair '*) continue ;; esac
        for names_key in id uname type; do
            attribute $names_key "$names_line"
            [ -z "$value" ] || printf '%s ' "$value"
        done
    done
}

# Sets public: the command $@, in which "..." stands for arguments that a diagnosis does not need.
public_part() {
    local public_script public_program public_hides public_leads public_word public_kept public_rule
    public='' public_script=''
    case ${1##*/} in sh | bash | dash | zsh | ksh | csh | tcsh | su | runuser) first_of_script "$*" ;; esac
    # shellcheck disable=SC2086  # its words
    [ -z "$public_script" ] || set -- $public_script
    case ${1##*/}:${2-}:${3-} in  # wrappers that just run another program
    timeout:[0-9]*:[/a-z]*) public="$public$1 $2 "; shift 2 ;;
    nice:-n:[0-9] | nice:-n:[0-9-][0-9] | nice:-n:-[0-9][0-9]) case ${4-} in [/a-z]*) public="$public$1 $2 $3 "; shift 3 ;; esac ;;
    nice:[/a-z]* | nohup:[/a-z]* | setsid:[/a-z]*) public="$public$1 "; shift ;;
    esac
    public=$public$1 public_program=${1##*/}
    choose_sudo_rule "$@"
    shift
    public_hides='' public_leads=yes
    for public_word; do
        public_kept=''
        [ -n "$public_hides" ] || "$public_rule" "$public_word"
        [ -n "$public_hides" ] || leading_word "$public_word"
        if [ -n "$public_kept" ]; then public="$public $public_kept"; else public="${public% ...} ..."; fi
        [ "$public_rule" = only_paths ] || [ "$public_rule" = any_word ] || note_secret "$public_word"
    done
}

# If $1 calls a shell with -c, sets public to that call, and public_script to the first command of its command line.
first_of_script() {
    local first_option first_call first_script first_command
    case $1 in *' -c '*) first_option=' -c ' ;; *' -lc '*) first_option=' -lc ' ;; *) return ;; esac
    first_call=${1%%"$first_option"*} first_script=${1#*"$first_option"}
    case ${first_call##*/} in
    *[!a-z0-9\ _-]* | *sh\ [!-]* | *sh\ *\ [!-]*) return ;;  # the -c is an option of a script
    esac
    case $first_call in *' '*/*) return ;; esac
    first_script=${first_script#\'} first_script=${first_script%\'}
    first_command=${first_script%%[;\|\&\$\`\<\#\'\"\\]*}
    case ${first_command%% *} in HDB) ;; '' | *[!a-z0-9/._-]*) return ;; esac
    [ "$first_command" = "$first_script" ] || first_command="$first_command ;"
    public=$first_call$first_option public_script=$first_command
}

# Keeps the subcommands and the names of the CIB with which the arguments of any program begin.
# Sets public_kept and public_leads.
leading_word() {
    [ -n "$public_leads" ] || return 0
    case " $sudo_subcommands $sudo_names" in *" $1 "*) public_kept=$1 ;; *) public_leads='' ;; esac
}

# Sets public_rule: the function that sets public_kept to what is kept of an argument of the command $@.
choose_sudo_rule() {
    local public_pattern public_word
    public_rule=plain_words
    for public_pattern in $sudo_with_arguments; do
        # shellcheck disable=SC2254  # a pattern
        case $public_program in $public_pattern) return ;; esac
    done
    public_rule=actions
    case $1 in /etc/init.d/* | /usr/lib/ocf/*) return ;; esac
    case "$sudo_types pg_ctl pg_ctlcluster apachectl apache2ctl " in *" $public_program "*) return ;; esac
    public_rule=only_paths
    case " $sudo_on_files " in *" $public_program "*) ;; *) return ;; esac
    shift
    for public_word; do
        # shellcheck disable=SC2086  # a list of directories
        ! is_below "$public_word" $sudo_folders || public_rule=any_word
    done
}

# Hides the rest of a command after the word $1, if that introduces a secret or XML.  NAME=VALUE is self-contained.
# Sets public_hides.
note_secret() {
    case $sudo_names in *" $1 "*) return ;; esac
    case $public_program:$1 in
    *:[!-\<]*=* | *:/*) ;;
    ip:xfrm | ip:macsec | *:-X | *:--xml-text* | *:\<* | pcs:-p | zypper:-p | mount:-p) public_hides=yes ;;
    nmcli:*psk* | nmcli:*cak* | nmcli:*.pin | nmcli:*.data | nmcli:*peers) public_hides=yes ;;
    sapcontrol:-user | sapcontrol:OSExecute | sapcontrol:*Credential) public_hides=yes ;;
    *) ! names_secret "$1" || public_hides=yes ;;
    esac
}

names_secret() {
    case $1 in
    *[Pp][Aa][Ss][Ss]* | *[Pp][Ww]* | *[Ss][Ee][Cc][Rr][Ee][Tt]* | *[Tt][Oo][Kk][Ee][Nn]* | *[Kk][Ee][Yy]*) ;;
    *auth* | *cred* | *community* | *login* | *regcode* | pin | *[_-]pin) ;;
    *) return 1 ;;
    esac
}

# Sets public_kept.
any_word() { public_kept=$1; }

# Sets public_kept.
only_paths() {
    # shellcheck disable=SC2086  # a list of directories
    ! is_below "$1" $sudo_folders || public_kept=$1
}

# For a service's program, whose arguments are unknown: keeps actions and option names.  Sets public_kept.
actions() {
    case ${1#--} in
    start | stop | restart | reload | force-reload | status | monitor | promote | demote | shutdown | quit | validate-all)
        public_kept=$1 ;;
    *) case $1 in -*) option_name "$1" ;; *) only_paths "$1" ;; esac ;;
    esac
}

# Keeps an option without its value.  Sets public_kept.
option_name() {
    case $1 in
    --[a-z]*=*) case ${1%%=*} in *[!a-z0-9-]*) ;; *) public_kept=${1%%=*}=... ;; esac ;;
    --*[!a-z0-9-]*) ;;
    --* | -[A-Za-z0-9] | -[A-Za-z0-9][A-Za-z0-9] | -[A-Za-z][A-Za-z][A-Za-z] | -KILL | -TERM | -STOP | -CONT | -SIG[A-Z]*) public_kept=$1 ;;
    esac
}

# For the tools of the cluster and the system: options, and the words that `is_plain`.  Sets public_kept.
plain_words() {
    case ${public##* }:$1 in *:-function | -function:[A-Z]*) public_kept=$1; return ;; esac  # of sapcontrol
    case $1 in
    *=*)
        case ${1%%=*} in *[!A-Za-z0-9._-]*) return ;; esac
        if ! names_secret "${1%%=*}" && is_plain "${1#*=}"; then public_kept=$1; else public_kept=${1%%=*}=...; fi ;;
    -*) option_name "$1" ;;
    *) ! is_plain "$1" || public_kept=$1 ;;
    esac
}

# Succeeds for a name of the CIB, a path, a number, an address, a word in one case, and a name such as eth0 or php8.2-fpm.
is_plain() {
    case $sudo_names in *" $1 "*) return 0 ;; esac
    case $1 in
    *://* | *:*@* | 0x* | *[!A-Za-z0-9@._:/,+~\&-]*) return 1 ;;
    /*/* | /[a-z]* | Started | Stopped | Master | Slave | Promoted | Unpromoted | ocf:*) return 0 ;;
    *[A-Z]*) case $1 in NetworkManager*) ;; *[a-z0-9]*) return 1 ;; esac ;;
    *[.:/_-]*) ;;
    ????????????*) case $1 in *[0-9]*) return 1 ;; esac ;;
    esac
    [ ${#1} -le 64 ]
}
