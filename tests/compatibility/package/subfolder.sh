#!/usr/bin/env bash
# subfolder.sh: another project contains Conclave, by add_subdirectory without any library, and by FetchContent.
source "$(dirname "$0")/../../library"
here=$root/tests/compatibility/package
launcher=()
if command -v ccache > /dev/null; then launcher=(-DCMAKE_C_COMPILER_LAUNCHER=ccache); fi

configure() { # folder, then options
    local folder=$work/$1
    shift
    cmake -S "$here/subfolder" -B "$folder" "-DCONCLAVE=$root" -DCONCLAVE_LTO=OFF "${launcher[@]}" \
        -DCMAKE_C_FLAGS="${CONSUMER_FLAGS:-}" "$@" > "$work/log" 2>&1 || fail "$(cat "$work/log")"
}

# Without pkg-config's files there are neither SQLite nor libfyaml. The engine's files are the same as below, so they are
# compiled only once.
PKG_CONFIG_LIBDIR=$work/none PKG_CONFIG_PATH='' configure engine
cmake --build "$work/engine" --target help > "$work/targets"
grep -q consumer "$work/targets" || fail "no engine without libraries"
! grep -q run_file "$work/targets" || fail "conclave::language without libfyaml"

# Without Criterion, a plain configuration builds the program, and says that it has no tests.
mkdir "$work/libraries"
for library in sqlite3 libpcre2-8 zlib libfyaml libutf8proc; do cp "$(pkg-config --path $library)" "$work/libraries"; done
PKG_CONFIG_LIBDIR=$work/libraries PKG_CONFIG_PATH='' cmake -S "$root" -B "$work/plain" -DCONCLAVE_LTO=OFF >"$work/out" 2>"$work/err"
says 'Criterion is missing, so the tests are left out'

# FetchContent calls add_subdirectory.
folder=$work/fetched
configure fetched -DFETCH=ON
cmake --build "$folder" --parallel 2 > "$work/log" 2>&1 || fail "$(tail -30 "$work/log")"
"$folder/consumer"
"$folder/run_file" "$root/scenarios/quickstart.yaml"
"$folder/link_clash" "$root/scenarios/quickstart.yaml"
built=$folder/_deps/conclave-build
bash "$here/names.sh" "$built" "$built/public" "$built/public/include"
! ldd "$folder/consumer" | grep -E 'fyaml|utf8proc|sqlite' || fail "the engine needs a library"
# The other project gets no tests, no program and nothing to install.
[ -z "$(find "$folder" -name 'conclave' -type f -o -name 'test_*' -type f)" ] || fail "more than the libraries"
cmake --install "$folder" --prefix "$folder/prefix" > /dev/null
[ ! -e "$folder/prefix" ] || fail "the other project installs Conclave"
