#!/bin/sh
# Finds paths, hosts, ports, modules and commands in configurations and scripts of any syntax.  Part of the node
# program; see needs_in_files.sh.
#
# The program reads the rows so far, and then lines "PATH:TEXT".  Of a setting that may hold a secret, it passes on only a
# path that exists.  For the checksums it writes each text in three forms: plain (without comments, blanks and secrets),
# neutral (also without the node's own name, addresses and ID), and private (the lines with secrets).  Neutral settings
# are also split into their names and their values.

# shellcheck disable=SC2016,SC2034  # a program for awk
needs_in_text='
function emit(row) { if (!emitted[row]++) print row }

function is_address(word) { return word ~ /^[0-9]+\.[0-9]+\.[0-9]+\.[0-9]+$/ }

function scan_path(word, kind) {
    sub(/^\/var\/run\//, "/run/", word)
    if (word ~ /[$%]/) { sub(/\/[^\/]*[$%].*/, "", word); if (kind == "names") kind = "mentions" }
    if (word !~ /^\/[A-Za-z0-9._@+~\/*-]+$/ || word ~ /\/\// || length(word) > 300) return
    if (kind == "made") emit("made " id " " word)
    else emit("PATH " id " " kind " " word " " origin)
}

function scan_host(word, use, is_expected,  host, port) {
    host = word; sub(/:[0-9]+$/, "", host); port = substr(word, length(host) + 2)
    if (length(port) > 5 || host ~ /:$/) return
    if (use == "binds" && port != "") emit("port " id " " port " " origin)
    if (is_address(host) ? is_expected || port != "" : host in in_hosts && (is_expected || port != "" || host ~ /[.-]/))
        emit(use " " id " " word " " origin)
    else if (host ~ /^[A-Za-z][A-Za-z0-9.-]+$/ && (is_expected > 1 || is_expected && (port != "" || host ~ /\.[a-z]+$/)))
        emit("NAME " id " " use " " word " " origin)
}

function scan_word(word, before, first, kind,  use) {
    use = (first " " before) ~ /listen|bind/ || before == "-b" || before == "-l" ? "binds" : "host"
    if (word ~ /^[a-z0-9+:]+:\/\/[^\/]/) {
        sub(/^[^\/]*\/\//, "", word); sub(/[\/?].*/, "", word)
        if (kind == "names") scan_host(word, use, 2)
    } else if (word ~ /^([a-z]+:|-)?\//) {
        sub(/^[^\/]*\/+/, "/", word); sub(/:.*/, "", word); scan_path(word, kind)
    } else if (kind != "names") return
    else if (before ~ /^[!@.]?include/) scan_path(beside "/" word, "existing")
    else if (word ~ /^[0-9]+$/) {
        if (before ~ /(^|[^a-z])(ports?|listen|listener)$/ && length(word) <= 5) emit("port " id " " word " " origin)
        if (before ~ /open.?files|nofile|^maxconn$/ && length(word) <= 8) emit("files " id " " word " " origin)
    } else if (first !~ /^(server_?(name|alias|admin)|allow|deny)/)
        scan_host(word, use, before ~ /host$/ ? 2 : use == "binds" || (first " " before) ~ /host|server|addr|peer|upstream|backend|broker|endpoint|remote|relay|connect/)
}

function scan_words(text, kind,  words, n, i, before, first, is_secret) {
    sub(/:\/\/.*@/, "://", text)
    n = split(text, words, /[][ \t"\047=,;(){}<>|&`]+/)
    is_secret = origin ~ secret_file
    for (i = 1; i <= n; i++) {
        if (words[i] == "") continue
        if (!is_secret) scan_word(words[i], before, first, kind)
        else if (words[i] ~ /^\//) scan_path(words[i], kind == "names" ? "existing" : "config")
        before = tolower(words[i]); sub(/:$/, "", before)
        if (first == "") first = before
        if (before !~ /\// && before !~ no_secret && (before ~ secret || before ~ /key|auth/)) is_secret = 1
    }
}

function scan_imports(text,  names, n, i) {
    if (text ~ /^use [A-Z]/) { split(text, names, /[ ;(]+/); gsub(/::/, "/", names[2]); emit("IMPORT " id " perl " names[2] " " origin); return }
    sub(/ import .*|;.*/, "", text); sub(/^[a-z]+ /, "", text)
    n = split(text, names, / *, */)
    for (i = 1; i <= n; i++) {
        sub(/ .*/, "", names[i]); sub(/^\./, "", names[i]); gsub(/\./, "/", names[i])
        if (names[i] ~ /^[A-Za-z_][A-Za-z0-9_\/]*$/) emit("IMPORT " id " python " names[i] " " origin)
    }
}

function scan_commands(text,  commands, n, i) {
    n = split(text, commands, /[;|&(`]/)
    for (i = 1; i <= n; i++) {
        sub(/^ *((exec|if|then|do|else|while|nohup|setsid|check_binary|!) +)*/, "", commands[i]); sub(/ .*/, "", commands[i])
        if (commands[i] ~ /^[a-z][a-z0-9._-]+$/) emit("RUNS " id " sh " commands[i] " " origin)
    }
}

function scan_interpreter(text,  words) {
    sub(/^#! */, "", text); split(text, words, " ")
    if (has_return && words[2] == "") emit("crlf " id " " origin)
    if (words[1] ~ /\/env$/) scan_commands(words[2]); else scan_path(words[1], "program")
    if (text ~ /sh( |$)/) is_shell[origin]
}

function makes_paths(text) {
    if (text !~ /mkdir|makedirs|mkstatedir|install .*-d|(^|[ \/])touch / || tolower(text) ~ secret) return 0
    if (text ~ /[$(]/) emit("makes " id " " origin)
    sub(/^\/[^ ]*/, "", text); scan_words(text, "made")
    return 1
}

function scan_lookups(text,  name) {
    while (match(text, /[a-z\]]\[["\047][A-Za-z_][A-Za-z0-9_]*["\047]\]|\$[{][A-Za-z_][A-Za-z0-9_]*:?\?/)) {
        name = substr(text, RSTART + 1, RLENGTH - 1); text = substr(text, RSTART + RLENGTH - 1)
        gsub(/[^A-Za-z0-9_]/, "", name); emit("LOOKS-UP " id " " name)
    }
}

function note_setting(text) {
    sub(/^(export )?"?/, "", text)
    if (sub(/"? ?[=:].*/, "", text) && text ~ /^[A-Za-z0-9_]+$/ && ++settings[id] <= 300) emit("SETS " id " " text " " origin)
}

function scan_script(text) {
    if (text ~ /^#!/) { if (line_number == 1) scan_interpreter(text); return }
    if (!is_indented && text ~ /^(import|from|use) /) scan_imports(text)
    if (origin ~ /-packages\// || makes_paths(text) || origin ~ /^(\/usr)?\/(s?bin|share)\//) return
    scan_lookups(text)
    if (origin in is_shell) scan_commands(text)
    gsub(/:[-=]\//, " /", text)
    scan_words(text, is_indented || origin ~ /init\.d|resource\.d/ || text ~ /^(if|test|\[) |exists/ ? "mentions" : "names")
}

function scan_command_line(text,  words, n, i) {
    if (makes_paths(text)) return
    scan_words(text, text ~ /^[^ ]*\/(rm|(ba)?sh -c) / ? "mentions" : "names")
    n = text ~ /python|corn/ ? split(text, words, " ") : 0
    for (i = 2; i <= n; i++) if (words[i - 1] == "-m" || sub(/(:[a-z_]+|\.py)$/, "", words[i])) scan_imports("import " words[i])
}

function neutral(text,  done, word, i, at) {
    if (tolower(text) ~ /^[^ =:]*(server|node|broker|router|member|instance|my)[._-]?id[ =:]/) return "ID"
    for (i = 1; i in node_names; i++)
        while ((at = index(text, node_names[i])) > 0)
            text = substr(text, 1, at - 1) "\001" substr(text, at + length(node_names[i]))
    while (match(text, /[0-9]+\.[0-9]+\.[0-9]+\.[0-9]+/)) {
        word = substr(text, RSTART, RLENGTH)
        done = done substr(text, 1, RSTART - 1) (word in own_address && !(word in moving) ? "\001" : word)
        text = substr(text, RSTART + RLENGTH)
    }
    return done text
}

function write(form, text,  file) {
    file = folder "/" stem "." form
    if (!begun[file]++) print key, origin > file
    print text > file
}

# A value keeps two letters of its name, so that an unrelated setting does not pass for a misspelt one.
function split_setting(text,  name) {
    if (match(text, /^[A-Za-z][A-Za-z_.-]+[ =:]/)) {
        name = tolower(substr(text, 1, RLENGTH - 1)); text = substr(name, 1, 2) substr(text, RLENGTH)
        gsub(/-/, "_", name); write("names", name)
    }
    write("values", text)
}

function normalise(text,  name) {
    gsub(/ ?= ?/, "=", text); gsub(/["\047]/, "", text)
    name = tolower(text); sub(/^(environment=|export )/, "", name); sub(/[ =:].*/, "", name)
    if (match(text, /:\/\/[^\/]*:.*@/)) { write("private", substr(text, RSTART, RLENGTH)); sub(/:\/\/.*@/, "://", text) }
    if (origin ~ secret_file || name ~ secret && name !~ no_secret && text !~ /[ =](yes|no|on|off|true|false);?$/) write("private", text)
    else {
        write("plain", text); text = neutral(text); write("neutral", text)
        if (syntax[origin] == "settings") split_setting(text)
    }
}

# Notes which common syntax rules a line breaks.  They count only if the same file obeys them on another node.
function note_syntax(text) {
    if (text !~ /[;{}]$/) broken["terminator"]
    if (text !~ /[=:]|^\[.*\]$|^[-!@.]|^[a-z_-]+$|^include/) broken["assignment"]
    if (origin ~ secret_file || tolower(text) ~ secret) return
    if (gsub(/"/, "", text) % 2) broken["quote"]
    depth += gsub(/[[{]/, "", text) - gsub(/[]}]/, "", text)
}

function end_file(  rule, rules, i) {
    if (depth) broken["bracket"]
    for (rule in broken) rules = rules " " rule
    if (syntax[origin] == "settings" && origin !~ secret_file) for (i = 1; i <= reader_count; i++) print "syntax", reader[i], origin rules
    split("", broken); depth = 0
}

function begin_file(path,  i) {
    end_file()
    close(folder "/" stem ".plain"); close(folder "/" stem ".neutral"); close(folder "/" stem ".private")
    close(folder "/" stem ".names"); close(folder "/" stem ".values")
    origin = beside = path; sub(/\/[^\/]*$/, "", beside)
    stem = "text." NR "." round; line_number = in_comment = 0
    reader_count = split(readers[path], reader, " ")
    if (path !~ /-packages\/|^(\/usr)?\/(s?bin|share)\/|\/debian.cnf$/) for (i = 1; i <= reader_count; i++) print "SUM", reader[i], path, stem
}

function without_comment(text) {
    if (in_comment && !sub(/.*-->/, "", text)) return ""
    gsub(/<!--.*-->/, "", text); in_comment = sub(/<!--.*/, "", text)
    gsub(/[ \t]+/, " ", text); sub(/ #.*|^ ?\/\/.*/, "", text); gsub(/^ | $/, "", text)
    return text
}

BEGIN {
    secret = "pass|pwd|rootpw|bindpw|secret|token|credential|psk|masterauth|(api|auth|access|shared|licen[cs]e|signing).?key|^key$"
    no_secret = "(proxy|cgi|uwsgi|grpc)_?pass|passive|(file|path|dir|tokens|timeout|encryption|length|ttl)$"
    secret_file = "(pass|secret|token|credential|cookie|psk|key|\\.pw)[a-z]*(\\.txt)?$"
    split(nodes, node_names, " "); for (i in node_names) if (!is_address(node_names[i])) sub(/\..*/, "", node_names[i])
    while ((getline < "/etc/hosts") > 0 && ++hosts <= 5000) { sub(/#.*/, ""); for (i = 2; i <= NF; i++) in_hosts[$i] }
    while ((getline < "/proc/net/fib_trie") > 0 && ++routes <= 20000) { if (/32 host LOCAL/ && last !~ /^127/) own_address[last]; last = $2 }
}
NR == FNR {
    if ($1 == "DONE") round++
    if ($1 == "MOVING") moving[$3]
    if ($1 == "READ" && !listed[$2, $3]++) { readers[$3] = readers[$3] " " $2; syntax[$3] = $4 }
    if ($1 == "TEXT" || $1 == "COMMAND") declared[++declared_count] = $0
    next
}
FNR == 1 {
    key = $2; origin = "-"
    for (i = 1; !round && i <= declared_count; i++) {
        $0 = declared[i]; id = $2; text = substr($0, length($1 $2) + 3)
        if ($1 == "TEXT") { scan_words(text, "names"); note_setting(text) } else scan_command_line(text)
    }
    next
}
{
    colon = index($0, ":")
    if (substr($0, 1, colon - 1) != origin) begin_file(substr($0, 1, colon - 1))
    text = substr($0, colon + 1, 2000); line_number++
    has_return = sub(/\r$/, "", text); is_indented = text ~ /^[ \t]/
    if ((text = without_comment(text)) == "") next
    normalise(text); note_syntax(text)
    for (r = 1; r <= reader_count; r++) {
        id = reader[r]
        if (syntax[origin] == "settings") note_setting(text)
        if (syntax[origin] == "script") scan_script(text)
        else if (syntax[origin] == "settings") scan_words(text, tolower(text) ~ /^(<directory|<location|location|include_?(optional|if)[^*]*$)/ ? "mentions" : "names")
    }
}
END { end_file() }'
