#!/usr/bin/env bash
# build: build build/conclave with the fastest engine
# It optimises the engine with the profile of a training run. `demo` and `test` leave that out, because it takes time.
# Folders that only decide and print stay unoptimised (CONCLAVE_QUICK); `cmake --preset release` optimises them, too.
source cmake/commands/library

if ! want "${program_packages[@]}"; then
    CONCLAVE_INSTALL_TOOLS=no want "${build_packages[@]}" 2>/dev/null || stop_for_tools
    say "Only plots need gnuplot, so the build goes on."
fi
build_for_speed build -DCONCLAVE_TESTS=OFF
say "built: build/conclave"
