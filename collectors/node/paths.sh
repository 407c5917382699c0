#!/bin/sh
# Prints owner, mode and times of the paths that services need, and never their content.  Part of the node program; see
# node.sh.  It uses resources.sh, failures.sh, service_config.sh and safe_reading.sh.
#
# Input: checksum_key, which is the same on all nodes of one collection.  No program gets it as an argument or in its
# environment: printf is built into the shell.
#
# Sources: stat(1); where Debian, Red Hat and SUSE have the configurations of services.

: "${checksum_key=}" "${work=}" "${stamp=}" "${leaf=}" "${link=}" "${strict=}" "${account=}" "${agent_file=}"
: "${item_timeout:=10}" "${scale:=1}"

max_paths=400
max_seconds=8
largest_checked=262144  # bytes of a file that gets a checksum
smallest_measured=128   # the size of a smaller file could be the length of a password

# Prints the absolute paths among the words of standard input, each after the text $1; $2 has more characters of paths.
# Of a path with a variable or a pattern, only the directory before that is known.
paths_among() {
    local among_word
    tr -cs "A-Za-z0-9._@+~/&#%!\$*?{$2\\200-\\377-" '\n' | while IFS= read -r among_word; do
        among_word=${among_word%%&&*} among_word=${among_word%&quot} among_word=${among_word%&apos}
        among_word=${among_word%%#0[01][0-9]*}  # syslog's form of a line break or a tab
        case $among_word in
        /*/*[\$*?\{]* | /*/*%[!0-9]*) among_word=${among_word%%[\$*?\{%]*}; printf '?%s\n' "${among_word%/*}" ;;
        /*[\$*?\{]*) ;;
        /[!/]*) printf '%s%s\n' "$1" "${among_word%[.\&!]}" ;;
        esac
    done
}

# Prints the paths that parameters name.  A secret can begin with a slash, too.
parameter_paths() {
    local named_class named_key named_value
    resources | while read -r named_class named_key named_value; do
        case $named_class:$named_key in
        agent:*) continue ;;
        *file* | *path* | *script* | *dir*) ;;
        *[Pp][Aa][Ss][Ss]* | *[Ss][Ee][Cc][Rr][Ee][Tt]* | *[Tt][Oo][Kk][Ee][Nn]* | *[Kk][Ee][Yy]*)
            [ -e "$named_value" ] || continue ;;
        esac
        case $named_value in /*' '*) printf '%s\n' "$named_value" >&4 ;; esac
        case $named_value in */*) printf '%s\n' "$named_value" ;; esac
    done 4>"${1:-/dev/null}" | paths_among '' :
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
    printf '%s\n' "$agent_file"
    case $1 in systemd | service) ;; *) return 0 ;; esac
    unit_needs "$3" ExecStart | cut -d ';' -f 1
    unit_prerequisites "$3"
}

# Prints text with the other paths that the agent $1 $2 $3 may use.
mentioned_by_agent() {
    local program_required
    case $1 in
    stonith) return 0 ;;
    systemd | service)
        unit_needs "$3" FragmentPath DropInPaths ExecStartPre ExecStart EnvironmentFiles PIDFile
        unit_needs "$3" Requires BindsTo | required_units '' | while read -r program_required; do
            unit_needs "$program_required" ExecStartPre ExecStart EnvironmentFiles
        done ;;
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
    local prerequisites_file
    unit_needs "$1" WorkingDirectory RootDirectory ReadWritePaths
    unit_needs "$1" EnvironmentFiles | matching 'ignore_errors=no'
    unit_needs "$1" FragmentPath DropInPaths | paths_among '' | while IFS= read -r prerequisites_file; do
        lines_with '^\(Condition[PDF]\|Assert[PDF]\|Standard[OE]\|LoadCredential=\)' "$prerequisites_file" </dev/null
    done | tr '!' ' '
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

files_in() { [ ! -d "$1" ] || list_folder "$@" | head -n 80; }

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

# Sets remote_folders (network mounts, whose server may be down) and automatic_folders (autofs, mounted on access).
note_mounts() {
    local mount_folder mount_type
    remote_folders='' automatic_folders=''
    while read -r _ mount_folder mount_type _; do
        case $mount_type:$mount_folder in
        *:/ | *:/proc/* | *[*?[]*) ;;
        autofs:*) automatic_folders="$automatic_folders $mount_folder" ;;
        nfs:* | nfs4:* | cifs:* | smb3:* | ceph:* | fuse.*) remote_folders="$remote_folders $mount_folder" ;;
        esac
    done </proc/mounts
}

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

# Prints the status of all relevant paths on this node, the most important first.  Sets max_seconds and max_paths.
# shellcheck disable=SC2031  # see list_folder
service_paths() {
    local whole_value
    note_mounts
    max_seconds=$((max_seconds + $(agents_in_use | wc -l)))  # a second more for each agent
    note_failed_services
    note_scale
    max_paths=$((max_paths + 100 * (scale - 1)))
    {
        parameter_paths "$work/with-blanks"
        while IFS= read -r whole_value; do printf '?%s\n' "$whole_value"; done <"$work/with-blanks"
        paths_of_failures
        printf '?%s\n' /etc/corosync/authkey /etc/pacemaker/authkey
        configured_paths
        program_paths
        paths_needed_by_failed required names config reads writes | paths_among '?'
        collected_configurations
        configuration_paths
    } 2>/dev/null | statuses
}

# Prints the status of each path of standard input, and of the directories above it.  A path after "?" is a guess, and
# is left out if it does not exist.  Sets pace.
statuses() {
    local status_began status_seen status_count status_later key_name status_path
    note_mounts
    stamp
    status_began=${stamp%.*} pace=1 status_seen='
' status_count=0 status_later='' key_name=''
    [ -z "$checksum_key" ] || key_name=$(printf 'name %s' "$checksum_key" | sha256sum 2>/dev/null | cut -c 1-6)
    while IFS= read -r status_path; do
        if is_remote "${status_path#\?}"; then status_later="$status_later$status_path
"; else with_parents "$status_path" || return 0; fi
    done
    printf %s "$status_later" | while IFS= read -r status_path; do
        is_automatic "${status_path#\?}" || with_parents "$status_path" || break
    done
}

# Succeeds once the time for examining paths is used up; a slow node gets more.
out_of_time() {
    local status_tenths
    stamp
    status_tenths=$(((${stamp%.*} - status_began) * 10))
    [ $status_tenths -ge $((max_seconds * item_timeout * pace)) ] || return 1
    measure_pace
    [ $status_tenths -ge $((max_seconds * item_timeout * pace)) ] || return 1
    note_timeout 'not all paths were looked at'
}

# Prints the status of the path $1 and its ancestors; fails once the limits are reached.
# Sets status_count and status_seen.
with_parents() {
    local parent parent_guess
    parent=${1#\?} parent=${parent%/} parent_guess=${1%%/*}
    case $parent/ in
    /proc/* | /sys/* | /dev/fd/* | /dev/std* | */../* | */./* | *//* | *[[:cntrl:]]* | [!/]*) return 0 ;;
    esac
    [ ${#parent} -le 300 ] && { [ -z "$parent_guess" ] || [ -e "$parent" ]; } || return 0
    while [ -n "$parent" ]; do
        case $status_seen in *"
$parent
"*) break ;; esac
        if [ $((status_count += 1)) -gt $max_paths ] || out_of_time; then
            echo '# there are more paths than are looked at'
            return 1
        fi
        status_of "$parent" "$parent_guess" || [ -z "$parent_guess" ] || break
        status_seen="$status_seen$parent
" parent=${parent%/*} parent_guess=''
    done
}

# Prints the status line of the path $1, and succeeds if it exists; with $2, a missing path prints nothing.
status_of() {
    local status_output
    # shellcheck disable=SC2030  # nothing is noted as left out: the line says that it is unknown
    status_output=$(work='' && reach "$1" && status_of_leaf "$1" 2>&1)
    case $status_output in
    [-dbcsp][-r][-w]*) printf '%s\n' "$status_output"; return ;;
    *': No such file or directory' | *': Not a directory') status_output=missing ;;
    *) status_output=unknown ;;
    esac
    [ -n "$2" ] || printf '%s\t%s\n' "$status_output" "$1"
    return 1
}

status_of_leaf() {
    local status_form status_line status_step status_size status_sum
    status_form='%A	uid=%u(%U)	gid=%g(%G)	%Y	%Z	%s'
    if [ -z "$strict" ]; then
        status_line=$(as_account stat -L -c "$status_form" -- "$leaf") || return
    else
        status_step=${leaf#./}
        status_line=$(as_account stat -c "$status_form" -- "./${status_step%%/*}") || return
        case $status_step in */*) return 1 ;; esac
    fi
    status_size=${status_line##*	} status_sum=-
    case $status_line in
    -*) [ "$status_size" -gt $largest_checked ] || checksum "$1"
        [ "$status_size" = 0 ] || [ "$status_size" -ge $smallest_measured ] || status_size=- ;;
    *) status_size=- ;;
    esac
    printf '%s\t%s\t%.23s\t%s\n' "${status_line%	*}" "$status_size" "$status_sum" "$1"
    case $status_line in -??-*) kind_of_content "$1" ;; esac
}

# Prints a line with the kind of the file $1, after `reach`: one of a few fixed words, chosen by its first bytes.
kind_of_content() {
    local content_kind
    case $1 in /run/* | /var/run/* | /var/log/* | /lib/* | /usr/lib/* | /usr/share/* | *.pid | *.log) return 0 ;; esac
    case $(opened od -A n -v -t x1 -N 256) in
    '') return 0 ;;
    ' 2d 2d 2d 2d 2d 42 45 47 49 4e'*) content_kind=pem ;;
    ' 53 51 4c 69 74 65 20 66 6f 72 6d 61 74 20 33 00'*) content_kind=sqlite ;;
    ' 1f 8b 08'*) content_kind=gzip ;;
    ' ff fe '??' 00'* | ' fe ff 00'*) content_kind=utf-16 ;;
    *' 0'[0-8ef]* | *' 1'[0-9c-f]*) content_kind=binary ;;
    *) content_kind=text ;;
    esac
    printf 'content\t%s\t%s\n' $content_kind "$1"
} 2>/dev/null

# Sets status_sum for the file $1, after `reach`.  The hash includes the path, so it does not reveal that two files are
# equal.
checksum() {
    local status_hash
    case $key_name:$1 in :* | *:/run/* | *:/var/run/* | *:/var/log/* | *.pid | *.log) return ;; esac
    status_hash=$({ { printf '%s %s\n' "$checksum_key" "$1"; opened head -c $largest_checked || echo failed >&4; } | sha256sum; } 4>&1)
    case $status_hash in *failed* | '') ;; *) status_sum=$key_name-$status_hash ;; esac
} 2>/dev/null
