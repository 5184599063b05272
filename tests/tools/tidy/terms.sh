#!/usr/bin/env bash
# terms.sh [ROOT]: texts for users use the field's terms. Prints each coined phrase with its place and its replacement.
# It reads the pages, the scenarios, the playground and the string literals of C, but no code font and no comment in C.
# shellcheck disable=SC2016 # the backticks are those of Markdown
set -euo pipefail
export LC_ALL=C.UTF-8
cd "${1:-$(dirname "$0")/../../..}"

# PATTERN=REPLACEMENT. A pattern is PCRE, and ignores case. A blank in it also matches a line break.
rules=(
    'hits? nobody=had no target'
    "makers=the system's documentation"
    '(breaks?|broke|broken) (a |no |the |its )?promises?=violation of an invariant'
    '99 of 100=p99'
    'changes? of (leader|master|primary)=leader change'
    '(rides?|rode|ridden) out=keeps its leader through, or tolerates'
    '(a|no|the|this) cure=fix'
    'two writers=split brain'
    'comes? to rest=stabilises'
    'to soften=to mitigate'
    'longer than is sensible=too long'
    'lost its majority=lost quorum'
    '(is|are) no majority=quorum lost'
    'lost contact with the majority=lost quorum'
    'experiment confirms=counterfactual run confirms'
    '(may be|are) chance=not statistically significant'
    '(lost|off) for good=permanently lost'
    'go on only if=continue only if'
    'calls (all|it) healthy=reports all members as healthy'
    'met a certificate=reported a certificate'
    '(link|one-way) cut=partition'
    'spurious (elections?|failovers?|timeouts?)=false failover'
    '(is|are|was|were|them) spurious=false failover'
    'avoidable=false failover'
    'hiccup elections?=false failover'
    'elections? without a crash=false failover'
)

# The list of changes quotes earlier versions. The titles of scenarios are released.
mapfile -t pages < <(find README.md CONTRIBUTING.md sim algorithms scenarios analysis cmake results tests -name node_modules -prune -o \
    -name '*.md' ! -path analysis/manual/changes.md -print)
mapfile -t sources < <(find sim algorithms scenarios analysis -name '*.[ch]')
mapfile -t others < <(find scenarios analysis/playground/page -name '*.yaml' -o -name '*.ts' -o -name '*.html')
in_page='```.*?```|`[^`]*`'
in_source='/\*.*?\*/|`[^`\n]*`'
in_other='(?m:^scenario:[^\n]*)|// [^\n]*'
failed=0

# search SKIPPED FILE…: looks for the phrases outside of the text that SKIPPED matches.
search() {
    local skipped=$1 rule file offset text
    for rule in "${rules[@]}"; do
        local pattern=${rule%%=*}
        while IFS=: read -r -d '' file offset text; do
            echo "$file:$(($(head -c "$offset" "$file" | wc -l) + 1)): \"${text//$'\n'/ }\": write: ${rule#*=}"
            failed=1
        done < <(grep -HzobiP "(?s)(?:$skipped)(*SKIP)(*FAIL)|\\b${pattern// /(?:[\\s\"\\\\]|\\\\n)+}\\b" "${@:2}" \
            || [ $? = 1 ] || printf 'tests/tools/tidy/terms.sh:0:grep failed\0')
    done
}

search "$in_page" "${pages[@]}"
search "$in_source" "${sources[@]}"
search "$in_other" "${others[@]}"
exit $failed
