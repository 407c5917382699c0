#!/bin/sh
# Finds the resources that failed, and the files and directories of their services; prints who owns what in these
# directories.  Part of the node program; see node.sh.  It uses resources.sh, paths.sh, changes.sh and safe_reading.sh.
#
# Sources: "Failure Counts" and "Operation History" of Pacemaker Explained; systemd.exec(5).

: "${work=}" "${value=}" "${agent_file=}" "${link=}"

max_data_folders=10

# Prints the names of the resources that have a failure in the CIB, or had one in the window and were cleaned up since.
failed_resources() {
    local failed_line failed_name
    {
        cib_lines 'fail-count-\|_last_failure_0'
        recent_lines 'Setting fail-count-\|for: fail-count-' 300 "$(detail_logs; echo /var/log/ha-log)"
    } | while IFS= read -r failed_line; do
        case $failed_line in
        *'<lrm_rsc_op '*'_last_failure_0"'*)
            # A probe that finds the resource running is recorded as a failure, too.
            case $failed_line in *' rc-code="'[08]'"'*) continue ;; esac
            attribute id "$failed_line"
            failed_name=${value%_last_failure_0} ;;
        *'<nvpair '*' value="0"'*) continue ;;
        *' name="fail-count-'*) failed_name=${failed_line#*' name="fail-count-'} ;;
        *'Setting fail-count-'* | *'for: fail-count-'*) failed_name=${failed_line#*fail-count-} ;;
        *) continue ;;
        esac
        printf '%s ' "${failed_name%%[!A-Za-z0-9._-]*}"
    done
} 2>/dev/null

# Sets services: the lines of `with_defaults` for the resources that failed.  They are looked for once.
note_failed_services() {
    if [ -n "${noted_failed+noted}" ]; then services=$noted_failed; return; fi
    if [ -e "$work/failed-services" ]; then services=$(cat "$work/failed-services"); return; fi
    services=$(failed_resources)
    echo "$services" >"$work/failed.${lane-}" && mv "$work/failed.${lane-}" "$work/failed-names"
    [ -z "$services" ] || services=$(services_named "$services" | with_defaults)
    printf %s "$services" >"$work/failed.${lane-}" && mv "$work/failed.${lane-}" "$work/failed-services"
}

# Prints the names of the cloned databases.  A replica can stop following without any failed operation.
replicated_resources() { remembered find_replicated_resources; }

find_replicated_resources() {
    local replicated_line replicated_is_inside
    cib_lines '<clone \|<master \|</clone>\|</master>\|<primitive ' | while IFS= read -r replicated_line; do
        case $replicated_line in
        *'<clone '* | *'<master '*) replicated_is_inside=yes ;;
        *'</clone>'* | *'</master>'*) replicated_is_inside='' ;;
        *)
            attribute type "$replicated_line"
            case ${replicated_is_inside:+$value} in pgsql | pgsqlms | mysql | mariadb | galera | redis) ;; *) continue ;; esac
            attribute id "$replicated_line"
            printf '%s ' "${value%%[!A-Za-z0-9._-]*}" ;;
        esac
    done
}

# Sets services: those that failed, and the replicated ones.
note_examined_services() {
    local examined_names
    note_failed_services
    examined_names=$(replicated_resources)
    [ -z "$examined_names" ] || services=$(printf '%s\n' "$services"; services_named "$examined_names" | with_defaults)
}

# Sets scale, by which the limits on files, paths and logs are multiplied: the number of failed services, from 1 to 4.
note_scale() {
    local scale_kind
    scale=0
    [ ! -s "$work/failed-services" ] || while read -r scale_kind _ || [ -n "$scale_kind" ]; do
        [ "$scale_kind" != agent ] || [ $((scale += 1)) -lt 4 ] || break
    done <"$work/failed-services"
    [ $scale != 0 ] || scale=1
}

# Prints the units of the resources that failed.
failed_units() { remembered find_failed_units; }

find_failed_units() {
    local failed_kind failed_agent
    note_failed_services
    printf '%s\n' "$services" | while read -r failed_kind failed_agent; do
        [ "$failed_kind" != agent ] || echo "$failed_agent"
    done | sort -u | units_of_agents | head -n 30
}

# Prints the paths of the kinds $@ that needs.txt has for the resources that failed.
paths_needed_by_failed() (
    note_failed_services
    [ -n "$services" ] && [ -s "$work/needs.txt" ] || exit 0
    read -r names <"$work/failed-names"
    while read -r kind resource path _; do
        case " $* " in *" $kind "*) ;; *) continue ;; esac
        case " $names " in *" $resource "*) printf '%s\n' "$path" ;; esac
    done <"$work/needs.txt"
)

# Prints "agent CLASS PROVIDER TYPE" and "parameter NAME VALUE" of the resources $1, or of all for "*", and of the
# templates that they refer to.  Fence devices are not services, and those in containers have their files there.
services_named() { services_in "$(cib_lines '<primitive \|<template \|<nvpair \|</primitive>\|</template>\|bundle\|<status')" "$1"; }

# Does the same for the resources $2, from the lines $1 of a CIB.
services_in() {
    local named_lines named_kind named_id named_templates
    named_lines=$1
    shift
    case $named_lines in *' template="'*) ;; *) printf '%s\n' "$named_lines" | services_among "$1"; return ;; esac
    named_templates=$(printf '%s\n' "$named_lines" | services_among "$1" | tee "$work/services.${lane-}" | while read -r named_kind named_id; do
        [ "$named_kind" != template ] || printf '%s ' "$named_id"
    done)
    cat "$work/services.${lane-}"
    [ -z "$named_templates" ] || printf '%s\n' "$named_lines" | services_among "$named_templates"
}

services_among() {
    local among_class among_is_inside among_line among_name
    among_class='' among_is_inside=''
    while IFS= read -r among_line; do
        case $among_is_inside$among_line in
        *'<status'*) break ;;
        *'</bundle>'*) among_is_inside= ;;
        yes* | *'<bundle '*) among_is_inside=yes ;;
        *'<primitive '* | *'<template '*)
            attribute id "$among_line"
            among_class=''
            case " $1 " in ' * ' | *" $value "*) ;; *) continue ;; esac
            case $among_line in *' class="stonith"'*) continue ;; esac
            attribute template "$among_line"
            [ -z "$value" ] || [ "$1" = '*' ] || printf 'template %s\n' "$value"
            resource_begins "$among_line"
            among_class=${resource_class-} ;;
        *'</primitive>'* | *'</template>'*) among_class= ;;
        *'<nvpair '*)
            [ -n "$among_class" ] || continue
            attribute name "$among_line"
            among_name=$value
            attribute value "$among_line"
            printf 'parameter %s %s\n' "$among_name" "$value" ;;
        esac
    done
}

# Passes on the lines of `services_named`, and adds those defaults of each agent that no parameter replaces.
with_defaults() {
    local defaults_agent defaults_set defaults_kind defaults_key defaults_value
    defaults_agent='' defaults_set=' '
    while read -r defaults_kind defaults_key defaults_value; do
        case $defaults_kind in
        agent) unset_defaults; defaults_agent=$defaults_key:${defaults_value% *}:${defaults_value#* } defaults_set=' ' ;;
        parameter) defaults_set="$defaults_set$defaults_key " ;;
        esac
        printf '%s %s %s\n' "$defaults_kind" "$defaults_key" "$defaults_value"
    done
    unset_defaults
}

unset_defaults() {
    local unset_line unset_agent unset_name
    case $defaults_agent in ocf:*) [ -s "$work/agents.txt" ] || return 0 ;; *) return 0 ;; esac
    matching '^[a-z]\|<parameter \|default="/' <"$work/agents.txt" | while IFS= read -r unset_line; do
        case $unset_line in
        [a-z]*) unset_agent=${unset_line% *} ;;
        *'<parameter '*) attribute name "$unset_line"; unset_name=$value ;;
        *'<content'*' default="/'*)
            [ "$unset_agent" = "$defaults_agent" ] || continue
            attribute default "$unset_line"
            case $defaults_set in *" $unset_name "*) ;; *) printf 'parameter %s %s\n' "$unset_name" "$value" ;; esac ;;
        esac
    done
}

# Prints where the services on standard input may keep their data.
data_paths() {
    local data_kind data_key data_value data_type
    while read -r data_kind data_key data_value; do
        case $data_kind:$data_key in
        parameter:*bin* | parameter:*conf* | parameter:*lib* | parameter:tmpdir) ;;
        parameter:*data* | parameter:*dir* | parameter:*home* | parameter:*spool*) printf '%s\n' "$data_value" ;;
        agent:*)
            data_type=${data_value#* } data_type=${data_type%%[@.]*}
            case $data_type in */*) continue ;; mariadb | mysqld | galera) data_type=mysql ;; redis-server) data_type=redis ;; esac
            case $data_key in systemd | service) unit_data_paths "${data_value#* }" ;; esac
            printf '%s\n' "/var/lib/$data_type" "/var/spool/$data_type" ;;
        esac
    done
}

unit_data_paths() {
    local data_setting data_words data_word
    unit_needs "$1" StateDirectory WorkingDirectory ReadWritePaths | while IFS='=' read -r data_setting data_words; do
        set -f
        for data_word in $data_words; do
            case $data_setting in StateDirectory) echo "/var/lib/${data_word%%:*}" ;; *) printf '%s\n' "${data_word#[!/]}" ;; esac
        done
    done
}

# Counts the entries below the current directory by mode, owner and group.  du lists them, as it stays on one file
# system and follows no link, and is stopped after 5,000; those directly in the directory are added, as du names them
# last.
# shellcheck disable=SC2016  # for another shell
count_owners='form="%A	uid=%u(%U)	gid=%g(%G)" IFS="
"
stat -c "itself	$form" . && [ -r . ] && [ -x . ] || exit
set -f
set -- $({ ls -A | head -n 1000; du -a -x . | head -n 5000 | cut -f 2- | cut -c 3-; } | head -c 1000000 | sort -u)
[ $# = 0 ] || stat -c "$form" -- "$@" | sort | uniq -c | sort -rn | head -n 50 | while IFS=" " read -r count rest; do
    echo "$count	$rest"
done
[ $# -lt 5000 ] || echo "there are more entries than were counted"'

# Prints a summary of each data directory of the resources that failed; it has no names of files.
data_folders() {
    local folders_count folders_path
    note_failed_services
    [ -n "$services" ] || return 0
    note_mounts
    printf '%s\n' "$services" | data_paths | sort -u | local_first | {
        folders_count=0
        note_scale
        while IFS= read -r folders_path && [ $folders_count -lt $((max_data_folders * scale)) ]; do
            case ${folders_path%/}/ in
            [!/]* | / | /var/ | /var/lib/ | /home/ | /root/ | /tmp/ | /run/ | /var/run/ | /usr/ | /etc/ | /proc/* | /sys/* | /dev/*) continue ;;
            esac
            [ -d "$folders_path" ] || continue
            folders_count=$((folders_count + 1))
            printf '==> %s\n' "$folders_path"
            # shellcheck disable=SC2030  # nothing is noted as left out: the summary says it
            (work='' && reach "$folders_path/." && [ -z "$link" ] && [ "${leaf-}" = ./. ] && as_account /bin/sh -c "$count_owners") \
                </dev/null 2>/dev/null || echo 'its entries were not counted: a link of another account leads to it, or it may not be read'
            echo
        done
    }
}

# Reorders the input paths: network file systems come last, as their server may be down, and autofs paths are dropped.
local_first() {
    local first_later first_path
    first_later=''
    while IFS= read -r first_path; do
        if is_automatic "$first_path"; then continue
        elif is_remote "$first_path"; then first_later="$first_later$first_path
"
        else printf '%s\n' "$first_path"
        fi
    done
    printf %s "$first_later"
}
