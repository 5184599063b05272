#!/usr/bin/env bash
# run.sh BUILD: installs BUILD into a folder of its own, and builds programs against it: with find_package, with
# pkg-config, and in C++.
source "$(dirname "$0")/../../library"
build=$1
here=$root/tests/compatibility/package

cmake --install "$build" --prefix "$work/prefix" > "$work/log"
flags=${CONSUMER_FLAGS:-}
cmake -S "$here" -B "$work/consumer" -DCMAKE_PREFIX_PATH="$work/prefix" -DCMAKE_C_FLAGS="$flags" > "$work/log"
cmake --build "$work/consumer" > "$work/log" || fail "$(cat "$work/log")"
"$work/consumer/consumer"
"$work/consumer/link_clash" "$root/scenarios/quickstart.yaml"

pc=$(dirname "$(find "$work/prefix" -name conclave.pc)")
bash "$here/names.sh" "$(realpath "$build")" "$pc/.." "$work/prefix/include/conclave"
export PKG_CONFIG_PATH=$pc
# shellcheck disable=SC2046,SC2086
${CC:-cc} $flags -std=c17 "$here/consumer.c" -o "$work/by-pkg-config" \
    $(pkg-config --define-variable=prefix="$work/prefix" --cflags --libs conclave)
"$work/by-pkg-config"
(cd / && "$work/prefix/bin/conclave" check quickstart)

# cmake/README.md shows the same program as run_file.c, and the program prints the same result as
# `conclave`.
awk '/^```c$/ { inside = 1; next } /^```$/ { inside = 0 } inside' "$here/../../../cmake/README.md" > "$work/page.c"
cmp "$work/page.c" "$here/run_file.c" || fail "cmake/README.md shows another program than tests/compatibility/package/run_file.c"
quickstart=$work/prefix/share/conclave/scenarios/quickstart.yaml
said=$("$work/consumer/run_file" "$quickstart")
"$work/prefix/bin/conclave" run quickstart --seed 7 --json > "$work/run.json" || [ $? = 1 ]
longest=$(awk -F'[:,]' '/"downtime.max"/ { printf "%g", $2; exit }' "$work/run.json")
[ "$said" = "longest outage: $longest s" ] || fail "the library says '$said', but the program '$longest'"

# Each installed header also works in C++.
if ! command -v c++ > /dev/null; then
    echo "skipped: the headers in C++, because there is no c++"
    exit 0
fi
include=$work/prefix/include/conclave
plus=(c++ -std=c++17 -Wall -Wextra -Wpedantic -Werror "-I$include")
(cd "$include" && find . -name '*.h' | sort) | while read -r header; do
    printf '#include "%s"\n' "$header" > "$work/header.cpp"
    "${plus[@]}" -fsyntax-only "$work/header.cpp" 2> "$work/log" || fail "$header is no C++: $(cat "$work/log")"
done
# shellcheck disable=SC2046,SC2086
c++ $flags -std=c++17 "$here/plus.cpp" -o "$work/plus" \
    $(pkg-config --define-variable=prefix="$work/prefix" --cflags --libs conclave-language)
[ "$("$work/plus" "$quickstart")" = "$said" ] || fail "a C++ program has another result"
