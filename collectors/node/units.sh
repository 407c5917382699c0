#!/bin/sh
# Prints the state and the settings of the units that the cluster uses, and of its own.  Part of the node program; see
# node.sh.  It uses resources.sh and safe_reading.sh.
#
# Input: unit_settings, the properties to ask for, separated by commas.  systemd ignores those that it does not have.
#
# Sources: systemctl(1), systemd.syntax(7), systemd.exec(5), org.freedesktop.systemd1(5).

: "${unit_settings=}"

units_in_use() { agents_in_use | units_of_agents; }

# Prints the units among the agents on standard input.  Pacemaker takes a name without the type of a unit for a service.
units_of_agents() {
    local used_class used_type
    while read -r used_class _ used_type; do
        case $used_class:$used_type in
        *:*/*) ;;
        systemd:*.service | systemd:*.socket | systemd:*.mount | systemd:*.timer | systemd:*.path) echo "$used_type" ;;
        systemd:* | service:* | lsb:*) echo "$used_type.service" ;;
        esac
    done
}

# Prints the properties of each unit, then the files of the resources' units and all drop-ins: only these show conditions.
units() {
    local units_used units_own units_name units_shown units_rc units_needed
    [ -d /run/systemd/system ] || return 127
    units_used=$(units_in_use) units_own=''
    for units_name in corosync pacemaker pacemaker_remote corosync-qdevice sbd heartbeat dlm drbd; do
        ! any_there "/usr/lib/systemd/system/$units_name.service" "/lib/systemd/system/$units_name.service" \
            "/etc/systemd/system/$units_name.service" || units_own="$units_own $units_name.service"
    done
    [ -n "$units_used$units_own" ] || return 127
    # shellcheck disable=SC2086  # lists of names
    units_shown=$(systemctl --no-pager -p "$unit_settings" show -- $units_used $units_own)
    units_rc=$?
    [ -n "$units_shown" ] || return $units_rc
    printf '# ha-report: units\n%s\n\n' "$units_shown"
    units_needed=$(printf '%s\n' "$units_shown" | matching '^Requi\|^BindsTo=' | required_units " $(echo "$units_used" | tr '\n' ' ')$units_own ")
    # shellcheck disable=SC2086  # a list of names
    [ -z "$units_needed" ] || { systemctl --no-pager -p Id,LoadState,ActiveState show -- $units_needed; echo; }
    descriptions_of_started " $(echo "$units_used" | tr '\n' ' ')$units_own "
    printf '%s\n' "$units_shown" | matching '^FragmentPath=\|^DropInPaths=' | unit_texts
    return $units_rc
}

# Prints the services that systemd began to start in the window.  The text of its message has only their description on
# RHEL and SLES, so they are taken from its fields (systemd.journal-fields(7), and catalog/systemd.catalog for the ID).
started_services() { remembered find_started_services; }

find_started_services() {
    have journalctl || return 0
    journal_in_periods -o export _PID=1 MESSAGE_ID=7d4958e842da4a758f6c1cdc7b36dcc5 | head -n 20000 |
        matching '^UNIT=[A-Za-z0-9][A-Za-z0-9@:._-]*\.service$' | cut -d = -f 2 | sort -u | head -n 60
}

# Prints the descriptions of the started services, other than those in the list $1.  That of a transient one is its command line.
descriptions_of_started() {
    local described_known described_unit
    described_known=$1
    set --
    for described_unit in $(started_services); do
        case $described_known in *" $described_unit "*) continue ;; esac
        case $described_unit in run-*) ;; *) set -- "$@" "$described_unit" ;; esac
    done
    [ $# = 0 ] || { systemctl --no-pager -p Id,Description show -- "$@" </dev/null; echo; }
}

# Prints the services and mounts that the properties on standard input require, other than those in the list $1.
required_units() {
    local required_name required_words required_unit
    set -f
    while IFS='=' read -r required_name required_words; do
        case $required_name in Requires | Requisite | BindsTo) ;; *) continue ;; esac
        for required_unit in $required_words; do
            case $1 in *" $required_unit "*) continue ;; esac
            case $required_unit in [!-\"]*.service | [!-\"]*.mount | [!-\"]*.socket) printf '%s\n' "$required_unit" ;; esac
        done
    done | sort -u | head -n 40
}

# Prints the files that the properties on standard input name, each once.  services.txt has those of the cluster's own units.
unit_texts() {
    local texts_seen texts_line texts_path
    set -f
    texts_seen=' '
    while IFS= read -r texts_line; do
        case $texts_line in FragmentPath=/* | DropInPaths=/*) ;; *) continue ;; esac
        for texts_path in ${texts_line#*=}; do
            case "$texts_seen$units_own " in *" $texts_path "* | *" ${texts_path##*/} "*) continue ;; esac
            texts_seen="$texts_seen$texts_path "
            [ ! -f "$texts_path" ] || show_file "$texts_path" head -c 65536 </dev/null | without_environment
        done
    done
}

# Passes on the lines of unit files without comments, and without the values of variables, credentials and standard input.
without_environment() {
    local unit_hides unit_line
    unit_hides=''
    while read -r unit_line || [ -n "$unit_line" ]; do
        case $unit_line in
        [!\#\;]* | '' | '# /'*.service | '# /'*.conf) ;;  # `systemctl cat` names each file so
        *) continue ;;
        esac
        [ -n "$unit_hides" ] || case $unit_line in
        Environment[\ \	=]* | SetCredential* | StandardInputText* | StandardInputData*)
            unit_hides=yes
            printf '%s=...\n' "${unit_line%%[ 	=]*}" ;;
        *) printf '%s\n' "$unit_line" ;;
        esac
        case $unit_line in *\\) ;; *) unit_hides='' ;; esac
    done
}
