#!/usr/bin/env bash
# The release goes on where it stopped: it skips the parts that have passed with the same inputs, and no others.
source "$(dirname "$0")/../library"
needs git
export work GIT_CONFIG_GLOBAL=/dev/null

# A clone with the real release. Each check only notes its name, and then runs the script $work/NAME if there is one.
mkdir -p "$work"/clone/{cmake/commands,tests/checks,sim,results,analysis/{manual,operate/logs}}
cd "$work/clone"
cp "$root"/{bootstrap,.gitignore} .
cp "$root"/tests/checks/{release.sh,parts,inputs} tests/checks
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

# A part repeats after a change of its inputs, whether that is committed or not. A commit alone repeats nothing.
commit
runs '' 0
echo new >analysis/manual/why.md
echo new >analysis/operate/logs/read.c
runs '' 0
echo new >analysis/manual/compare.md
runs gallery 0
echo new >results/make
runs 'gallery papers' 0
echo new >sim/world.c
runs "$all" 0
commit
runs '' 0
chmod +x results/make
runs 'gallery papers' 0
mv sim/world.c sim/moved.c
runs "$all" 0
echo new >'a file that no group knows'
runs "$all" 0
git checkout -q . && git clean -qf # earlier results still count
runs '' 0

# --reading names these parts in advance.
reading() { ./bootstrap release --reading "$1" --list | cut -d: -f1 | grep -xE 'ci|gallery|swarm|native' | xargs; }
[ "$(reading sim/world.c)" = 'ci gallery swarm native' ] || fail "the engine repeats: $(reading sim/world.c)"
[ "$(reading analysis/operate/logs/read.c)" = 'ci native' ] || fail "logs repeats: $(reading analysis/operate/logs/read.c)"
[ "$(reading README.md)" = ci ] || fail "a page repeats: $(reading README.md)"

# A result counts only if the inputs were the same before and after the part.
echo 'touch sim/new.c' >"$work/gallery"
echo 'rm sim/new.c' >"$work/papers"
echo changed >sim/world.c
runs "$all" 0
says 'not remembered'
rm "$work"/{gallery,papers}
runs 'gallery papers' 0

# Ctrl-C ends the release, even if the check handles the signal. The finished parts stay.
echo again >sim/world.c
echo 'trap "exit 2" INT; kill -INT 0' >"$work/papers"
: >"$work/ran"
! env --default-signal=INT setsid -w ./bootstrap release gallery papers swarm >"$work/out" 2>&1 || fail "Ctrl-C is a success"
[ "$(xargs <"$work/ran")" = 'gallery papers' ] || fail "the release goes on after Ctrl-C"
rm "$work/papers"
runs 'papers swarm' 0

# An archive of the sources is no clone.
rm -rf .git
runs "$all" 0
runs "$all" 0
