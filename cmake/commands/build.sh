#!/usr/bin/env bash
# build: build the fastest program, build/conclave
# It optimises the engine with the profile of a training run. `demo` and `test` leave that out, because it takes time.
source cmake/commands/library

need "${program_packages[@]}"
build_for_speed build -DCONCLAVE_TESTS=OFF
say "built: build/conclave"
