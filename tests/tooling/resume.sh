#!/usr/bin/env bash
# The release goes on where it stopped: it skips the parts that have passed on this commit, and no others.
source "$(dirname "$0")/../library"
needs git
export work GIT_CONFIG_GLOBAL=/dev/null

# A clone with the real release. Each check only notes its name, and then runs the script $work/NAME if there is one.
mkdir -p "$work"/clone/{cmake/commands,tests/checks}
cd "$work/clone"
cp "$root"/{bootstrap,.gitignore} .
cp "$root"/tests/checks/{release.sh,parts} tests/checks
echo 'set -euo pipefail' >tests/checks/library
for check in gallery papers swarm; do
    printf 'echo %s >>"$work/ran"; [ ! -e "$work/%s" ] || source "$work/%s"\n' $check $check $check >tests/checks/$check.sh
done
commit() { git add -A && git -c user.name=test -c user.email=test@example.org commit -q --allow-empty -m change; }
git init -q
commit

runs() { # the checks that must run, the status, then options
    local status=0
    : >"$work/ran"
    ./bootstrap release "${@:3}" gallery papers swarm >"$work/out" 2>&1 || status=$?
    [ "$(xargs <"$work/ran")" = "$1" ] || fail "wanted \`$1', but these ran: $(xargs <"$work/ran")"
    [ $status = "$2" ] || fail "status $status"
}
all='gallery papers swarm'

# A part that fails runs again. The others are skipped, and the table says so.
echo false >"$work/papers"
runs "$all" 1
runs papers 1
matches '^gallery .* passed before$' '^papers .* FAILED$'
rm "$work/papers"
runs papers 0
runs '' 0

# A sample does not count for --full.
runs "$all" 0 --full
runs '' 0 --full

# --restart forgets the results, also of a part that then fails.
echo false >"$work/swarm"
runs "$all" 1 --restart
rm "$work/swarm"
runs swarm 0

# With a changed or a new file, nothing is skipped, and nothing is remembered.
echo >>.gitignore
runs "$all" 0
says 'no result is remembered'
git checkout -q .gitignore
runs '' 0
commit
touch new
runs "$all" 0
rm new
runs "$all" 0

# A result counts only if the files were those of the commit before and after the part.
commit
echo 'touch new' >"$work/gallery"
echo 'rm new' >"$work/papers"
runs "$all" 0
says 'not remembered'
rm "$work"/{gallery,papers}
runs 'gallery papers' 0

# Ctrl-C ends the release, even if the check handles the signal. The finished parts stay.
commit
echo 'trap "exit 2" INT; kill -INT 0' >"$work/papers"
: >"$work/ran"
! env --default-signal=INT setsid -w ./bootstrap release gallery papers swarm >"$work/out" 2>&1 || fail "Ctrl-C is a success"
[ "$(xargs <"$work/ran")" = 'gallery papers' ] || fail "the release goes on after Ctrl-C"
rm "$work/papers"
runs 'papers swarm' 0

# An archive of the sources has no commit.
rm -rf .git
runs "$all" 0
runs "$all" 0
