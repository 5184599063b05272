#!/usr/bin/env bash
# demo: build, simulate an election storm and its fix, and compare three algorithms
source cmake/commands/library

need "${program_packages[@]}"
build_target=conclave quietly "Building build/conclave" build_quickly build -DCONCLAVE_TESTS=OFF
rm -rf build/demo
bash cmake/commands/story build/conclave build/demo
