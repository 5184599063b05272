#!/usr/bin/env bash
# Every command of ./bootstrap that its help, CI, the release or a page names exists.
source "$(dirname "$0")/../../library"
cd "$root"

for_users=$(./bootstrap help | awk '/^  / { print $1 }' | xargs)
[ "$for_users" = 'demo build test playground package bench' ] || fail "the short help lists: $for_users"
listed=$(./bootstrap help --all | awk '/^  / { print $1 }')
[ "$(sort <<<"$listed")" = "$(basename -s .sh cmake/commands/*.sh tests/tools/checks/*.sh | sort)" ] || fail "the whole help lists: $listed"
named=$({
    .ci/run --list && ./bootstrap release --list && cat tests/tools/checks/explore.sh &&
        find . \( -path './build*' -o -name node_modules \) -prune -o -name '*.md' -exec cat {} +
} | grep -oP '\./bootstrap \K(?!help)[a-z]+' | sort -u)
for command in $listed $named; do
    [[ $(./bootstrap "$command" --help) == "./bootstrap $command"[\ :]* ]] || fail "there is no \`./bootstrap $command'"
done
for script in cmake/commands/*.sh tests/tools/checks/*.sh; do bash -n "$script"; done

for mistake in "./bootstrap nothing" "./bootstrap release nothing" ".ci/run nothing"; do
    status=0
    said=$($mistake 2>&1) || status=$?
    [[ $status = 2 && $said == *unknown*nothing* ]] || fail "$mistake: status $status: $said"
done

# The caps of the parts fit into the budgets.
caps() { "$@" --list | awk '{ sum += $2 } END { print sum }'; }
[ "$(caps .ci/run)" -le 1500 ] || fail "the caps of CI exceed its budget"
[ "$(caps ./bootstrap release)" -le 7500 ] || fail "the caps of the release exceed its budget"
