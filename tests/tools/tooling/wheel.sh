#!/usr/bin/env bash
# A wheel has the tag that its binaries deserve, the same bytes each time, and a launcher that passes everything on.
source "$(dirname "$0")/../../library"
needs python3 readelf cc
cd "$work"
mkdir -p prefix/{bin,include,share/conclave} one two
touch prefix/include/world.h prefix/share/conclave/data
cat >main.c <<'END'
#include <signal.h>
#include <stdio.h>
int main(int count, char **words)
{
    printf("%s, SIGPIPE is %s\n", words[count - 1], signal(SIGPIPE, SIG_DFL) == SIG_DFL ? "default" : "ignored");
    return 7;
}
END
wheel() { # folder, then options for the compiler
    cc main.c -o prefix/bin/conclave "${@:2}"
    tar -czf archive.tar.gz prefix
    python3 -B "$root/cmake/wheel/backend.py" archive.tar.gz "$1"
}

wheel one && wheel two
cmp one/*.whl two/*.whl
[[ $(ls one) == conclave_sim-*-py3-none-manylinux_2_*_"$(uname -m)".whl ]] || fail "a wrong tag: $(ls one)"
python3 -m zipfile -e one/*.whl site
[[ -f site/conclave_sim/share/conclave/data && ! -e site/conclave_sim/include ]] || fail "wrong files: $(find site)"
status=0
PYTHONPATH=site python3 -m conclave_sim >out 2>err || status=$?
[ $status = 3 ] && says 'cannot start' || fail "the status is $status without the right to execute"
chmod +x site/conclave_sim/bin/conclave
PYTHONPATH=site python3 -m conclave_sim 'two words' >out 2>err || status=$?
[ $status = 7 ] && says 'two words, SIGPIPE is default' || fail "the status is $status"

rm two/*
wheel two -Wl,--no-as-needed -lz
[[ $(ls two) == *-py3-none-linux_"$(uname -m)".whl ]] || fail "a wheel that needs zlib has this tag: $(ls two)"
