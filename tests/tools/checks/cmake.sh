#!/usr/bin/env bash
# cmake: build and install with CMake 3.22, which Ubuntu 22.04 has
# The build is not optimised. It then runs the tests of projects that use Conclave.
source tests/tools/checks/library

need "${test_packages[@]}"
oldest=$(from_pypi cmake==3.22.6)
PATH=$oldest/cmake/data/bin:$PATH
[[ $(cmake --version) == 'cmake version 3.22.'* ]] || die "this is not CMake 3.22: $(command -v cmake)"
cmake --list-presets >/dev/null
configure build-cmake -DCMAKE_BUILD_TYPE=None -DCONCLAVE_LTO=OFF -DCONCLAVE_ETCD=OFF
cmake --build build-cmake --target conclave_manual conclave_public >&2
run_tests build-cmake -R '^(package|plugin)$'
