#!/bin/sh
# Prints what each service uses on this node, for `audit` to compare the nodes; never the content of a file.  A part of the
# program that runs on a cluster node; see node.sh.  It uses resources.sh, paths.sh, service_files.sh and service_config.sh.
#
# A line is "KIND<tab>RESOURCE<tab>THING"; `Need` in ha_report/incident/system_facts.py lists the kinds.  A word of a file is
# printed as a path only if that path exists.
#
# Sources: systemd.exec(5), systemd.unit(5), execve(2) on scripts, ldd(1), openssl-x509(1), openssl-pkey(1), proc(5).

# shellcheck disable=SC2030,SC2031,SC2020  # the callees of a loop run in its subshell; tr maps several characters to one

: "${work=}" "${value=}" "${agent_file=}" "${remote_folders=}" "${automatic_folders=}"

# shellcheck disable=SC2034  # for paths.sh
most_paths=1200
most_services=60
most_read=120  # files of a service, at each level

needs() {
    note_mounts
    the_cib | matching '<primitive ' | while IFS= read -r need_line; do
        attribute type "$need_line"
        case $value in IPaddr* | IPv6addr | Filesystem | Dummy | Stateful | fence_* | external/*) continue ;; esac
        attribute id "$need_line"
        printf '%s\n' "$value"
    done | head -n $most_services | while IFS= read -r need_id; do
        needs_of_service </dev/null | sort -u | while read -r need_kind need_thing; do
            printf '%s\t%s\t%s\n' "$need_kind" "$need_id" "$need_thing"
        done
    done
} 2>/dev/null

# Prints "KIND THING" for the resource $need_id: what its settings name, what those files name, and what these name in turn.
needs_of_service() {
    need_settings=$(services_named "$need_id" | with_defaults)
    need_first=$(
        printf '%s\n' "$need_settings" | needs_of_settings
        printf '%s\n' "$need_settings" | configuration_candidates | existing_files
    )
    need_second=$(printf '%s\n' "$need_first" | needs_of_files)
    need_all=$(
        printf '%s\n' "$need_first" "$need_second"
        printf '%s\n' "$need_second" | grep -v -x -F -e "$need_first" | needs_of_files
    )
    printf '%s\n' "$need_all"
    printf '%s\n' "$need_all" | sort -u | certificates_and_processes
    printf '%s\n' "$need_all" | sed -n 's/^[a-z]* \(\/\(etc\|opt\|srv\|var\)\/[A-Za-z0-9._/-]*\)$/\1/p' | sort -u | head -n $most_read |
        xargs -r ls -ld | sed -n 's/^[-d][^ ]*+ .* \(\/[^ ]*\)$/acl \1/p'
}

needs_of_settings() {
    while read -r set_kind set_key set_value; do
        case $set_kind:$set_key:$set_value in
        agent:*)
            find_agent "$set_key" "${set_value% *}" "${set_value#* }"
            case $set_key:$set_value:$agent_file in
            systemd:* | service:*:) needs_of_unit "${set_value#* }" ;;
            ocf:heartbeat\ * | ocf:pacemaker\ * | *:) ;;
            *) [ ! -f "$agent_file" ] || echo "program $agent_file" ;;
            esac
            case $set_key in ocf | lsb) printf '%s\n' /etc/security/limits.conf /etc/security/limits.d | existing_files ;; esac
            grep -l -z -x -F "OCF_RESOURCE_INSTANCE=$need_id" /proc/[0-9]*/environ | processes_in ;;
        parameter:*bin:/* | parameter:*binary:/* | parameter:binfile:/* | parameter:httpd:/* | parameter:pgctl:/*)
            [ ! -f "$set_value" ] || printf 'program %s\n' "$set_value" ;;
        parameter:*:*/*) printf '%s\n' "$set_value" | paths_among '' | existing_files ;;
        esac
    done
}

# Prints what the unit $1 needs; without $2, also what the units that it requires need.
needs_of_unit() {
    unit_properties "$1" Id LoadState ActiveState FragmentPath DropInPaths ExecStartPre ExecStart EnvironmentFiles User Group \
        WorkingDirectory RuntimeDirectory StateDirectory LogsDirectory CacheDirectory Requires Requisite BindsTo |
        while IFS='=' read -r unit_key unit_value; do
            set -f
            # shellcheck disable=SC2046  # the files of /proc have no blanks in their names
            case $unit_key:$unit_value in
            *:) ;;
            Id:*) [ -n "${2-}" ] || grep -l -F "/$unit_value" $(set +f; echo /proc/[0-9]*/cgroup) | processes_in ;;
            LoadState:loaded) ;;
            LoadState:* | ActiveState:failed) [ -z "${2-}" ] || echo "dependency $1 $unit_value" ;;
            ActiveState:inactive) [ "${2-}" != Requisite ] || echo "dependency $1 $unit_value" ;;
            User:*) echo "user $unit_value" ;;
            Group:*[!0-9]*) getent group "$unit_value" >/dev/null || [ $? != 2 ] || echo "no-group $unit_value" ;;
            RuntimeDirectory:* | StateDirectory:* | LogsDirectory:* | CacheDirectory:*)
                case $unit_key in R*) unit_top=/run ;; S*) unit_top=/var/lib ;; L*) unit_top=/var/log ;; *) unit_top=/var/cache ;; esac
                for unit_word in $unit_value; do echo "made $unit_top/${unit_word%%:*}"; done ;;
            EnvironmentFiles:/*'(ignore_errors=no)' | WorkingDirectory:/*)
                case $unit_value in *[*?[]*) ;; *) printf 'required %s\n' "${unit_value% (*}" ;; esac ;;
            Exec*:*/mkdir\ * | Exec*:*/install\ *)
                for unit_word in $unit_value; do case $unit_word in /*) echo "made $unit_word" ;; esac; done ;;
            Exec*:*'path=/'*'ignore_errors=no'*) unit_value=${unit_value#*path=}; printf 'program %s\n' "${unit_value%% ;*}" ;;
            FragmentPath:* | DropInPaths:*)  # Pacemaker adds one of its own while the unit runs
                for unit_word in $unit_value; do
                    case $unit_word in */50-pacemaker.conf) ;; *) [ ! -f "$unit_word" ] || echo "file $unit_word" ;; esac
                done ;;
            Requires:* | Requisite:* | BindsTo:*)
                for unit_word in $unit_value; do
                    case ${2-}:$unit_word in :*.service | :[!-]*.mount | :*.socket) (set +f; needs_of_unit "$unit_word" "$unit_key" </dev/null) ;; esac
                done ;;
            esac
        done
}

# Prints the processes to which the files of /proc on standard input belong, and the plugins that they have loaded.
processes_in() {
    head -n 20 | while IFS=/ read -r _ _ process_id _; do
        read -r process_name <"/proc/$process_id/comm" || continue
        echo "process $process_id $process_name"
        grep -o ' /[^ ]*\.so$' "/proc/$process_id/maps" | sort -u | grep -v '[0-9]\.so$' | head -n 40 | sed 's/^/file/'
    done
}

# Prints those of the paths on standard input that exist; of a folder of settings, programs or pages, also what is in it.
existing_files() {
    sort -u | while IFS= read -r existing; do
        existing=${existing#\?} existing=${existing%/}
        case $existing in
        [!/]* | /proc/* | /sys/* | /dev/* | */../* | /etc/passwd | /etc/group | /etc/shadow | /etc/hosts | /etc/hostname) continue ;;
        /etc/machine-id | /etc/fstab | /etc/mtab | /etc/resolv.conf) continue ;;
        /*/*) ;;
        *) continue ;;
        esac
        ! is_remote "$existing" || continue
        # The folder of a log or a pid file must exist before the file does.
        case $existing in /var/log/*/* | /run/*/* | /var/run/*/*) [ -e "$existing" ] || existing=${existing%/*} ;; esac
        [ -e "$existing" ] || continue
        printf 'file %s\n' "$existing"
        case $existing in /opt/* | /usr/local/*) for existing_too in "$existing".*; do [ ! -f "$existing_too" ] || echo "file $existing_too"; done ;; esac
        case $existing in
        /etc/ssl* | /etc/pki* | /etc/default | /etc/sysconfig | /etc/init.d | /etc/rc* | /etc/systemd* | */bin | */sbin) ;;
        /etc/*) files_in "$existing" '*' 'deeper deeper' | sed 's/^/file /' ;;
        /var/log/*) files_in "$existing" '*log *logfile' '' | head -n 10 | sed 's/^/file /' ;;
        /opt/* | /srv/www/* | /var/www/* | /usr/local/*/*) files_in "$existing" '*' deeper | head -n 30 | sed 's/^/file /' ;;
        esac
    done
}

# Prints what the programs and files of the lines "KIND PATH" on standard input need.
needs_of_files() {
    sort -u | while read -r file_kind file_path; do
        case $file_kind:$file_path in
        *.key | *.pem | *.crt | *.so | *.log | *.html | *mime.types | */magic | *:/var/log/* | *:/run/*) continue ;;
        program:* | required:* | file:/etc/* | file:/opt/* | file:/usr/local/* | file:*/systemd/* | file:*.c*f | file:*.py | file:*.sh) ;;
        *) continue ;;
        esac
        [ ! -f "$file_path" ] || is_remote "$file_path" || printf '%s %s\n' "$file_kind" "$file_path"
    done | head -n $most_read | while read -r file_kind file_path; do
        if [ -x "$file_path" ] || [ "$file_kind" = program ]; then needs_of_program "$file_path" </dev/null >&6; fi
        read_file "$file_path" head -c 65536 </dev/null | grep -I -v '^[[:space:]]*[#;]'
    done 6>"$work/of-programs.$need_id" | needs_of_text
    cat "$work/of-programs.$need_id"
}

# Prints the interpreter of the script $1 with the commands or modules that it uses, or the libraries that the program lacks.
needs_of_program() {
    program_head=$(read_file "$1" head -c 200 | tr -d '\000' | head -n 1)
    case $program_head in
    '#!'*) ;;
    ?ELF*)  # ldd may run the program's own loader
        # shellcheck disable=SC2034  # for as_account
        (account=''; [ "$(id -u)" != 0 ] || account=65534 account_groups=65534; as_account ldd "$1") |
            sed -n 's/^[[:space:]]*\([^ ]*\) => not found.*/no-library \1/p'
        return ;;
    *) return ;;
    esac
    program_head=$(printf '%s\n' "${program_head#??}" | sed 's/^ *//; s/^[^ ]*\/env  *\(-[^ ]*  *\)*//; s/[ 	].*//')
    case $program_head in /*) printf 'program %s\n' "$program_head" ;; *) command -v "$program_head" | existing_files ;; esac
    case $program_head:$1 in
    *python*:*)
        lines_with '^ *\(import\|from\) ' "$1" | sed 's/ import .*//; s/^ *[a-z]* //' | tr -cs 'A-Za-z0-9_' '\n' | sort -u |
            while read -r program_word; do
                [ -z "$program_word" ] || for program_folder in "${1%/*}" "${program_head%/bin/*}"/lib*/python3*/*-packages \
                    /usr/local/lib*/python3*/*-packages; do
                    [ -h "${program_folder%/python3*}" ] || printf '%s\n' "$program_folder/$program_word/__init__.py" "$program_folder/$program_word.py"
                done
            done ;;
    *sh:*)
        lines_with '^[^#]' "$1" | head -n 1000 | tr ';|&(`' '\n\n\n\n\n' |
            sed -n 's/^[[:space:]]*\(\(exec\|if\|then\|do\|else\|while\|nohup\|!\)  *\)*\([a-z][a-z0-9._-]*\)\( .*\)*$/\3/p' | sort -u |
            while read -r program_word; do command -v "$program_word"; done ;;
    esac | existing_files
}

# Prints the paths, accounts, addresses and names of /etc/hosts in the text on standard input.
needs_of_text() {
    text=$(cat)
    [ -n "$text" ] || return 0
    printf '%s\n' "$text" | sed 's,[=:][-!|]*/, /,g' | paths_among '' | existing_files
    printf '%s\n' "$text" | sed -n 's/^[[:space:]]*\([Uu]ser\|export APACHE_RUN_USER\)[[:space:]=]\{1,\}\([a-z_][a-z0-9_-]*\)\([ ;].*\)*$/account \2/p'
    text_words=$(printf '%s\n' "$text" | tr -cs 'A-Za-z0-9._:-' '\n' | sort -u)
    printf '%s\n' "$text_words" | grep -E -x '([0-9]{1,3}(\.[0-9]{1,3}){3}|localhost)(:[0-9]{1,5})?' | head -n 50 | sed 's/^/host /'
    text_names=$(lines_with '^[0-9a-f]' /etc/hosts | head -n 2000 | sed 's/#.*//; s/^[^ 	]*//' | tr -s ' \t' '\n\n' | grep '^[A-Za-z0-9]')
    [ -z "$text_names" ] || printf '%s\n' "$text_words" | grep -w -F -e "$text_names" | while IFS=: read -r text_name text_port; do
        case $text_port in *[!0-9]*) text_port='' ;; esac
        ! printf '%s\n' "$text_names" | grep -q -x -F -e "$text_name" || echo "host $text_name${text_port:+:$text_port}"
    done
}

# Prints "$1 CHECKSUM PATH" for the public key that openssl, with the arguments $2..., finds in $last_path.
public_key() {
    public_kind=$1
    shift
    public_text=$(work='' read_file "$last_path" openssl "$@" </dev/null) || return 0
    echo "$public_kind $(printf %s "$public_text" | cksum | cut -d ' ' -f 1) $last_path"
}

# Prints when the certificates among the lines on standard input end, and the processes of the pid files.
certificates_and_processes() {
    while read -r _ last_path; do
        case $last_path in
        [!/]* | */ca-certificates.crt | */ca-bundle*) ;;
        *.key | *key.pem) public_key key pkey -pubout -passin pass: ;;
        *.pem | *.crt | *.cer | *.cert)
            last_value=$(read_file "$last_path" openssl x509 -noout -enddate </dev/null) &&
                echo "certificate $(date -d "${last_value#*=}" +%s) $last_path" && public_key certified x509 -noout -pubkey ;;
        *.pid | */pid)
            last_value=$(work='' read_file "$last_path" head -n 1 </dev/null | tr -cd 0-9)
            [ -z "$last_value" ] || echo "/proc/$last_value/comm" | processes_in ;;
        esac
    done
}
