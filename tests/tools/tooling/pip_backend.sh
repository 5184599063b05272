#!/usr/bin/env bash
# pip reads the metadata without a build, and then builds with a tool from its own environment, as CMake from PyPI is one.
# A stand-in takes the place of the real build.
source "$(dirname "$0")/../../library"
needs python3
cd "$work"
python3 -m venv --without-pip --system-site-packages venv
venv/bin/python -c 'import pip' 2>/dev/null || skip "pip is not installed"
mkdir -p source/cmake
cp "$root"/{CMakeLists.txt,LICENSE,README.md,pyproject.toml} source
cp -r "$root/cmake/wheel" source/cmake
echo 'mkdir "$1/bin" && tool_from_pypi >"$1/bin/conclave" && echo "the compiler runs"' >source/cmake/wheel/build
echo 'print("built")' >"$(echo venv/lib/*/site-packages)/its_package.py"
printf '#!%s\nimport its_package\n' "$PWD/venv/bin/python" >venv/bin/tool_from_pypi
chmod +x venv/bin/tool_from_pypi

venv/bin/python -m pip wheel --verbose --no-index --no-cache-dir --disable-pip-version-check ./source >out 2>&1 \
    || fail "pip does not build"
step=$(sed '/the compiler runs/q' out | grep 'Running command' | tail -1)
[[ $step == *'Building wheel'* ]] || fail "the compiler runs in this step: $step"

python3 -m zipfile -e conclave_sim-*.whl wheel
inside wheel/*.dist-info/METADATA matches '^Metadata-Version: 2\.[2-9]' '^License: MIT' '^Requires-Python: >=3\.11$' \
    '^Description-Content-Type: text/markdown' '^# Conclave'
cmp "$root/LICENSE" wheel/*.dist-info/LICENSE

# Debian's pipx builds with Debian's Python.
installed /usr/bin/python3 || exit 0
PATH=$PWD/venv/bin:$PATH PYTHONPATH=source/cmake/wheel /usr/bin/python3 -B -c 'import backend; backend.build_wheel(".")' >out 2>&1 || fail "Debian's Python does not build"
