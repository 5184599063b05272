#!/usr/bin/env bash
# headers.sh BUILD HEADER…: each of these installed headers compiles alone as C17 and as C++17, because users include them in
# their own programs.
source "$(dirname "$0")/../../library"
build=$1 headers=("${@:2}" sim/interface.h)
[ $# -gt 1 ] || fail "no header is named"

compiles_as() { # compiler, language, standard
    local header
    for header in "${headers[@]}"; do
        # ISO C forbids a file without declarations.
        printf '#include "%s"\nextern int declared;\n' "$header" |
            $1 -x "$2" -std="$3" -Wall -Wextra -Wpedantic -Werror -fsyntax-only -I"$root" -I"$build/generated/headers" - \
                2>"$work/log" || fail "$header does not compile with -std=$3" "$work/log"
    done
}
compiles_as "${CC:-cc}" c c17
if installed c++; then compiles_as c++ c++ c++17; fi
