#!/bin/sh
# Prints the text of the services' configurations.  Part of the node program; see node.sh.  It uses service_files.sh,
# resources.sh, paths.sh, failures.sh and safe_reading.sh.
#
# Input: service_config: "failed" and "readable" for the files that every account may read, of the resources that failed
# or replicate, or of all; "all" for the other files, too; or "none".  A file of keys is never printed.
#
# A comment becomes an empty line, so that the line N of a file appears N lines below its name.

: "${service_config:=failed}" "${work=}" "${agent_file=}" "${account=}" "${link=}" "${newline=}" "${scale:=1}"

max_configurations=100  # files
deepest_include=5
longest_setting=4096  # characters of a line; a shell takes quadratic time to cut one
largest_configuration=65536  # bytes, without its comments

# Prints the paths at which the services on standard input may have configuration files, or directories of them.
configuration_candidates() {
    local candidate_kind candidate_key candidate_value candidate_type
    while read -r candidate_kind candidate_key candidate_value; do
        case $candidate_kind:$candidate_key in
        agent:*)
            candidate_type=${candidate_value#* }
            find_agent "$candidate_key" "${candidate_value% *}" "$candidate_type"
            case $candidate_key:$candidate_value:$agent_file in
            systemd:* | service:*:) unit_configurations "$candidate_type" ;;
            ocf:heartbeat\ * | ocf:pacemaker\ * | *:) ;;
            *) lines_with '^[^#]*/' "$agent_file" | head -n 200 | like_configurations ;;
            esac
            usual_configuration "$candidate_type" ;;
        parameter:*key* | parameter:*pass* | parameter:*secret* | parameter:*cert* | parameter:*cred* | parameter:*token*) ;;
        parameter:*conf* | parameter:*cfg* | parameter:pgdata)
            case $candidate_value in /*) printf '%s\n' "$candidate_value" ;; esac ;;
        parameter:*) case $candidate_value in */*.* | */etc/*) printf '%s\n' "$candidate_value" | like_configurations ;; esac ;;
        esac
    done
}

unit_configurations() {
    local unit_setting
    unit_needs "$1" EnvironmentFile EnvironmentFiles Environment ExecStartPre ExecStart | while IFS= read -r unit_setting; do
        case $unit_setting in
        EnvironmentFile*=/*) unit_setting=${unit_setting#*=}; printf '%s\n' "${unit_setting% (*}" ;;
        Environment=*/*) printf '%s\n' "$unit_setting" | like_configurations by-ending ;;
        */*) printf '%s\n' "$unit_setting" | like_configurations ;;
        esac
    done
}

# Prints what the packages of the failed units have in /etc: a program needs no argument to find its default configuration.
packaged_configurations() {
    local packaged_unit packaged_file packaged_path package_lists
    # shellcheck disable=SC2046  # the paths of units have no blanks
    set -- $(failed_units | while read -r packaged_unit; do unit_needs "$packaged_unit" FragmentPath; done | cut -d = -f 2-)
    [ $# != 0 ] || return 0
    if have dpkg-query; then
        package_lists=$(grep -l -x -F -e "$(for packaged_file; do one_per_line "$packaged_file" "${packaged_file#/usr}"; done)" /var/lib/dpkg/info/*.list)
        [ -n "$package_lists" ] || return 0
    fi
    for packaged_file; do
        files_of_package "$packaged_file" </dev/null | matching '^/etc/' | without_system_settings | while IFS= read -r packaged_path; do
            # Many packages add a file to the directory of a web server.
            case $packaged_path in /etc/apache2* | /etc/httpd* | /etc/nginx* | *-available* | */README*) continue ;; esac
            printf '%s\n' "$packaged_path"
        done | head -n 12
    done
} 2>/dev/null

# Prints the paths of the package that owns the file $1.  On Debian, it is among package_lists: dpkg-query would first
# load the lists of all packages.
# shellcheck disable=SC2086  # a list of paths
files_of_package() {
    local package_list
    if have dpkg-query; then
        grep -l -x -F -e "$1" -e "${1#/usr}" $package_lists | while IFS= read -r package_list; do cat "$package_list"; done
    elif have rpm; then
        rpm -q -l -f "$1"
    fi
}

# Passes on the paths in /etc, except what belongs to the system or to other programs.
without_system_settings() {
    local system_path system_top
    while IFS= read -r system_path; do
        case ${system_path%/}/ in
        /etc/ | /etc/default/ | /etc/sysconfig/ | /etc/hosts/ | /etc/group/ | /etc/machine-id/ | /etc/services/ | *mime.types/ | */../*) continue ;;
        /etc/?*) system_top=${system_path#/etc/} ;;
        *) continue ;;
        esac
        case ${system_top%%/*} in
        *.d | cron* | init | systemd | ssl | pki | security | ufw | firewalld | logcheck | network | ppp | resolvconf | dbus-1 | sv) ;;
        *) printf '%s\n' "$system_path" ;;
        esac
    done
}

# Prints the paths among the words of standard input that end like a configuration, or, without $1, are below /etc.
like_configurations() {
    local like_word word_path
    path_words '' | while IFS= read -r like_word; do
        case $like_word in /*) path_of_word '' "$like_word" || continue ;; *) continue ;; esac
        case ${word_path-} in
        *.conf | *.cfg | *.cnf | *.cf | *.ini | *.xml | *.yml | *.yaml | *.toml | *.json | *.properties | *.env | *.ora) ;;
        /etc/init.d/* | /etc/rc.d/*) continue ;;
        /etc/?*) [ -z "${1-}" ] || continue ;;
        *) continue ;;
        esac
        printf '%s\n' "$word_path"
    done
}

# Prints the owner of the file on standard input, "shared" if others may write it, and then its text.  The file that is open
# is checked, not its name.  Exit status: 70 for keys, 71 if $1 is empty and not every account may read it.
# shellcheck disable=SC2016  # for another shell
text_of_configuration='real=$(readlink /proc/self/fd/0) || exit
case $real in /proc/* | /sys/* | /dev/* | */private/* | */.ssh/* | */keys/* | */secrets/*) exit 70 ;; esac
case ${real##*/} in
*key | *keys | *.key.* | *.pem | *.crt | *.der | *.p12 | *.pfx | *.jks | *keystore* | *keytab* | *.private | *.gpg | id_*) exit 70 ;;
*shadow* | *passw* | *pgpass* | *secret* | *credential* | *token* | *.pass | *.pw | *.psk | *cookie) exit 70 ;;
esac
protected=$1
set -- /proc/self/fd/0
while real=${real%/*}; [ -n "$real" ] && [ -z "$protected" ]; do set -- "$@" "$real"; done
modes=$(stat -L -c "%A %u" -- "$@") || exit 71
set -- $modes
owner=$2
case $1 in ?????w* | ????????w*) owner=shared ;; esac
[ -n "$protected" ] || for mode; do
    case $mode in -??????r?? | d????????[xt] | [0-9]*) ;; *) exit 71 ;; esac
done
echo "$owner"
exec head -c 1048576'

# Prints the account that can change the file $1 ("0" if only root), then its text; or else why it is not collected.  $2
# is the account that named the file, and must not get a file into the bundle that it cannot read itself.
# shellcheck disable=SC2030  # nothing is noted as left out: the line says it
read_configuration() (
    work=''
    reach "$1" || exit
    read_protected=''
    [ "$service_config" != all ] || case $2 in 0 | "$account") read_protected=yes ;; esac
    read_text=$(end_with_opened /bin/sh -c "$text_of_configuration" sh "$read_protected")
    case $?:$read_text in
    70:* | 0:*'PRIVATE KEY'*'-----'* | 0:*'-----BEGIN OpenVPN'*) read_text='it may contain keys' ;;
    71:*) read_text='not every account may read it' ;;
    0:*["$no_text"]*) read_text='it is not text' ;;
    0:*) printf '%s %s\n' "${account:-${strict:+shared}}" "$read_text"; exit ;;
    *) read_text='it may not be read' ;;
    esac
    # Behind a link, and where another account chose the pattern, even the names may be secret.
    case $link:$2 in :0 | ":$account") ;; *) set -- "$3" ;; esac
    printf '==> %s (not gathered: %s)\n' "$1" "$read_text"
    exit 1
) 2>/dev/null

# Prints the file $1 and those that it includes.  $2 is the account that named it, $3 the pattern used, and $4 the
# depth.  Sets config_seen and config_count.
# shellcheck disable=SC2031  # see read_configuration
configuration_file() {
    local config_text config_writers config_writer config_account config_include
    case $1 in *[[:cntrl:]]*) return ;; esac
    case $config_seen in *"<$1>"*) return ;; esac
    [ -f "$1" ] || return 0
    config_seen="$config_seen<$1>"
    if [ $((config_count += 1)) -gt $max_configurations ]; then
        [ "$config_count" != $((max_configurations + 1)) ] || echo '==> (there are more files than are gathered)'
        return
    fi
    config_text=$(read_configuration "$@" </dev/null) || { printf '%s\n\n' "${config_text:-==> $3 (not gathered: it may not be read)}"; return; }
    config_writers=${config_text%%"$newline"*} config_text=${config_text#"$config_writers"} config_writer=$2
    for config_account in $config_writers; do
        case $config_account:$config_writer in 0:* | "$config_writer":*) ;; *:0) config_writer=$config_account ;; *) config_writer=shared ;; esac
    done
    printf '==> %s\n' "$1"
    printf '%s\n' "${config_text#"$newline"}" | without_comments 4>"$work/includes.${lane-}"
    echo
    [ "$4" -lt $deepest_include ] || return 0
    set -- "$1" "$config_writer" $(($4 + 1))
    while IFS= read -r config_include; do set -- "$@" "$config_include"; done <"$work/includes.${lane-}"
    included_files "$@"
}

# Prints what the file $1 includes by the patterns $4...; $2 can change that file, and $3 is the depth.  A relative name
# is looked for next to that file, next to the first one (nginx), and one directory above (httpd's ServerRoot).
included_files() {
    local included_from included_by included_depth
    while [ $# -gt 3 ]; do
        case $4 in
        /*) configurations_at "$4" "$2" "$3" ;;
        *) configurations_at "${1%/*}/$4" "$2" "$3" || configurations_at "$config_top/$4" "$2" "$3" ||
            configurations_at "${config_top%/*}/$4" "$2" "$3" ;;
        esac
        included_from=$1 included_by=$2 included_depth=$3
        shift 4
        set -- "$included_from" "$included_by" "$included_depth" "$@"
    done
}

# Prints the files that match the pattern $1, and those in directories that do; fails if nothing fits.  $2 and $3 are as
# above.
configurations_at() {
    local at_separators at_pattern at_account at_depth
    ! is_automatic "$1" || return 0
    at_separators=$IFS IFS=$newline
    # shellcheck disable=SC2086  # a pattern
    set -- "$@" $1
    IFS=$at_separators
    [ -e "$4" ] || return 1
    while [ $# -gt 3 ] && [ "$config_count" -le $max_configurations ]; do
        if [ -d "$4" ]; then configurations_in "$4" "$2" "$1" "$3"; else configuration_file "$4" "$2" "$1" "$3"; fi
        at_pattern=$1 at_account=$2 at_depth=$3
        shift 4
        set -- "$at_pattern" "$at_account" "$at_depth" "$@"
    done
}

# Prints the configuration files of the directory $1; $2... are as for `configuration_file`.  Debian has a directory for
# each instance of PostgreSQL.  Sets config_top.
configurations_in() {
    local in_file
    for in_file in "$1"/*.conf "$1"/*.cfg "$1"/*.cnf "$1"/*.cf "$1"/*.ini "$1"/*.y*ml "$1"/*.toml "$1"/server.xml "$1"/conf/*.conf \
        "$1"/config "$1"/*/*/postgresql.conf; do
        [ "$4" != 0 ] || config_top=${in_file%/*}
        configuration_file "$in_file" "$2" "$3" "$4"
    done
}

# Passes on a configuration without its comments, up to its limit, and prints what it includes on descriptor 4.
without_comments() {
    local comment_end text_size text_line
    comment_end='' text_size=0
    while IFS= read -r text_line; do
        [ ${#text_line} -le $longest_setting ] || { echo '# ha-report: a long line is left out'; continue; }
        cut_comments
        case $text_line in *[![:space:]]*) ;; *) text_line='' ;; esac
        if [ $((text_size += ${#text_line} + 1)) -gt $largest_configuration ]; then
            echo '# ha-report: the rest is left out'
            break
        fi
        printf '%s\n' "$text_line"
        case $text_line in *[Ii]nclude* | *conf-* | *_file*) note_include ;; esac
        case $text_line in */etc/*) note_named_file ;; esac
    done
}

# Removes the comments from text_line; comment_end is what ends a comment that continues from the line before.
# Sets text_line and comment_end.
cut_comments() {
    local cut_kept
    cut_kept=''
    while :; do
        case $comment_end:$text_line in
        :*'<!--'*) cut_kept=$cut_kept${text_line%%'<!--'*} text_line=${text_line#*'<!--'} comment_end='-->' ;;
        :*[\;{}]\ /\**) cut_kept=$cut_kept${text_line%% /\**} text_line=${text_line#* /\*} comment_end='*/' ;;
        :*)
            case ${text_line#"${text_line%%[![:space:]]*}"} in
            '/*'*) text_line=${text_line#*/\*} comment_end='*/' ;;
            '#'* | ';'* | '//'*) text_line=''; break ;;
            *) break ;;
            esac ;;
        *)
            case $text_line in *"$comment_end"*) ;; *) text_line=''; break ;; esac
            text_line=${text_line#*"$comment_end"} comment_end='' ;;
        esac
    done
    text_line=$cut_kept$text_line
    case $text_line in *[[:blank:]\;]'#'* | *[\;{}]*[[:blank:]]//*) cut_last_comment ;; esac
}

# Removes a trailing comment from text_line, ignoring quoted text.  Sets text_line.
cut_last_comment() {
    local last_rest last_word
    last_rest=$text_line text_line=''
    while :; do
        last_word=${last_rest%%[\"\'#/]*}
        text_line=$text_line$last_word last_rest=${last_rest#"$last_word"}
        case $last_rest in
        '') return ;;
        \"*\"*) last_word=${last_rest#?} last_word=\"${last_word%%\"*}\" ;;
        \'*\'*) last_word=${last_rest#?} last_word=\'${last_word%%\'*}\' ;;
        '#'* | //*) case $text_line in *[[:blank:]\;]) text_line=${text_line%"${text_line##*[![:blank:]]}"}; return ;; esac
            last_word=${last_rest%"${last_rest#?}"} ;;
        *) last_word=${last_rest%"${last_rest#?}"} ;;
        esac
        text_line=$text_line$last_word last_rest=${last_rest#"$last_word"}
    done
}

# Prints what text_line includes, in the words of nginx, httpd, PostgreSQL, MySQL, BIND, Samba, dnsmasq and their like.
note_include() {
    local include_rest
    include_rest=${text_line#"${text_line%%[![:space:]]*}"}
    case ${include_rest%%[[:space:]=:]*} in
    [Ii]nclude | [.@!]include | '!includedir' | includedir | [Ii]nclude[Oo]ptional | include_dir | include_if_exists) ;;
    conf-file | conf-dir | hba_file | ident_file) ;;
    *) return ;;
    esac
    include_rest=${include_rest#*[[:space:]=:]} include_rest=${include_rest#"${include_rest%%[![:space:]=]*}"}
    case $include_rest in
    [\"\']*) include_rest=${include_rest#?} include_rest=${include_rest%%[\"\']*} ;;
    *) include_rest=${include_rest%%[[:space:];,]*} ;;
    esac
    # A pattern with many stars could make the shell walk the whole disk.
    case $include_rest in '' | *[*?[]*/*[*?[]*/*) ;; *) printf '%s\n' "${include_rest%/}" >&4 ;; esac
}

# Prints the file in /etc that text_line names, such as rules or a zone, unless the line suggests secrets or accounts.
note_named_file() {
    local file_prefix file_name
    case $text_line in
    *[Pp][Aa][Ss][Ss]* | *[Pp][Ww]* | *[Ss][Ee][Cc][Rr][Ee][Tt]* | *[Tt][Oo][Kk][Ee][Nn]* | *[Kk][Ee][Yy]* | *[Aa][Uu][Tt][Hh]*) return ;;
    *[Cc][Rr][Ee][Dd]* | *[Cc][Ee][Rr][Tt]* | *[Uu][Ss][Ee][Rr]* | *[Pp][Ss][Kk]* | *[Ll][Oo][Gg][Ii][Nn]*) return ;;
    esac
    file_prefix=${text_line%%/etc/*} file_name=${text_line#*/etc/}
    file_prefix=${file_prefix##*[!A-Za-z0-9._@+~/-]} file_name=/etc/${file_name%%[!A-Za-z0-9._@+~/-]*}
    case $file_prefix$file_name in /*) ;; *) return ;; esac
    is_local_file "$file_prefix$file_name" || return
    [ -z "$(echo "$file_name" | without_system_settings)" ] || printf '%s\n' "$file_prefix$file_name" >&4
}

# Prints the names of the configuration files, as guesses for `statuses`.
collected_configurations() {
    local collected_mark collected_path
    service_configurations | matching '^==> /' | while read -r collected_mark collected_path; do
        [ "$collected_mark" != '==>' ] || printf '?%s\n' "${collected_path% (not gathered: *}"
    done
}

# Prints the paths that the configurations of the resources that failed name.
configured_paths() { remembered find_configured_paths; }

find_configured_paths() {
    local configured_line
    note_failed_services
    [ -z "$services" ] || service_configurations | while IFS= read -r configured_line; do
        case $configured_line in
        '==> '*) ;;
        *[Ff]ile*/* | *[Pp]ath*/* | *[Dd]ir*/*) printf '%s\n' "$configured_line" ;;
        *[Pp][Aa][Ss][Ss]* | *[Ss][Ee][Cc][Rr][Ee][Tt]* | *[Tt][Oo][Kk][Ee][Nn]*) ;;  # a secret can begin with a slash, too
        */*) printf '%s\n' "$configured_line" ;;
        esac
    done | latest_paths
} 2>/dev/null

# Several items need the text, so it is read once.
# shellcheck disable=SC2031  # see read_configuration
service_configurations() {
    if [ -e "$work/configurations" ]; then cat "$work/configurations"; return; fi
    all_configurations | tee "$work/configurations.${lane-}" && mv "$work/configurations.${lane-}" "$work/configurations"
}

# Sets services and max_configurations.
all_configurations() {
    local no_text config_seen config_count config_path config_top
    case $service_config in none) return 0 ;; failed) note_examined_services ;; *) services=$(services_named '*' | with_defaults) ;; esac
    [ -n "$services" ] || return 0
    no_text=$(printf '\001\002\003\004\005\006\007\010\016\017\020\021\022\023\024\025\026\027\030\031\032') config_seen='' config_count=0
    note_mounts
    note_scale
    max_configurations=$((max_configurations * scale))
    { printf '%s\n' "$services" | configuration_candidates; packaged_configurations; } | local_first | while IFS= read -r config_path; do
        config_top=${config_path%/*}
        if [ -d "$config_path" ]; then configurations_in "${config_path%/}" 0 "$config_path" 0
        else configuration_file "$config_path" 0 "$config_path" 0
        fi
    done
}
