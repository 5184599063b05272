#!/usr/bin/env bash
# install.sh BUILD: packs BUILD, installs the packages in a throw-away system, runs the program there, and removes it.
source "$(dirname "$0")/../../library"
build=$(realpath "$1")
page=$root/build-playground/playground.html
needs dpkg-deb dpkg-shlibdeps file # from Debian's dpkg-dev and file

cpack --config "$build/CPackConfig.cmake" -B "$work/packages" > "$work/log" 2>&1 || fail "$(cat "$work/log")"
deb=$(echo "$work"/packages/*.deb) archive=$(echo "$work"/packages/*.tar.gz)
if is_large_sample && command -v lintian > /dev/null; then
    lintian --allow-root --fail-on error "$deb" > "$work/lintian" 2>&1 || fail "$(cat "$work/lintian")"
fi
if installed python3; then
    python3 -B "$root/tests/compatibility/package/licences.py" "$deb" "$archive" > "$work/log" 2>&1 || fail "$(cat "$work/log")"
fi

works() { # prefix
    local prefix=$1 file manual
    (cd / && "$prefix/bin/conclave" run quickstart --json > "$work/run") || fail "$prefix: the program does not run"
    grep -q '"passed": true' "$work/run" || fail "$prefix: the quick start fails"
    (cd / && "$prefix/bin/conclave" run stories/bully --quiet) || fail "$prefix: the stories do not run"
    for file in share/conclave/scenario.schema.json share/conclave/jobs/submit share/doc/conclave/copyright \
        share/conclave/textbook/{raft,bully,lease}.c \
        share/bash-completion/completions/conclave 'share/zsh/*/_conclave' share/fish/vendor_completions.d/conclave.fish \
        'share/man/man1/conclave.1*' 'share/man/man1/conclave-sweep.1*' include/conclave/sim/world.h \
        include/conclave/scenarios/language/simulation.h; do
        compgen -G "$prefix/$file" > /dev/null || fail "$prefix lacks $file"
    done
    manual=$("$prefix/bin/conclave" help --all | sed -n 's/^Manual: *//p')
    [[ $manual -ef $prefix/share/conclave/analysis/manual/README.md ]] || fail "$prefix: the help names the manual '$manual'"
    [[ -s ${manual%/*}/manual/compare.md && -s ${manual%/*}/../results/lanes.svg ]] || fail "$prefix lacks a page or a picture"
    cmp "$root/results/playground.png" "$prefix/share/conclave/results/playground.png" || fail "$prefix has another picture"
    bash "$root/tests/cli/docs/links.sh" "$conclave" "$prefix/share/conclave" || fail "$prefix: the manual has dead links"
    if [ -d "$(dirname "$conclave")/native" ]; then # a machine may forbid the launcher, but the program must find it
        "$prefix/bin/conclave" run quickstart --program "$prefix/share/conclave/program/servers/bully.yaml" --set duration=1ms \
            >"$work/run" 2>&1 || true
        inside "$work/run" omits 'is neither in' 'cannot be read' 'cannot read the server file'
    fi
    [ ! -f "$page" ] || (cd / && "$prefix/bin/conclave" playground quickstart -o "$work/page.html") \
        || fail "$prefix lacks the finished page of the playground"
}

mkdir -p "$work/unpacked"
tar -xzf "$archive" -C "$work/unpacked" --strip-components=1
works "$work/unpacked"

unpacked=$work/root
if [ "$(id -u)" -eq 0 ]; then
    mkdir -p "$unpacked/var/lib/dpkg/"{info,updates}
    touch "$unpacked/var/lib/dpkg/status"
    dpkg --root="$unpacked" --force-depends -i "$deb" > "$work/log" 2>&1 || fail "$(cat "$work/log")"
    works "$unpacked/usr"
    dpkg --root="$unpacked" --purge conclave > "$work/log" 2>&1 || fail "$(cat "$work/log")"
    left=$(find "$unpacked" -path "$unpacked/var" -prune -o -type f -print)
    [ -z "$left" ] || fail "after the removal, these files are left: $left"
else # only root can install
    dpkg-deb -x "$deb" "$unpacked"
    works "$unpacked/usr"
fi
echo "installed, run and removed: ${deb##*/}; unpacked and run: ${archive##*/}"
