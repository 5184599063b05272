#!/usr/bin/env bash
# wheels [--built]: install the wheels, the archives and a clone as a user does, and run each
# With --built, it takes the packages that are in build/packages. It needs Debian 12 on x86-64.
source tests/checks/library

[ "${*:---built}" = --built ] || die "this check knows only the option --built"
need "${test_packages[@]}" "python3-venv:installing the wheels" "git:a clone" "qemu-user-static:running the program for Arm" \
    "libc6-dev-arm64-cross:running the program for Arm"
[ $# -gt 0 ] || ./bootstrap package native aarch64

twine=$(from_pypi twine==6.1.0) sdist=build-package/sdist
rm -rf $sdist && mkdir -p $sdist
PYTHONPATH=cmake/wheel python3 -B -c "import backend; backend.build_sdist('$sdist')"
PYTHONPATH=$twine python3 -m twine check --strict build/packages/*.whl $sdist/*
bash tests/package/wheels.sh build/packages
