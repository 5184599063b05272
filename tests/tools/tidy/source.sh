#!/usr/bin/env bash
# source.sh [ROOT]: rules about the source text that no compiler checks. Prints every line that
# breaks a rule.
set -euo pipefail
export LC_ALL=C.UTF-8
cd "${1:-$(dirname "$0")/../../..}"

# Files that may have more than 600 lines, and the reason.
long_files=(
    "sim/base/fixed_tables.h:tables of numbers"
    "analysis/reference/json_keys.c:one table"
)
line_limit=600
function_limit=70
column_limit=100
# How many statements may have four or more of `&&`, `||` and `?:`. These limits may only fall. Each
# file counts for the first line whose path begins its own; an empty path takes all other files.
chain_limits=(
    'analysis/operate/\(advice\|review\|survive\|tune\)/:11'
    'analysis/operate/import/:11'
    'analysis/\(adviser\|explain\|settings\)/:29'
    ':194'
)
# The folders of analysis/. Each includes only itself and the folders of the lines above it.
layers=(
    'base'
    'statistics'
    'record'
    'problems'
    'store plugin'
    'runner'
    'rate'
    'settings'
    'variants'
    'checks'
    'compare'
    'adviser'
    'explain'
    'suite'
    'search'
    'plot'
    'playground'
    'report'
    'reference'
    'cli' # the core ends here
    'patterns'
    'operate program'
)
# The same for the folders of analysis/compare, analysis/explain and analysis/operate.
compare_layers=('winner' 'answer regression' 'layout')
explain_layers=(
    'history'
    'lock'
    'election'
    'blame rounds'
    'contributors safety violation'
    'outage'
    'cause_counts ranking'
    'why'
)
operate_layers=('import probe' 'advice' 'survive tune' 'review' 'logs' 'cli')

mapfile -t files < <(find sim algorithms scenarios analysis tests -name '*.[ch]' | sort)
[ ${#files[@]} -gt 0 ] || { echo "source.sh: no files in $PWD" >&2; exit 2; }
failed=0

# report RULE: prints the rule for every line of standard input. If there is a line, the script
# fails.
report() {
    local line
    while IFS= read -r line; do
        printf '%s: %s\n' "$line" "$1"
        failed=1
    done
}

# includes PATTERN FILE…: prints FILE:LINE:#include… for each included file that matches the
# pattern.
includes() {
    local pattern=$1
    shift
    grep -HnE "^[[:space:]]*#[[:space:]]*include[[:space:]]*[<\"]($pattern)[>\"]" "$@" || true
}

mapfile -t pure < <(printf '%s\n' "${files[@]}" | grep -E '^(sim|algorithms)/')
mapfile -t no_yaml < <(printf '%s\n' "${files[@]}" | grep -vE '^(scenarios/language/|analysis/operate/import/yaml\.c)')
mapfile -t no_sqlite < <(printf '%s\n' "${files[@]}" | grep -vE '^(analysis/store/|tests/unit/core/store)')
mapfile -t machines < <(printf '%s\n' "${pure[@]}" | grep -P '^algorithms/(?!textbook/)')

report "not in pure code" < <(includes '(stdio|stdlib|time|math|errno)\.h' "${pure[@]}")
report "libfyaml belongs to scenarios/language and the reader of configurations" < <(includes 'libfyaml\.h' "${no_yaml[@]}")
report "utf8proc belongs to characters.c" < <(includes 'utf8proc\.h' "${files[@]}" | grep -v '^scenarios/language/text/characters\.c:')
report "SQLite belongs to analysis/store" < <(includes 'sqlite3\.h' "${no_sqlite[@]}")
# The manual and the report quote SQL for users, so this rule also looks for the calls that run it.
report "SQL belongs to analysis/store" < <(
    grep -HnE '"(SELECT|INSERT|UPDATE|DELETE|PRAGMA) |\b(database_(each|connection|configuration)|cursor_open|selection_open)\(' \
        "${no_sqlite[@]}" | grep '^analysis/' | grep -v 'sqlite3 runs\.db' | cut -d: -f1,2 || true)
report "ask sim/observe/metric_traits.h instead of parsing a metric's name" < <(
    grep -HnE -e '\b(strstr|strr?chr|strncmp|strc?spn|strtod|[a-z]+_with)\([^,]*(metric->|metric_infos\[[^,]*\]\.)name' \
        -e '"([a-z]+_time|downtime|write_outage)\."|[({,] ?"\.(p[0-9]*|mean|total)"' "${files[@]}" \
        | grep -v '^tests/' | cut -d: -f1,2 || true)
report "an algorithm includes only the sim headers for algorithms" < <(
    includes '[^>"]*/[^>"]*' "${machines[@]}" \
        | grep -vE '"(algorithms/([a-z_]+/)*[a-z_]+|sim/(algorithm|base/apart|assert|members|guest|words))\.h"' || true)
report "a textbook version shares no code with the models" < <(
    includes '[^>"]*' -r algorithms/textbook | grep -vE '"sim/(plugin|words)\.h"' || true)

# upward_includes PARENT LAYER…: prints the includes among the folders of PARENT that break the layers.
upward_includes() {
    local parent=$1 above='' layer folder
    for layer in "${@:2}"; do
        for folder in $layer; do
            includes "$parent/[^>\"]*/[^>\"]*" -r --include='*.[ch]' "$parent/$folder" \
                | grep -vE "include[[:space:]]*[<\"]$parent/($above$folder)/" || true
        done
        above+="${layer// /|}|"
    done
}
report "includes a folder that is not above its own in the layers of analysis" < <(
    upward_includes analysis "${layers[@]}"
    upward_includes analysis/compare "${compare_layers[@]}"
    upward_includes analysis/explain "${explain_layers[@]}"
    upward_includes analysis/operate "${operate_layers[@]}")
mapfile -t core < <(printf '%s\n' "${files[@]}" | grep -vE '^(tests|analysis/(operate|patterns|program))/')
report "the core needs neither PCRE2 nor zlib" < <(includes '(pcre2|zlib)\.h' "${core[@]}")
report "base knows nothing of elections" < <(
    includes 'sim/(algorithm|members|result|scenario)\.h' -r analysis/base)
report "a step of logs includes a later step" < <(
    later='members|timeline|output'
    for step in read members timeline; do
        includes "analysis/operate/logs/($later)/[^>\"]*" -r --include='*.[ch]' "analysis/operate/logs/$step"
        later=${later#*|}
    done)
report "only the first step of logs knows observers" < <(
    grep -rni observer analysis/operate/logs/{members,timeline,output} || true)
report "the libraries include nothing of analysis" < <(
    includes 'analysis/[^>"]*' -r --include='*.[ch]' sim algorithms scenarios)
# world_state.h, and all headers that include it through any number of others.
private=sim/engine/world_state.h known=''
while [ "$private" != "$known" ]; do
    known=$private
    private=$(includes "$known" -r --include='*.h' sim | cut -d: -f1 | sort -u - <(tr '|' '\n' <<<"$known") | paste -sd '|')
done
report "only the subfolders of sim may see the inside of a world, sim/engine/world_state.h" < <(
    includes "$private" -r --include='*.[ch]' sim/*.h algorithms scenarios analysis)
report "an observer gets a const world" < <(grep -rnP '(?<!const )struct world \*' sim/observe | cut -d: -f1,2 || true)
report "the network tells observers only through sim/engine/records.c" < <(includes 'sim/observe/[^>"]*' -r sim/network)
report "an include names its path from the top folder" < <(includes '[^>"]*\.\./[^>"]*' "${files[@]}")

# Of the exceptions, two read further runs of a variant whose text counts, and one repeats its run.
report "a stored text may have another meaning today; use stored_text_rebuild()" < <(
    grep -rn --include='*.c' 'stored_scenario_rebuild(' analysis \
        | grep -vE '^analysis/(store/|runner/(stored_text|load_stored)\.c|plot/fairness\.c|checks/objective_runs\.c)' \
        | cut -d: -f1,2 || true)

# Only the kinds in sim/faults may ask for a kind of fault by its name. Other code asks for its
# effect (enum fault_effect), so that a new kind needs no change there. Some settings of the network
# have the same names as kinds.
kinds=$(grep -oP '^ *X\(\K[a-z_]+' sim/faults/registry.c | paste -sd '|')
mapfile -t not_kinds < <(printf '%s\n' "${files[@]}" | grep -vE '^(sim/faults/[^/]*$|tests/)')
report "asks for a kind of fault by name" < <(
    grep -HnE "\b[a-z_]+\(.*\"($kinds)\"" "${not_kinds[@]}" \
        | grep -vE '"network"|key, "|yaml_find|/\*.*\*/$' | cut -d: -f1,2 || true
    grep -HnE "\bkind *(=|<>|!=|IN \() *'($kinds)'" "${not_kinds[@]}" | cut -d: -f1,2 || true)

# Each algorithm declares its own advice (struct timing_advice). Messages may name one as an example, and
# `lease` is also another word for an option, `lock` a kind of workload, and `ring` a topology.
names=$(grep -oP '^ *X\(\K[a-z_]+' algorithms/registry.c | paste -sd '|')'|libraft|etcd_raft'
report "the language names no algorithm" < <(
    grep -rHnE "\"($names)\"|\b($names)_algorithm\b|#include \"algorithms/($names)[/.]" scenarios/language \
        | grep -vE 'WORD_OPTION|workload_words|make_ring|/\*.*".*\*/$' | cut -d: -f1,2 || true)

# One word for one thing.
report "say leadership, or term" < <(grep -HnwiE 'reigns?' "${files[@]}" | cut -d: -f1,2 || true)

report "longer than $column_limit columns" < <(grep -HnoP "^.{$column_limit}(?=.)" "${files[@]}" | cut -d: -f1,2)
report "tab or trailing blank" < <(grep -HnP '\t|[ \r]+$' "${files[@]}" | cut -d: -f1,2)
# XXX inside mktemp's XXXXXX is no note.
report "a note of work left" < <(grep -HnwE 'TODO|FIXME|XXX' "${files[@]}" | cut -d: -f1,2)

# The body of a function begins and ends with a brace in the first column, as clang-format writes
# it.
report "function longer than $function_limit lines" < <(awk -v limit=$function_limit '
    FNR == 1 { start = 0 }
    /^\{/ { start = FNR }
    /^\}/ { if (start && FNR - start + 1 > limit) print FILENAME ":" start; start = 0 }
    ' "${files[@]}")

report "too many statements with four or more of &&, || and ?:; name their conditions" < <(
    chains=$(awk -f tests/tools/tidy/chains.awk "${files[@]}") || echo "tests/tools/tidy/chains.awk failed"
    for entry in "${chain_limits[@]}"; do
        path=${entry%:*} limit=${entry##*:}
        count=$(grep -c "^$path." <<<"$chains" || true)
        if [ "$count" -gt "$limit" ]; then
            grep "^$path." <<<"$chains" >&2
            echo "${path:-other folders}: $count instead of at most $limit"
        fi
        chains=$(grep -v "^$path" <<<"$chains" || true)
    done)

report "longer than $line_limit lines" < <(
    awk -v limit=$line_limit 'FNR == limit + 1 { print FILENAME }' "${files[@]}" \
        | grep -vxFf <(printf '%s\n' "${long_files[@]%%:*}") || true)

report "header without a guard" < <(
    awk '
        FNR == 1 { name = "" }
        /^#ifndef / { name = $2 }
        /^#define / && $2 == name && name != "" || /^#pragma once/ { guarded[FILENAME] = 1 }
        END { for (i = 1; i < ARGC; i++) if (ARGV[i] ~ /\.h$/ && !(ARGV[i] in guarded)) print ARGV[i] }
        ' "${files[@]}")

# registered REGISTRY SUFFIX FILE…: checks that the registry has X(NAME) for every NAME_SUFFIX in
# the files.
registered() {
    local registry=$1 suffix=$2 name
    shift 2
    { grep -hoP "^(const )?struct [a-z_]+ \K[a-z_]+(?=_$suffix = \{)" "$@" || true; } | sort -u \
        | while read -r name; do
            grep -qE "X\(${name}[,)]" "$registry" || printf '%s: %s_%s\n' "$registry" "$name" "$suffix"
        done
}
report "not in its registry" < <(
    registered sim/faults/registry.c fault sim/faults/*.c
    registered analysis/cli/registry.c command analysis/cli/*.c
    registered analysis/operate/register.c command analysis/operate/cli/*.c
    registered analysis/plot/plot.c plot analysis/plot/*.c
    registered algorithms/registry.c algorithm algorithms/*.c algorithms/*/*.c)

# The layout of algorithms/: a file that belongs to no algorithm must be in algorithms/shared.
report "an algorithm of three or more files has a folder of its own" < <(
    find algorithms -maxdepth 1 -name '*.[ch]' -printf '%f\n' | sed 's/\.[ch]$//' | sort -u | while read -r name; do
        parts=$(find algorithms -maxdepth 1 -name "${name}_*.[ch]" | wc -l)
        [ "$parts" -eq 0 ] || printf 'algorithms/%s*\n' "$name"
    done)
report "its folder names it already" < <(
    find algorithms analysis sim -mindepth 2 -name '*.[ch]' | while read -r file; do
        folder=${file%/*}
        [[ ${file##*/} != "${folder##*/}_"* ]] || printf '%s\n' "$file"
    done)
report "neither registered as an algorithm nor in algorithms/shared" < <(
    for path in algorithms/*; do
        name=${path##*/} name=${name%%.*}
        case $name in README | registry | techniques | shared | textbook) continue ;; esac
        grep -qE "X\($name\)" algorithms/registry.c || printf '%s\n' "$path"
    done)
# unlisted_folders PARENT LAYER…: prints the folders of PARENT that are in no layer, and so unchecked.
unlisted_folders() {
    find "$1" -mindepth 1 -maxdepth 1 -type d -printf '%f\n' | grep -vxFf <(tr ' ' '\n' <<<"${*:2}") \
        | sed "s|^|$1/|" || true
}
report "no folder of the layout" < <(
    unlisted_folders analysis jobs manual "${layers[@]}"
    unlisted_folders analysis/adviser testbed
    unlisted_folders analysis/compare "${compare_layers[@]}"
    unlisted_folders analysis/explain "${explain_layers[@]}"
    unlisted_folders analysis/operate "${operate_layers[@]}")
# A second judge of changes would soon disagree with the first.
report "all advice comes from the search and the rule of analysis/adviser" < <(
    for folder in analysis/explain/changes analysis/operate/advice/{fix,findings}; do
        [ ! -e "$folder" ] || printf '%s\n' "$folder"
    done)

bash tests/tools/tidy/terms.sh . || failed=1

exit $failed
