#!/usr/bin/env bash
# without_page.sh: `./bootstrap package' still packs the program if the tools for the playground are missing and nobody may
# install them. Only stand-ins for the real tools run here.
source "$(dirname "$0")/../library"
cp -r "$root"/{bootstrap,cmake} "$work"
mkdir -p "$work/bin" "$work/build-playground"
touch "$work/build-playground/playground.html" # from older sources
for tool in bash env dirname rm mkdir date cut head grep sed; do ln -s "$(command -v $tool)" "$work/bin/$tool"; done
stand_in() { # name, script
    printf '#!/bin/bash\n%s\n' "$2" > "$work/bin/$1"
    chmod +x "$work/bin/$1"
}
stand_in id 'echo 1000'
stand_in cc 'echo clang'
stand_in cmake ''
stand_in git 'echo 0'
stand_in cpack 'mkdir -p build/packages; [ ! -f build-playground/playground.html ] && echo > build/packages/program.tar.gz'
# All packages are installed, except for clang and npm.
stand_in dpkg-query 'case ${*: -1} in clang | npm) exit 1 ;; *) echo "install ok installed" ;; esac'

said=$(PATH=$work/bin "$work/bootstrap" package 2>&1) || fail "$said"
for words in 'install these packages as root, then try again: clang' 'The packages lack the page' 'packages: build/packages/program.tar.gz'; do
    [[ $said == *"$words"* ]] || { printf 'missing: %s\n%s\n' "$words" "$said"; exit 1; }
done
