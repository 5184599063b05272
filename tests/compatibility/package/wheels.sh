#!/usr/bin/env bash
# wheels.sh PACKAGES: each way to install gives the same run, a plot and --program, without root and outside the checkout.
source "$(dirname "$0")/../../library"
cp "$1"/*.whl "$1"/*.tar.gz "$work"
python3 -B "$root/tests/compatibility/package/licences.py" "$work"/*.whl "$work"/*.tar.gz || fail "the licences are not clean"
mkdir "$work/home"
cd "$work/home"

# The user has our Python, and otherwise only the system's programs.
python=$(python3 -c 'import os, sys; print(os.path.realpath(sys.executable))')
mkdir "$work/bin"
user=(env -i "HOME=$work/home" "PATH=$work/bin:/usr/bin:/bin" LC_ALL=C.UTF-8 PIP_NO_INDEX=1 PIP_DISABLE_PIP_VERSION_CHECK=1)
if [ "$(id -u)" -eq 0 ]; then
    chown -R nobody "$work"
    user=(setpriv --reuid=nobody --regid=nogroup --clear-groups "${user[@]}")
fi
if ! "${user[@]}" test -x "$python"; then # it lies in the home of root
    cp -a "${python%/bin/*}" "$work/python"
    python=$work/python/bin/${python##*/}
fi
ln -s "$python" "$work/bin/python3"
as_user() { "${user[@]}" "$@" >"$work/out" 2>"$work/err" || fail "failed: $*"; }

installs() { # file, then the command
    local begun=${EPOCHREALTIME/[.,]/}
    as_user "${@:2}"
    echo "${1##*/}, $(($(stat -c %s "$1") / 1000)) kB: installed in $(((${EPOCHREALTIME/[.,]/} - begun) / 1000)) ms"
}

works() { # prefix of the files, then the command
    local data=$1/share/conclave hash
    shift
    as_user "$@" run quickstart --json
    hash=$(json trace_hash)
    [[ -n $hash && $hash == "${first_hash:=$hash}" ]] || fail "the trace hash is $hash, not $first_hash"
    as_user "$@" run quickstart --db runs.db --quiet
    as_user "$@" plot runs.db --kind lanes -o lanes.svg
    inside lanes.svg says '<svg' '</svg>'
    as_user "$@" run quickstart --program "python3 $data/program/examples/my_raft.py" --set duration=2s --set faults=[] --set expect=[]
    says 'leads'
    rm runs.db lanes.svg
    bash "$root/tests/cli/docs/links.sh" '' "$data" >"$work/links" || fail "the manual has dead links" "$work/links"
    echo "    trace hash $hash, a plot, and --program"
}

runs_a_server() { # command
    as_user "$@" run quickstart --program bully.yaml --set duration=5s --set faults=[] --set expect=[]
    echo "    an unchanged program"
}

# The wheel's name says what the binaries need.
for wheel in "$work"/*.whl; do
    [[ $wheel == *-py3-none-manylinux_2_34_* ]] || fail "this wheel is not for glibc 2.34: $wheel"
done

as_user "$python" -m venv venv
wheel=$(echo "$work"/*_x86_64.whl)
installs "$wheel" venv/bin/pip install "$wheel"
installed_at=$(echo "$PWD"/venv/lib/*/site-packages/conclave_sim)
works "$installed_at" venv/bin/conclave
runs_a_server venv/bin/conclave
as_user venv/bin/pip uninstall --yes conclave-sim
[[ ! -e $installed_at && ! -e venv/bin/conclave ]] || fail "pip leaves files behind"

as_user /usr/bin/python3 -m venv debian # as Debian's pipx does
installs "$wheel" debian/bin/pip install "$wheel"
as_user debian/bin/conclave run quickstart --quiet
echo "    a run with Debian's Python"

archive=$(echo "$work"/*-x86_64.tar.gz)
as_user mkdir local
installs "$archive" tar -xzf "$archive" -C local --strip-components=1
works "$PWD/local" local/bin/conclave
runs_a_server local/bin/conclave
as_user cc -std=c17 -shared -fPIC -Ilocal/include/conclave local/share/conclave/textbook/raft.c -o raft.so
as_user local/bin/conclave run quickstart --plugin ./raft.so --set algorithm=textbook_raft --quiet
echo "    a plug-in"

# Python cannot start a program for Arm, so the emulator takes the place of the launcher.
wheel=$(compgen -G "$work/*_aarch64.whl") || exit 0 # it is built only to be published
installs "$wheel" venv/bin/pip install --platform manylinux_2_34_aarch64 --only-binary :all: --target arm "$wheel"
works "$PWD/arm/conclave_sim" qemu-aarch64-static -L /usr/aarch64-linux-gnu arm/conclave_sim/bin/conclave
