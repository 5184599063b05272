#!/usr/bin/env bash
# The check of the packages refuses GPL code and wrong notices, and the build of libfyaml refuses a file under the GPL.
source "$(dirname "$0")/../../library"
needs python3 cc
cd "$work"
docs=package/share/doc/conclave
mkdir -p package/bin $docs/licences
cp "$root/LICENSE" $docs/copyright

check_ends_with() { # status
    local status=0
    tar -czf package.tar.gz package
    python3 -B "$root/tests/compatibility/package/licences.py" package.tar.gz >out 2>err || status=$?
    [ $status = "$1" ] || fail "the status is $status, not $1"
}
link_statically() { # library, one of its functions
    local archive
    archive=$(cc -print-file-name="lib$1.a")
    [ -f "$archive" ] || skip "lib$1.a is not installed"
    cc -x c - -x none -u "$2" "$archive" -o package/bin/program <<<'int main(void) { return 0; }'
}

link_statically z inflate
check_ends_with 1 && says 'the notice of libz is missing'
echo 'The notice' >$docs/licences/libz
check_ends_with 0
echo 'The notice' | tee $docs/licences/libfyaml >$docs/licences/xxhash
check_ends_with 1 && says 'the notice of libfyaml, but not its code'
rm $docs/licences/libz
link_statically fyaml fy_parser_create
check_ends_with 1 && says 'bin/program contains a libfyaml' && omits notice
rm package/bin/program $docs/licences/*
echo '# SPDX-License-Identifier: GPL-2.0' >package/bin/script
check_ends_with 1 && says 'bin/script names the GPL'

mkdir -p download/source/{include,src/lib,src/xxhash}
touch download/source/{include/libfyaml.h,src/xxhash/xxhash.c}
echo '/* SPDX-License-Identifier: GPL-2.0 */' | tee download/source/src/lib/fy-list.h >download/source/src/lib/fy-tree.h
! "$root/cmake/libfyaml/build" download built ar cc >out 2>err || fail "a file under the GPL is compiled"
says fy-tree.h && omits fy-list.h
