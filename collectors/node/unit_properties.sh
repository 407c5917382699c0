#!/bin/sh
# Asks systemd for the properties of units, in as few calls as possible.  Part of the node program; see node.sh.
#
# Source: systemctl(1).

: "${work=}"

needed_properties=LoadState,User,FragmentPath,DropInPaths,ExecStartPre,ExecStart,Environment,EnvironmentFile,EnvironmentFiles
needed_properties=$needed_properties,PIDFile,WorkingDirectory,RootDirectory,StateDirectory,ReadWritePaths,Requires,BindsTo

# Prints the properties $1, separated by commas, of the units $2... as NAME=VALUE, with an empty line between two units.
unit_properties() {
    local property_names
    [ -d /run/systemd/system ] || return
    property_names=$1
    shift
    systemctl --no-pager -p "$property_names" show -- "$@" </dev/null 2>/dev/null
}

# Fetches what `unit_needs` prints for all the units $@.  If systemd refuses one name, each is asked for when it is needed.
fetch_unit_needs() {
    local fetched_line fetched_text
    [ $# != 0 ] && unit_properties "$needed_properties" "$@" >"$work/units" || return 0
    echo >>"$work/units"
    fetched_text=''
    while [ $# != 0 ] && IFS= read -r fetched_line; do
        if [ -n "$fetched_line" ]; then
            fetched_text="$fetched_text$fetched_line
"
        else
            # Another lane may be reading what it has fetched itself.
            [ -s "$work/unit.${1%.service}" ] || printf %s "$fetched_text" >"$work/unit.${1%.service}"
            fetched_text=''
            shift
        fi
    done <"$work/units"
}

# Prints the properties $2... of the unit $1, which are among needed_properties.
unit_needs() {
    local needs_file needs_text needs_line
    needs_file=$work/unit.${1##*/} needs_file=${needs_file%.service}
    if [ ! -s "$needs_file" ]; then
        needs_text=$(unit_properties "$needed_properties" "$1")
        [ -n "$needs_text" ] || return 0
        # Another lane may have been faster.
        [ -s "$needs_file" ] || printf '%s\n' "$needs_text" >>"$needs_file"
    fi
    shift
    while IFS= read -r needs_line; do
        case " $* " in *" ${needs_line%%=*} "*) printf '%s\n' "$needs_line" ;; esac
    done <"$needs_file"
}
