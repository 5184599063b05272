#!/usr/bin/env bash
# warnings: optimise all sources with gcc, and fail on a warning
# gcc finds some mistakes only while it optimises. The other commands leave a part of analysis/ unoptimised.
source tests/tools/checks/library

need "${program_packages[@]}"
configure_and_build build-warnings -DCMAKE_BUILD_TYPE=Release -DCONCLAVE_LTO=OFF -DCONCLAVE_TESTS=OFF -DCONCLAVE_WERROR=ON
