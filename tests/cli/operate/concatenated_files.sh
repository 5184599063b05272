#!/usr/bin/env bash
# concatenated_files.sh CONCLAVE: `logs` and `import` find the files in the output of `tail`, whatever an editor has done to its lines.
source "$(dirname "$0")/../../library"
cd "$work"

declare -A changes=(
    [crlf]='s/$/\r/' [crcrlf]='s/$/\r\r/' [blanks]='s/$/  /' [tab]='s/$/\t\r/'
    [indented]='s/^==>/  &/' [marks]='/^==>/{n;s/^/\xef\xbb\xbf/}'
)
# each_change_keeps FILE ARGUMENT…: the command prints the same for each change of the file.
each_change_keeps() {
    local name
    cp "$1" plain
    ends_with 0 "${@:2}" "$1"
    cp out wanted
    for name in "${!changes[@]}" cr; do
        if [ "$name" = cr ]; then tr '\n' '\r' <plain; else sed "${changes[$name]}" plain; fi >"$1"
        ends_with 0 "${@:2}" "$1"
        diff wanted out || fail "another answer for $1 with $name"
    done
}

# ---- Logs. Only the headings tell the two masters apart. ----
for member in 1 2; do
    echo "Mon Mar  2 10:0$member:00 2026: (WEB) Entering MASTER STATE" >lb$member.log
    printf 'time,message\n2026-03-02T10:0%s:00Z,"(WEB) Entering MASTER STATE"\n' $member >lb$member.csv
    printf '{\n"time": "2026-03-02T10:0%s:00Z",\n"message": "(WEB) Entering MASTER STATE"\n}\n' $member >lb$member.json
done
for form in log csv json; do
    tail -n +1 lb?.$form >all-$form.txt
    each_change_keeps all-$form.txt logs --json
    is 'leaders[0].member' lb1
    is 'leaders[1].member' lb2
done

# ---- Configurations. Each member keeps its own priority. ----
mkdir lb1 lb2
for member in 1 2; do
    printf '%s\n' 'vrrp_instance WEB {' ' virtual_router_id 51' " priority 1${member}0" '}' >lb$member/keepalived.conf
done
ends_with 0 import lb?/keepalived.conf
cp out apart
tail -n +1 lb?/keepalived.conf >all.txt
each_change_keeps all.txt import
diff apart out || fail 'a bundle gives another scenario than its files'

echo '==> a.conf <==' >empty.txt
refuses 'empty.txt: the files in it are empty' import empty.txt
printf '==> %s <==\nx\n' {1..300} >many.txt
refuses 'too many files' import many.txt
