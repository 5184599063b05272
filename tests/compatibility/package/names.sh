#!/usr/bin/env bash
# names.sh BUILD LIBRARIES HEADERS: the libraries in the folder LIBRARIES take no name of a user's program, and have all that
# the headers in HEADERS declare. BUILD holds the same libraries with all their names. The compiler judges what is declared.
source "$(dirname "$0")/../../library"
export LC_ALL=C
build=$1 libraries=$2 headers=$3
cd "$work"
read -ra compile <<<"${CC:-cc} ${CONSUMER_FLAGS:-} -std=c17 -w"
compile+=(-I"$headers" -I"$build/generated/headers")
read -ra linked <<<"-lconclave_language -lconclave_algorithms -lconclave_sim $(pkg-config --libs libfyaml libutf8proc) -lm"
linked=(-L"$libraries" "${linked[@]}")

# Names with a dot or a first underscore are the compiler's.
symbols() { nm -P "$@" 2>/dev/null | awk '$1 ~ /^[A-Za-z][A-Za-z_0-9]*$/ { print $1 }' | sort -u; }
symbols -g --defined-only "$libraries"/libconclave_{sim,algorithms,language}.a >exported
symbols -g --defined-only "$build"/libconclave_{sim,algorithms,language}.a >all
grep -qx simulation_open exported && grep -qx has all || fail "nm finds no names"
(cd "$headers" && find . -name '*.h' | sed 's|^\./\(.*\)|#include "\1"|') >includes.h

# A name without the prefix begins with a word that the manual reserves.
reserved=$(sed -n '/^## Names/,/^## Find/p' "$root/cmake/README.md" | grep -oP '`\K[a-z]+_(?=`)' | paste -sd '|')
! grep -vE "^($reserved)" exported >wrong || fail "the libraries export everyday names" wrong

# A header declares each exported name, and leads to its symbol. The exceptions join one library to another.
grep -v '^conclave_internal_' exported >symbols
sed 's/^conclave_//' symbols | sort >declared
{ echo '#include "includes.h"'; sed 's/.*/const void *const address_of_& = (const void *) \&&;/' declared; } >declared.c
"${compile[@]}" -fno-lto -c declared.c 2>wrong || fail "the libraries export names that no header declares" wrong
symbols -u declared.o | comm -13 - symbols >wrong
[ ! -s wrong ] || fail "the headers do not lead to these symbols" wrong
grep '^conclave_internal_' exported | comm -23 - <(symbols -u "$libraries"/libconclave_*.a) >wrong
[ ! -s wrong ] || fail "these internal names need not be global" wrong

# No header declares one of the other names.
{ echo '#include "includes.h"'; comm -23 all declared | sed 's/.*/enum { & };/'; } >hidden.c
"${compile[@]}" -fsyntax-only hidden.c 2>wrong || fail "the libraries hide names that a header declares" wrong

# A plug-in finds the program's functions under their own names.
if [ -x "$conclave" ]; then
    symbols -D --defined-only "$conclave" | comm -12 - all | comm -23 - exported >wrong
    [ ! -s wrong ] || fail "plug-ins would ask the program for other names than these" wrong
fi

# A program that takes all free names for itself has the same result, and the libraries call none of its functions.
comm -23 all exported | sed 's/.*/void &(void) { __builtin_trap(); }/' >own.c
"${compile[@]}" -O0 "$root/tests/compatibility/package/run_file.c" own.c "${linked[@]}" -o crowded 2>wrong || fail "names clash" wrong
"${compile[@]}" "$root/tests/compatibility/package/run_file.c" "${linked[@]}" -o alone
./alone "$root/scenarios/quickstart.yaml" >expected
./crowded "$root/scenarios/quickstart.yaml" | cmp - expected || fail "a program's own names change the result"

# A program may still handle failed assertions itself.
cat >handler.c <<'END'
#include <stdlib.h>
#include "sim/assert.h"
#include "sim/distribution.h"
void sim_assert_failed(const char *condition, const char *function, const char *file, int line) { _Exit(0); }
int main(void)
{
    struct rng stream = rng_seeded(1, 1);
    distribution_draw(&(struct distribution) {.kind = DISTRIBUTION_KIND_COUNT}, &stream);
    return 1;
}
END
"${compile[@]}" handler.c "${linked[@]}" -o handler
./handler || fail "the program's handler of assertions was not called"
