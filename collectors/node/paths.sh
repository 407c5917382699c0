#!/bin/sh
# Finds the paths that services need.  Part of the node program; see node.sh.  It uses resources.sh, failures.sh,
# service_config.sh, path_statuses.sh and safe_reading.sh.
#
# They come from the resources' parameters; the output of failed operations and the services' errors; agents, their
# defaults and units; the services' directories in /etc, three levels deep; and what a failed service has open or names
# in its configuration.  For the paths that only other nodes have listed, `collect` logs in a second time.
#
# Sources: where Debian, Red Hat and SUSE have the configurations of services.

: "${work=}" "${link=}" "${agent_file=}" "${services=}" "${scale:=1}" "${remote_folders=}" "${automatic_folders=}"

# Prints the absolute paths among the words of standard input, each after the text $1; $2 has more characters of paths.
paths_among() { path_words "${2-}" | paths_of_words "$1"; }

path_words() { exec tr -cs "A-Za-z0-9._@+~/&#%!\$*?{$1\\200-\\377-" '\n'; }

paths_of_words() {
    local word_read word_path
    while IFS= read -r word_read; do
        case $word_read in /*) ! path_of_word "$1" "$word_read" || printf '%s\n' "$word_path" ;; esac
    done
}

# Sets word_path: the path that the word $2 begins with, after the text $1; fails if there is none.  Of a path with a
# variable or a pattern, only the directory before that is known.
path_of_word() {
    local among_word
    among_word=${2%%&&*} among_word=${among_word%&quot} among_word=${among_word%&apos}
    among_word=${among_word%%#0[01][0-9]*}  # syslog's form of a line break or a tab
    case $among_word in
    /*/*[\$*?\{]* | /*/*%[!0-9]*) among_word=${among_word%%[\$*?\{%]*}; word_path="?${among_word%/*}" ;;
    /*[\$*?\{]*) return 1 ;;
    /[!/]*) word_path=$1${among_word%[.\&!]} ;;
    *) return 1 ;;
    esac
}

# Prints the paths that the parameters of all resources name.
parameter_paths() { remembered find_parameter_paths; }
find_parameter_paths() { resources | paths_of_parameters /dev/null; }

# Prints the paths that the parameters on standard input name, and writes those with blanks to the file $1.  A secret can
# begin with a slash, too.
paths_of_parameters() {
    local named_class named_key named_value
    while read -r named_class named_key named_value; do
        case $named_class:$named_key in
        agent:*) continue ;;
        *file* | *path* | *script* | *dir*) ;;
        *[Pp][Aa][Ss][Ss]* | *[Ss][Ee][Cc][Rr][Ee][Tt]* | *[Tt][Oo][Kk][Ee][Nn]* | *[Kk][Ee][Yy]*)
            [ -e "$named_value" ] || continue ;;
        esac
        case $named_value in /*' '*) printf '%s\n' "$named_value" >&4 ;; esac
        case $named_value in */*) printf '%s\n' "$named_value" ;; esac
    done 4>"$1" | paths_among '' :
}

# Prints where a service of the type $1 may have its configuration.
usual_configuration() {
    local usual_name
    case $1 in
    apache* | httpd) set -- apache2 httpd ;;
    pgsql* | postgresql*) set -- postgresql ;;
    mysql* | mariadb | galera) set -- mysql my.cnf my.cnf.d ;;
    named | bind9) set -- bind named ;;
    dhcpd | isc-dhcp-server) set -- dhcp ;;
    nfs*) set -- exports nfs ;;
    smb* | CTDB) set -- samba ctdb ;;
    Squid) set -- squid ;;
    */*) set -- ;;
    *) set -- "${1%%[@.]*}" "${1%%[-@.]*}" ;;
    esac
    for usual_name; do
        [ -z "$usual_name" ] || printf '%s\n' "/etc/$usual_name" "/etc/$usual_name.conf" "/etc/default/$usual_name" \
            "/etc/sysconfig/$usual_name"
        case $usual_name in ?*d) echo "/etc/${usual_name%d}/$usual_name.conf" ;; esac
    done
}

# Prints the agents, and what they and the units run or read.
program_paths() {
    local program_key program_value
    # One pipeline for all agents: a busy node takes long to start a process.
    for_each_agent required_by_agent | paths_among ''
    for_each_agent mentioned_by_agent | paths_among '?'
    defaults | while read -r _ program_key program_value; do
        case $program_key:$program_value in
        *:/*) printf '%s\n' "$program_value" ;;
        *bin*:[a-z]*) command -v "$program_value" ;;
        esac
    done | paths_among '?'
}

# Runs the function $1 with the class, provider and type of each agent, and with agent_file set.
for_each_agent() {
    local program_class program_provider program_type
    agents_in_use | while read -r program_class program_provider program_type; do
        find_agent "$program_class" "$program_provider" "$program_type"
        "$1" "$program_class" "$program_provider" "$program_type" </dev/null
    done
}

# Prints text with the paths without which the agent $1 $2 $3 cannot start its service.
required_by_agent() {
    local required_line
    printf '%s\n' "$agent_file"
    case $1 in systemd | service) ;; *) return 0 ;; esac
    unit_needs "$3" ExecStart | while IFS= read -r required_line; do printf '%s\n' "${required_line%%;*}"; done
    unit_prerequisites "$3"
}

# Prints text with the other paths that the agent $1 $2 $3 may use.
mentioned_by_agent() {
    local program_requires program_required
    case $1 in
    stonith) return 0 ;;
    systemd | service)
        unit_needs "$3" FragmentPath DropInPaths ExecStartPre ExecStart EnvironmentFiles PIDFile
        program_requires=$(unit_needs "$3" Requires BindsTo)
        case $program_requires in *.service* | *.mount* | *.socket*)
            printf '%s\n' "$program_requires" | required_units '' | while read -r program_required; do
                unit_needs "$program_required" ExecStartPre ExecStart EnvironmentFiles
            done ;;
        esac ;;
    esac
    command -v "$3"
    # A site's own script has its paths in its text.
    case $1:$2 in
    ocf:heartbeat | ocf:pacemaker | systemd:*) ;;
    *) lines_with '^[^#]*/' "$agent_file" | head -n 200 | paths_among '' | sort -u | head -n 30 | tr -d '?' ;;
    esac
}

# Prints the settings of the unit $1 that name paths without which systemd does not start it.
unit_prerequisites() {
    local prerequisite
    unit_needs "$1" WorkingDirectory RootDirectory ReadWritePaths EnvironmentFiles FragmentPath DropInPaths | {
        set -f
        set --
        while IFS= read -r prerequisite; do
            # shellcheck disable=SC2086  # a list of paths
            case $prerequisite in
            FragmentPath=* | DropInPaths=*) set -- "$@" ${prerequisite#*=} ;;
            EnvironmentFiles=*ignore_errors=yes*) ;;
            *) printf '%s\n' "$prerequisite" ;;
            esac
        done
        for prerequisite; do
            # Pacemaker's own drop-in names no path.
            case $prerequisite in /run/*/50-pacemaker.conf) continue ;; esac
            [ -f "$prerequisite" ] || continue
            reach "$prerequisite" || continue
            if is_own_file; then path_conditions <"${leaf-}"; else opened cat | path_conditions; fi
        done
    } 2>/dev/null
}

# Passes on those lines of a unit's file that name a path which must exist, or must not.
path_conditions() {
    local condition
    while IFS= read -r condition || [ -n "$condition" ]; do
        case $condition in Condition[PDF]* | Assert[PDF]* | Standard[OE]* | LoadCredential=*) ;; *) continue ;; esac
        case $condition in *!*) condition="${condition%%!*} ${condition#*!}" ;; esac
        printf '%s\n' "$condition"
    done
}

# Prints the configuration files of the services, and the other files in their directories.
configuration_paths() {
    local beside
    {
        parameter_paths | while IFS= read -r beside; do
            case $beside in
            /etc/default/* | /etc/sysconfig/* | /etc/ssl/* | /etc/pki/* | /usr/local/etc/*.*) ;;
            /*/*/*.conf | /*/*/*.cfg | /*/*/*.cnf | /*/*/*.ini | /*/*/*.xml | /*/*/*.y*ml | /*/*/*.toml) echo "${beside%/*}" ;;
            *) is_remote "$beside" || files_in "$beside" '*.conf' '' ;;
            esac
        done
        agents_in_use | while read -r _ _ beside; do usual_configuration "$beside"; done
    } | sort -u | while IFS= read -r beside; do
        is_remote "$beside" || [ ! -e "$beside" ] || {
            echo "$beside"
            case $beside in */etc/*) files_in "$beside" '*' 'deeper deeper' ;; *) files_in "$beside" '*' '' ;; esac
        }
    done | paths_among '?' :
}

# Prints the first 80 paths of `list_folder`.
files_in() {
    local files_match
    # shellcheck disable=SC2231  # a pattern
    for files_match in "$1"/$2; do
        [ -e "$files_match" ] || [ -h "$files_match" ] || return 0
        list_folder "$@" | head -n 80
        return
    done
}

# Prints what matches the pattern $2 in the directory $1, and in the directories below it, one level for each word of
# $3.
list_folder() (
    # shellcheck disable=SC2030  # nothing is noted as left out
    work=''
    reach "$1/." && [ -z "$link" ] && as_account test -r . || exit
    for listed_name in $2; do
        case $listed_name in *[!A-Za-z0-9._@+~:-]*) ;; *) echo "$1/$listed_name" ;; esac
    done
    [ -n "$3" ] || exit
    for listed_name in *; do
        case $listed_name in *-available | *[!A-Za-z0-9._@+~:-]*) continue ;; esac
        listed_levels=${3#deeper}
        [ -h "./$listed_name" ] || [ ! -d "./$listed_name" ] || list_folder "$1/$listed_name" "$2" "${listed_levels# }"
    done
)

# Succeeds if the path $1 is one of the directories $2..., or below one.
is_below() {
    local below_path below_folder
    below_path=$1/
    shift
    for below_folder; do
        case $below_path in "$below_folder"/*) return 0 ;; esac
    done
    return 1
}

# Succeeds if the path $1 leads to a network or automatic mount, also through links, and then sets remote_path to its
# name there.  No step touches such a mount.
# shellcheck disable=SC2086  # lists of directories
is_remote() {
    local remote_rest remote_links remote_step
    case ${remote_folders-}${automatic_folders-}:$1 in ?*:/*) ;; *) return 1 ;; esac
    remote_path='' remote_rest=${1#/}/ remote_links=0
    while [ -n "$remote_rest" ]; do
        remote_step=${remote_rest%%/*} remote_rest=${remote_rest#*/}
        case $remote_step in '' | .) continue ;; ..) remote_path=${remote_path%/*}; continue ;; esac
        remote_path=$remote_path/$remote_step
        if is_below "$remote_path" $remote_folders $automatic_folders; then
            remote_path=$remote_path/$remote_rest remote_path=${remote_path%/}
            return 0
        fi
        [ -h "$remote_path" ] || continue
        [ $((remote_links += 1)) -le 40 ] && remote_step=$(readlink "$remote_path") || return 1
        case $remote_step in /*) remote_path='' ;; *) remote_path=${remote_path%/*} ;; esac
        remote_rest=$remote_step/$remote_rest
    done
    return 1
}

# shellcheck disable=SC2086  # a list of directories
is_automatic() { is_remote "$1" && is_below "$remote_path" $automatic_folders; }

is_local_file() { ! is_remote "$1" && [ -f "$1" ]; }

# Prints the status of all relevant paths on this node, the most important first.  A source that asks systemd is a
# step, so that the others follow if it hangs.  Sets max_paths.
# shellcheck disable=SC2031  # see list_folder
service_paths() {
    local whole_value
    note_mounts
    note_failed_services
    note_scale
    max_paths=$((max_paths + 100 * (scale - 1)))
    {
        [ -z "$services" ] || services_named "$(cat "$work/failed-names")" | paths_of_parameters /dev/null
        resources | paths_of_parameters "$work/with-blanks"
        while IFS= read -r whole_value; do printf '?%s\n' "$whole_value"; done <"$work/with-blanks"
        step paths_of_failures
        printf '?%s\n' /etc/corosync/authkey /etc/pacemaker/authkey
        configured_paths
        step program_paths
        paths_needed_by_failed required names config reads writes | paths_among '?'
        collected_configurations
        configuration_paths
    } 2>/dev/null | statuses
}
