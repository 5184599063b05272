#!/usr/bin/env bash
# The release goes on where it stopped: it skips the parts that have passed with the same files, and no others.
# With --all, it adds the slow parts whose files have changed since the last release.
source "$(dirname "$0")/../library"
needs git
export work GIT_CONFIG_GLOBAL=/dev/null

# A clone with the real release. Each check only notes its name, and then runs the script $work/NAME if there is one.
mkdir -p "$work"/clone/{cmake/commands,tests/{checks,released/0.{9,10}.0},sim,results/papers,analysis/{manual,operate/logs}}
cd "$work/clone"
cp "$root"/{bootstrap,.gitignore} .
cp "$root"/tests/checks/{release.sh,release_parts,parts,inputs} tests/checks
echo 'set -euo pipefail' >tests/checks/library
for check in gallery papers swarm; do
    printf 'echo %s >>"$work/ran"; [ ! -e "$work/%s" ] || source "$work/%s"\n' $check $check $check >tests/checks/$check.sh
done
commit() { git add -A && git -c user.name=test -c user.email=test@example.org commit -q --allow-empty -m change; }
git init -q
commit
git rev-parse HEAD >tests/released/0.9.0/commit
echo world >sim/world.c
commit
git rev-parse HEAD >tests/released/0.10.0/commit

runs() { # the checks that must run, the status, then options
    local status=0
    : >"$work/ran"
    ./bootstrap release "${@:3}" swarm gallery papers >"$work/out" 2>&1 || status=$?
    [ "$(xargs <"$work/ran")" = "$1" ] || fail "wanted \`$1', but these ran: $(xargs <"$work/ran")"
    [ $status = "$2" ] || fail "status $status"
}
all='swarm gallery papers'

# A slow part is due if its files differ from those of the last release, which is 0.10.0 and not 0.9.0.
listed() { ./bootstrap release --list "$@" 2>/dev/null | cut -d: -f1 | grep -xE 'ci|gallery|swarm|papers|native|planted-1' | xargs; }
lists() { [ "$(listed "${@:2}")" = "$1" ] || fail "\`release ${*:2}' lists: $(listed "${@:2}")" /dev/null; }
lists 'ci swarm gallery' --all
echo new >results/papers/make
lists 'ci swarm gallery'
lists 'ci swarm gallery papers' --all
lists 'ci swarm gallery planted-1 papers native' --full
rm results/papers/make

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
echo new >sim/README.md
runs '' 0
echo new >results/README.md
runs gallery 0
echo '# changed' >>tests/checks/swarm.sh
runs swarm 0
echo new >results/papers/make
runs 'gallery papers' 0
echo new >sim/world.c
runs "$all" 0
commit
runs '' 0
chmod +x results/papers/make
runs 'gallery papers' 0
mv sim/world.c sim/moved.c
runs "$all" 0
git checkout -q . && git clean -qf # earlier results still count
runs '' 0

# --reading names these parts in advance.
lists 'ci swarm gallery papers' --reading sim/world.c
lists 'ci native' --reading analysis/operate/logs/read.c
lists 'ci native' --reading "$PWD/analysis/operate/logs/read.c"
lists ci --reading analysis/operate/tune/command.c
lists ci --reading 'a file that no part names'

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
echo 'trap "exit 2" INT; kill -INT 0' >"$work/gallery"
: >"$work/ran"
! env --default-signal=INT setsid -w ./bootstrap release swarm gallery papers >"$work/out" 2>&1 || fail "Ctrl-C is a success"
[ "$(xargs <"$work/ran")" = 'swarm gallery' ] || fail "the release goes on after Ctrl-C"
rm "$work/gallery"
runs 'gallery papers' 0

# An archive of the sources is no clone.
rm -rf .git
runs "$all" 0
runs "$all" 0
lists 'ci swarm gallery planted-1 papers native' --all
