#!/usr/bin/env bash
# wheels [--built]: install the wheel and the archive as a user does, and run each
# With --built, it takes the packages that are in build/packages, also those for Arm. It needs Debian 12 on x86-64.
source tests/tools/checks/library

[ "${*:---built}" = --built ] || die "this check knows only the option --built"
need "${test_packages[@]}" "python3-venv:installing the wheels"
if [ $# -eq 0 ]; then
    ./bootstrap package native
else
    need {qemu-user-static,libc6-dev-arm64-cross}":running the program for Arm"
fi

twine=$(from_pypi twine==7.0.0) sdist=build-package/sdist
rm -rf $sdist && mkdir -p $sdist
PYTHONPATH=cmake/wheel python3 -B -c "import backend; backend.build_sdist('$sdist')"
PYTHONPATH=$twine python3 -m twine check --strict build/packages/*.whl $sdist/*
bash tests/compatibility/package/wheels.sh build/packages
