#!/usr/bin/env bash
# demo: build, choose an algorithm and a timeout, and simulate an election storm and its fix
# The first time, it shows the result as soon as the core is built, and builds the other parts afterwards.
source cmake/commands/library

need "${program_packages[@]}"

build_program() { # title, then options for cmake
    build_target=conclave quietly "$1" build_quickly build -DCONCLAVE_TESTS=OFF "${@:2}"
}

show_result() {
    rm -rf build/demo
    bash cmake/commands/story build/conclave build/demo
}

if [ -x build/conclave ]; then
    build_program "Building build/conclave"
    show_result
else
    build_program "Building the core of build/conclave" -DCONCLAVE_OPERATE=OFF -DCONCLAVE_REAL_CODE=OFF
    show_result
    build_program "Adding the tools for operators, and --program"
fi
