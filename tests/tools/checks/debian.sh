#!/usr/bin/env bash
# debian 12|13 [--built]: install the archive into a minimal Debian, and follow the README there
# The system has no compiler. It runs the README's sweep of three algorithms; with gnuplot and Python, also its plot and `fuzz`.
# With --built, it takes the archive that is in build/packages. Unless $CONCLAVE_CACHE is empty, the system's base is installed
# only once a month.
# This needs root. The system is installed into a temporary root folder, from $CONCLAVE_DEBIAN_MIRROR if that is set.
source tests/tools/checks/library

case ${1:-} in
    12) suite=bookworm ;;
    13) suite=trixie ;;
    *) die "name the release of Debian: 12 or 13" ;;
esac
[[ $# -eq 1 || ${*:2} = --built ]] || die "this check knows only the option --built"
cache=$CONCLAVE_CACHE
[ "$(id -u)" -eq 0 ] || die "only root can install a system into a folder"
need "debootstrap:a minimal Debian" "debian-archive-keyring:a minimal Debian"
[ $# -eq 2 ] || ./bootstrap package native --no-playground
archive=$(compgen -G "build/packages/*-$(uname -m).tar.gz") || die "build/packages has no archive for this machine"

work=$(mktemp -d "${TMPDIR:-/var/tmp}/conclave-debian.XXXXXX")
trap 'rm -rf --one-file-system "$work"' EXIT
system=$work/root

# Prints the commands of the first block that has the text.
block_with() { # text, page (default: the README)
    local page=${2:-README.md}
    awk -v text="$1" '
        /^```/ { if (is_found) exit; kind = substr($0, 4); commands = ""; next }
        kind == "sh" || (kind == "console" && sub(/^\$ /, "")) { commands = commands $0 "\n"; if (index($0, text)) is_found = 1 }
        END { printf "%s", commands; exit !is_found }' "$page" || die "$page has no block with \`$1'"
}

# The first script unpacks the archive with the command of the page on installing.
write_scripts() {
    grep -o '`mkdir -p ~/.local && tar [^`]*' cmake/README.md | tr -d '`' | sed "s/x86_64/$(uname -m)/" >"$system/install" ||
        die "cmake/README.md does not say how to install the archive"
    {
        echo 'if command -v cc; then exit 1; fi'
        block_with 'sweep four-failures' | sed '/^conclave plot/i apt-get update -q; apt-get install --no-install-recommends gnuplot-nox python3'
        echo "grep -q '<svg' four-failures.svg"
        block_with 'plain_raft.py' analysis/manual/fuzz.md | sed '/^conclave fuzz/s/$/ || [ $? = 1 ]/'
        echo 'test -s my_plain_raft-bug.yaml'
    } >"$system/use"
}

install_base() {
    local base=$cache/debian/$suite.tar
    mkdir "$system"
    if [[ -n $cache && -n $(find "$base" -mtime -30 2>/dev/null) ]]; then
        tar -xf "$base" -C "$system"
        return
    fi
    quietly "Installing Debian $1" debootstrap --variant=minbase $suite "$system" ${CONCLAVE_DEBIAN_MIRROR:+"$CONCLAVE_DEBIAN_MIRROR"}
    rm -f "$system"/var/cache/apt/archives/*.deb
    [ -n "$cache" ] || return 0
    mkdir -p "$cache/debian"
    tar -cf "$base.$$" -C "$system" .
    mv "$base.$$" "$base"
}

# The system reaches the network as this machine does, and nobody answers apt's questions.
configure_base() {
    echo '127.0.0.1 localhost' >"$system/etc/hosts"
    cp --remove-destination /etc/resolv.conf "$system/etc"
    apt-config dump Acquire::Check-Valid-Until Acquire::Check-Date >"$system/etc/apt/apt.conf.d/check"
    echo 'APT::Get::Assume-Yes "true";' >>"$system/etc/apt/apt.conf.d/check"
}

install_base "$1"
configure_base
write_scripts
mkdir "$system/root/mine"
cp "$archive" "$system/root"

# The mounts and all processes end with their namespaces.
unshare --mount --pid --fork --kill-child bash -es "$system" <<'END'
mount -t proc proc "$1/proc"
mount -t devpts devpts "$1/dev/pts"
chroot "$1" env -i HOME=/root DEBIAN_FRONTEND=noninteractive PATH=/root/.local/bin:/usr/sbin:/usr/bin \
    bash -ec 'cd && bash -ex /install && cd mine && bash -ex /use' </dev/null
END
say "the archive works in a minimal Debian $1"
