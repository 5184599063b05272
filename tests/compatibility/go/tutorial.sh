#!/usr/bin/env bash
# tutorial.sh CONCLAVE PAGE TEXT…: follows a page of the manual in an empty folder, and looks for the texts in the output.
# A block ```yaml NAME or ```go NAME is a file, and the lines of a block ```sh tutorial are commands.
page=$(realpath "$2") texts=("${@:3}")
source "$(dirname "$0")/../../cli/program/library"
mkdir empty
awk '/^```/ { file = $2 == "tutorial" ? "commands" : $2 == "" ? "" : "empty/" $2; next } file != "" { print >file }' "$page"
[ -s commands ] || fail "$page has no commands"
while IFS= read -r command; do
    begun=$SECONDS status=0
    (cd empty && bash -c "$command") </dev/null >>out 2>err || status=$?
    [ $status = 0 ] || [[ $status = 1 && $command = 'conclave sweep'* ]] || fail "the status of this is $status: $command"
    printf '%5d s  %s\n' $((SECONDS - begun)) "$command"
done <commands
says "${texts[@]}"
