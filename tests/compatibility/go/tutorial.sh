#!/usr/bin/env bash
# tutorial.sh CONCLAVE PAGE SECTION TEXT…: follows a section of the manual in an empty folder, and looks for the texts in the output.
# SECTION is the title of a `##` heading. A block ```yaml NAME or ```go NAME is a file, and the lines of a block ```sh tutorial are commands.
page=$(realpath "$2") section=$3 texts=("${@:4}")
source "$(dirname "$0")/../../cli/program/library"
mkdir empty
awk -v heading="## $section" '
    /^## / && file == "" { is_inside = $0 == heading }
    !is_inside { next }
    /^```/ { file = $2 == "tutorial" ? "commands" : $2 == "" ? "" : "empty/" $2; next }
    file != "" { print >file }' "$page"
[ -s commands ] || fail "$page has no commands under the heading $section"
while IFS= read -r command; do
    begun=$SECONDS status=0
    (cd empty && bash -c "$command") </dev/null >>out 2>err || status=$?
    [ $status = 0 ] || [[ $status = 1 && $command = 'conclave sweep'* ]] || fail "the status of this is $status: $command"
    printf '%5d s  %s\n' $((SECONDS - begun)) "$command"
done <commands
says "${texts[@]}"
