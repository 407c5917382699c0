#!/bin/sh
# Prints what the resources need on this node: their agents and accounts.  Part of the node program; see node.sh, of
# which it uses work, copy and have; also matching of logs.sh, and safe_reading.sh.
#
# Sources: "Resource Agent Actions" of the OCF resource agent API; lib/fencing/st_rhcs.c of Pacemaker, which asks a fence
# agent on standard input; systemctl(1).

: "${work=}" "${cib_on_disk=}" "${limited_seconds=}" "${step_name=}" "${unconcerned=}"

# Prints the CIB that was collected, which has the status, or else the one on disk.
the_cib() {
    # shellcheck disable=SC2086  # a list of paths
    if [ -s "$work/cib.xml" ]; then cat "$work/cib.xml"; else copy $cib_on_disk; fi
} 2>/dev/null

# Prints the lines of that CIB that match the regex $1.
cib_lines() {
    if [ -s "$work/cib.xml" ]; then matching "$1" <"$work/cib.xml"; else the_cib | matching "$1"; fi
}

# Reads a CIB twice, and prints it without the definitions of the resources in `names`, unless they have failed `since`.
# shellcheck disable=SC2016  # for awk
without_resources='
function id(line) { return match(line, / id="[^"]*/) ? substr(line, RSTART + 5, RLENGTH - 5) : "" }
function is_old(line) { return match(line, / last-rc-change="[0-9]+/) && substr(line, RSTART + 17, RLENGTH - 17) + 0 < since }
BEGIN { split(names, listed, " "); for (i in listed) dropped[listed[i]] }
NR == FNR {
    if (/_last_failure_0"/ && !/ rc-code="[08]"/ && !is_old($0)) { failed = id($0); sub(/_last_failure_0$/, "", failed); delete dropped[failed] }
    next
}
/^ *<primitive / && (id($0) in dropped) { is_dropped = 1 }
!is_dropped { print }
/<\/primitive>|<primitive .*\/>/ { is_dropped = 0 }'

# Hides the resources in unconcerned from the later items.  The whole CIB has been sent by now.
hide_unconcerned() {
    [ -n "$unconcerned" ] && have awk || return 0
    awk -v names="$unconcerned" -v since=$((${asked:-0} - 86400)) "$without_resources" "$work/cib.xml" "$work/cib.xml" >"$work/concerned.xml" &&
        mv "$work/cib.xml" "$work/whole-cib.xml" && mv "$work/concerned.xml" "$work/cib.xml"
}

# Sets value: the attribute $1 of the element $2.
attribute() {
    case $2 in *" $1=\""*) value=${2#*" $1=\""} value=${value%%\"*} ;; *) value= ;; esac
    case $value in *'&'*) unescape ;; esac
}

# Replaces the entities of XML in value.  A line break or a tab becomes a blank.  Sets value.
unescape() {
    local unescape_rest
    unescape_rest=$value value=''
    while :; do
        case $unescape_rest in *'&'*';'*) ;; *) break ;; esac
        value=$value${unescape_rest%%&*} unescape_rest=${unescape_rest#*&}
        case $unescape_rest in
        'amp;'*) value="$value&" ;; 'quot;'*) value="$value\"" ;; 'apos;'*) value="$value'" ;;
        'lt;'*) value="$value<" ;; 'gt;'*) value="$value>" ;; '#10;'* | '#13;'* | '#9;'*) value="$value " ;;
        *) value="$value&"; continue ;;
        esac
        unescape_rest=${unescape_rest#*;}
    done
    value=$value$unescape_rest
}

# Prints "agent CLASS PROVIDER TYPE" of each resource, and below it "CLASS NAME VALUE" of each of its parameters.  Those
# in containers have their agents and files there.  Sets resource_class in a subshell.
resources() {
    local resource_is_inside resource_line resource_name
    if [ -n "${noted_resources+noted}" ]; then printf %s "$noted_resources"; return; fi
    cib_lines '<primitive \|<template \|<nvpair \|</primitive>\|</template>\|bundle\|<status' | {
        resource_class='' resource_is_inside=''
        while IFS= read -r resource_line; do
            case $resource_is_inside$resource_line in
            *'<status'*) break ;;
            *'</bundle>'*) resource_is_inside= ;;
            yes* | *'<bundle '*) resource_is_inside=yes ;;
            *'<primitive '* | *'<template '*) resource_begins "$resource_line" ;;
            *'</primitive>'* | *'</template>'*) resource_class= ;;
            *'<nvpair '*)
                attribute name "$resource_line"
                resource_name=$value
                attribute value "$resource_line"
                [ -z "$resource_class" ] || printf '%s %s %s\n' "$resource_class" "$resource_name" "$value" ;;
            esac
        done
    }
}

# Sets resource_class.
resource_begins() {
    attribute class "$1"
    resource_class=${value:-template}
    attribute provider "$1"
    set -- "$1" "${value:--}"
    attribute type "$1"
    case $resource_class:$2::$value in
    *:: | *[!A-Za-z0-9@._:/+-]* | *..* | *::-*) ;;
    *) echo "agent $resource_class $2 $value" ;;
    esac
    case $1 in *'/>'*) resource_class= ;; esac
}

# Parses the collected CIB once, for all items.  Sets noted_resources and noted_agents.
note_resources() {
    [ -s "$work/cib.xml" ] || return 0
    hide_unconcerned
    noted_resources=$(resources; echo .) && noted_resources=${noted_resources%.}
    noted_agents=$(agents_in_use; echo .) && noted_agents=${noted_agents%.}
}

# Prints "CLASS PROVIDER TYPE" of each agent once.
agents_in_use() {
    local used_kind used_agent
    if [ -n "${noted_agents+noted}" ]; then printf %s "$noted_agents"; return; fi
    resources | while read -r used_kind used_agent; do
        [ "$used_kind" != agent ] || echo "$used_agent"
    done | sort -u | head -n 60
}

# Sets agent_file: the program of the agent $1 $2 $3 (class, provider, type); empty if it has none, or at no known place.
find_agent() {
    local agent_folder
    agent_file=
    case $1:$3 in
    ocf:*) agent_file=/usr/lib/ocf/resource.d/$2/$3 ;;
    lsb:/*) agent_file=$3 ;;
    lsb:*) agent_file=/etc/init.d/$3 ;;
    service:*) [ ! -e "/etc/init.d/$3" ] || agent_file=/etc/init.d/$3 ;;
    stonith:fence_*) agent_file=/usr/sbin/$3; [ ! -e "/sbin/$3" ] || [ -e "$agent_file" ] || agent_file=/sbin/$3 ;;
    stonith:external/*)
        for agent_folder in /usr/lib /usr/lib64; do
            [ ! -d "$agent_folder/stonith/plugins/external" ] || agent_file=$agent_folder/stonith/plugins/$3
        done ;;
    esac
}

# Prints whether each agent is installed, and below it the elements of its meta-data without their descriptions.
agents() {
    local agent_class agent_provider agent_type agent_name agent_state agent_has_units
    agent_has_units=''
    expect_strays
    agents_in_use | while read -r agent_class agent_provider agent_type; do
        agent_name=$agent_class:$agent_type agent_state=installed
        [ "$agent_class" != ocf ] || agent_name=ocf:$agent_provider:$agent_type
        find_agent "$agent_class" "$agent_provider" "$agent_type"
        case $agent_class:$agent_file in
        systemd: | service:)
            # Only now, so that the agents before it are listed even if systemd hangs.
            # shellcheck disable=SC2046  # plain names
            [ -n "$agent_has_units" ] || fetch_unit_needs $(units_in_use)
            agent_has_units=yes
            case $(unit_needs "$agent_type" LoadState) in '') continue ;; *=not-found) agent_state=missing ;; esac ;;
        *:) continue ;;
        *) [ -f "$agent_file" ] || agent_state=missing ;;
        esac
        echo "$agent_name $agent_state"
        case $agent_state:$agent_name in
        installed:ocf:*) meta_data "$agent_file" meta-data ;;
        installed:stonith:fence_*) meta_data "$agent_file" ;;
        esac
    done
    end_strays
}

# Prints the meta-data of the agent $@.  They go through a file: a process that the agent leaves would keep a pipe open.
meta_data() (
    cd / || exit
    limited_seconds=5 step_name=${1##*/}
    step ask_agent "$@" >"$work/meta-data" 2>/dev/null
    tr '\n\t<' '  \n' <"$work/meta-data" | matching '^parameter \|^content \|^action \|^/resource-agent' |
        while IFS= read -r meta_line; do
            case $meta_line in
            'parameter '* | 'content '* | 'action '* | /resource-agent*) printf '  <%s>\n' "${meta_line%>*}" ;;
            esac
        done
    rm -f "$work/meta-data"
)

# Runs an agent, as the user nobody if root collects, since many meta-data actions have side effects.  It limits the
# shell's files, so it needs a subshell.
ask_agent() {
    local account account_groups
    account=''
    # shellcheck disable=SC2034  # for as_account
    [ "${own_id:-$(id -u)}" != 0 ] || account=65534 account_groups=65534
    ulimit -f 1000
    echo action=metadata |
        as_account env OCF_ROOT=/usr/lib/ocf HA_LOGFACILITY=none PYTHONDONTWRITEBYTECODE=1 HA_REPORT_STRAY="$work" "$@"
}

# Prints "default NAME VALUE" of the parameters in the meta-data that were collected.
defaults() {
    local default_line default_agent default_name
    [ -s "$work/agents.txt" ] || return 0
    matching '^[a-z]\|<parameter \|default="[^"]' <"$work/agents.txt" | while IFS= read -r default_line; do
        case $default_line in
        [a-z]*) default_agent=$default_line ;;
        *'<parameter '*) attribute name "$default_line"; default_name=$value ;;
        *'<content '*)
            attribute default "$default_line"
            case $default_agent:$value in stonith:* | *:) ;; *) printf 'default %s %s\n' "$default_name" "$value" ;; esac ;;
        esac
    done
}

# Prints the accounts that resources run under; not those with which they log in to a database or a fence device.
account_names() {
    local account_class account_key account_value
    echo hacluster
    { resources; defaults; } | while read -r account_class account_key account_value; do
        case $account_class:$account_key in
        agent:systemd | agent:service) account_value=$(unit_needs "${account_value#- }" User); echo "${account_value#User=}" ;;
        agent:* | stonith:* | *:rep*user | *:test*user | *:mon*user | *:check*user | *:db*user) ;;
        *:user | *[_-]user | *:owner | *:pgdba | *:run_as | *:runas) printf '%s\n' "$account_value" ;;
        *:InstanceName) printf '%sadm\n' "${account_value%%_*}" | tr '[:upper:]' '[:lower:]' ;;
        *:SID) printf '%sadm\n' "$account_value" | tr '[:upper:]' '[:lower:]' ;;
        esac
    done
}

accounts() {
    local account_wanted account_output account_sources
    account_names | sort -u | head -n 40 | while read -r account_wanted; do
        case $account_wanted in '' | -* | *[!A-Za-z0-9._@-]*) continue ;; esac
        account_output=$(id "$account_wanted" 2>&1)
        case $account_output in
        uid=*) printf '%s\t%s\n' "$account_wanted" "$account_output" ;;
        *[Nn]'o such user'* | *'unknown user'*) printf '%s\tmissing\n' "$account_wanted" ;;
        esac
    done
    lines_with '^passwd:' /etc/nsswitch.conf 2>/dev/null | while read -r account_sources; do
        case ${account_sources%%#*} in
        passwd:*sss* | passwd:*ldap* | passwd:*winbind* | passwd:*nis*) echo directory-service ;;
        esac
    done
}
