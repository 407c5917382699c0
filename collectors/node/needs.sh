#!/bin/sh
# Prints what each service needs on this node; never the content of a file.  Part of the node program; see node.sh.  It
# uses needs_of_processes.sh, needs_in_files.sh, resources.sh and paths.sh.
#
# The functions exchange rows "KIND RESOURCE WORD..."; bundle-files.md lists the kinds.  Each step handles all resources
# at once, since starting a program costs more than the work.  Upper-case kinds are intermediate, and never leave the
# node.
#
# Sources: systemd.exec(5), systemd.unit(5), systemctl(1).

# shellcheck disable=SC2016,SC2030,SC2031,SC2094  # programs for awk; the callees of a loop run in its subshell; files read twice

: "${work=}" "${agent_file=}" "${own_id=}"

max_needs=600  # rows of one resource

needs() {
    local need_rows
    echo '# ha-report: needs'
    echo 'begin - needs' | as_need_lines
    have awk || return 0
    note_mounts
    need_rows=$work/need-scan/rows
    mkdir "$work/need-scan" || return
    { declared_needs; [ ! -s "$work/config-tests" ] || cat "$work/config-tests"; } >"$need_rows"
    ! awk '$1 == "AGENT" { found = 1; exit } END { exit !found }' "$need_rows" || examine_services
    processes_of_hidden >>"$need_rows"
    # Only root sees the processes of all accounts.
    [ "$own_id" != 0 ] || echo 'end - needs' >>"$need_rows"
    as_need_lines <"$need_rows"
    rm -rf "$work/need-scan"
} 2>/dev/null

# Adds what the files and processes of the declared services need.
examine_services() {
    needs_in_files
    add_need_rows needs_of_processes
    needs_in_files
    add_need_rows resolved_hosts
    add_need_rows required_settings
    add_need_rows file_digests
    add_need_rows certificates_and_keys
    add_need_rows owning_packages
}

# Runs the function $1 with the rows so far as its input, and adds those that it prints.
add_need_rows() {
    local added_rows
    added_rows=$("$1" <"$need_rows")
    printf '%s\n' "$added_rows" >>"$need_rows"
}

# Prints the rows that may leave the node, each once, as "KIND<tab>RESOURCE<tab>WORD...".
as_need_lines() {
    have awk || { tr ' ' '\t'; return; }
    awk -v most=$max_needs '/^[a-z][a-z-]* [^ ]+ [^ ]/ && !seen[$0]++ {
        if ($2 != "-" && $1 !~ /^(digest|syntax|distribution|process)$/ && ++count[$2] > most) { if (count[$2] == most + 1) print "cut\t" $2 "\t" most; next }
        sub(/ /, "\t"); sub(/ /, "\t"); print
    }'
}

# Reads agents.txt and the CIB.  Resources in containers have their files there.
services_of_cib='
function attribute(name) {
    return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
}
function parameter(id, name, value) {
    if (value == "" || given[id, name]++) return
    gsub(/&[a-z#0-9]+;/, " ", value)
    if (name ~ /^(user|pgdba|run_?as)$/ && value ~ /^[a-z_][a-z0-9_-]*$/) print "account", id, value
    else print "TEXT", id, name, "=", value
}
function parameters(id, owner,  n) { for (n = 1; n <= count[owner]; n++) parameter(id, names[owner, n], values[owner, n]) }
function note(owner, name, value) { names[owner, ++count[owner]] = name; values[owner, count[owner]] = value }
/^ocf:/ { described = $1; gsub(/:/, " ", described) }
/^stonith:/ { described = "none" }
/<parameter / { name = attribute("name") }
/<content / && name ~ /conf|pid|^(pgdata|datadir|user|pgdba)$/ { note(described, name, attribute("default")) }
/<status/ { exit }
/<bundle /, /<\/bundle>/ { next }
/<(primitive|template) / {
    id = attribute("id"); template[id] = attribute("template")
    agent[id] = attribute("class") " " (attribute("provider") == "" ? "-" : attribute("provider")) " " attribute("type")
    if (/<primitive /) ids[++total] = id
}
/<nvpair / && id != "" { note(id, attribute("name"), attribute("value")); if (/ name="ip"/) print "MOVING -", attribute("value") }
/<\/(primitive|template)>|<(primitive|template) .*\/>/ { id = "" }
END {
    for (i = 1; i <= total; i++) {
        id = ids[i]; own = agent[template[id] == "" ? id : template[id]]
        if (own !~ /^(ocf|lsb|systemd|service) [A-Za-z0-9._-]+ [A-Za-z0-9][A-Za-z0-9@._:-]*$/) continue
        if (own ~ /^ocf (pacemaker |linbit |heartbeat (IP|LVM|Filesystem|Dummy|Delay|Stateful|Route|symlink))/) continue
        if (++services > 60) { print "cut", id, 0; continue }
        print "AGENT", id, own
        parameters(id, id); parameters(id, template[id]); parameters(id, own)
    }
}'

# Prints what the CIB and the units declare.
declared_needs() {
    local declared_ids declared_units declared_kind declared_id declared_rest
    { cat "$work/agents.txt"; the_cib; } | awk "$services_of_cib" | {
        declared_ids='' declared_units=''
        while read -r declared_kind declared_id declared_rest; do
            printf '%s %s %s\n' "$declared_kind" "$declared_id" "$declared_rest"
            # shellcheck disable=SC2086  # three plain words
            [ "$declared_kind" != AGENT ] || needs_of_agent $declared_rest
        done
        # shellcheck disable=SC2086  # a list of names
        [ -z "$declared_units" ] || [ ! -d /run/systemd/system ] || needs_of_units "$declared_ids" $declared_units
    }
}

# Prints the script and the usual configuration of the agent $1 $2 $3 (class, provider, type), and notes its unit.
# Sets declared_ids and declared_units.
needs_of_agent() {
    local declared_path
    echo "service $declared_id $1"
    for declared_path in /run/*[_-]"$declared_id.pid" "/run/$declared_id.pid" /run/resource-agents/*[_-]"$declared_id.pid"; do
        [ ! -f "$declared_path" ] || echo "PIDFILE $declared_id $declared_path"
    done
    find_agent "$@"
    case $1:$2:$agent_file in
    systemd:* | service:*:) declared_ids="$declared_ids $declared_id" declared_units="$declared_units $3" ;;
    ocf:heartbeat:*) return ;;  # its parameters name the configuration
    *) echo "PATH $declared_id program $agent_file -" ;;
    esac
    for declared_path in $(usual_configuration "$3") "/etc/${3%%[@.]*}d.conf"; do echo "PATH $declared_id usual $declared_path -"; done
}

# Reads the output of `systemctl show`, in which the units appear in the order of the resources in `ids`.
settings_of_units='
function each(kind, before, after,  words, n, i) {
    n = split(value, words, " ")
    for (i = 1; i <= n; i++) { sub(/:.*/, "", words[i]); if (words[i] !~ /50-pacemaker.conf$/) print kind, id, before words[i] after }
}
BEGIN {
    split(ids, resources, " "); unit = 1
    top["Runtime"] = "/run/"; top["State"] = "/var/lib/"; top["Logs"] = "/var/log/"; top["Cache"] = "/var/cache/"
    top["Configuration"] = "/etc/"
}
$0 == "" { unit++; next }
{ id = resources[unit]; key = value = $0; sub(/=.*/, "", key); sub(/^[^=]*=/, "", value) }
value == "" { next }
key == "Id" { print "UNIT", id, value }
key == "User" { print "user", id, value }
key ~ /Group/ { each("group") }
key == "DynamicUser" && value == "yes" { print "dynamic", id, "account" }
key == "WorkingDirectory" { if (value ~ /^\//) print "PATH", id, "required", value, "-"; next }
key ~ /Directory$/ { sub(/Directory/, "", key); each("made", top[key]) }
key == "FragmentPath" || key == "DropInPaths" { each("READ", "", " unit") }
key == "Environment" || key == "PIDFile" { n = split(value, words, " "); for (i = 1; i <= n; i++) print "TEXT", id, words[i] }
key ~ /^EnvironmentFile/ { kind = value ~ /errors=no/ ? "required" : "mentions"; sub(/ \(.*/, "", value); print "PATH", id, kind, value, "-" }
key ~ /^EnvironmentFile/ && /errors=yes/ { print "optional", id, value }
key ~ /^Exec/ {
    if (/ignore_errors=no/ && $2 ~ /^path=\//) print "PATH", id, "program", substr($2, 6), "-"
    sub(/.*argv\[\]=/, "", value); sub(/ ; ignore_errors.*/, "", value)
    if (/ignore_errors=no|mkdir|install/) print "COMMAND", id, value
}'

# Prints what the units $2... of the resources $1 declare.
needs_of_units() {
    local units_ids
    units_ids=$1
    shift
    systemctl --no-pager -p Id,User,Group,SupplementaryGroups,DynamicUser,WorkingDirectory,FragmentPath,DropInPaths,PIDFile \
        -p RuntimeDirectory,StateDirectory,LogsDirectory,CacheDirectory,ConfigurationDirectory \
        -p Environment,EnvironmentFile,EnvironmentFiles,ExecStartPre,ExecStart show -- "$@" </dev/null |
        awk -v ids="$units_ids" "$settings_of_units"
}

# Prints the package that owns each program, library and module.  dpkg-query would first load the lists of all packages.
owning_packages() {
    awk '$1 == "process" { runs = 1 } $1 ~ /^(program|code|module|command)$/ { paths[$3] }
        END { if (runs) for (path in paths) { print path; if (sub(/^\/usr/, "", path)) print path } }' >"$work/need-scan/code"
    [ -s "$work/need-scan/code" ] || return 0
    if have dpkg-query; then
        (cd /var/lib/dpkg/info && grep -H -x -F -f "$work/need-scan/code" -- *.list) |
            awk -F : '{ sub(/\.list$/, "", $1); print "package -", $NF, $1 }'
    elif have rpm; then
        xargs rpm -q --qf '[%{FILENAMES} %{=NAME}\n]' -f <"$work/need-scan/code" |
            awk 'NR == FNR { wanted[$1]; next } NF == 2 && $1 in wanted { print "package -", $0 }' "$work/need-scan/code" -
    fi
}
