#!/usr/bin/env bash
# debian 12|13 [--all]: follow the README in a minimal Debian
# It runs the README's first lines. Then, outside the clone, it runs the sweep of three algorithms, its plot, and `fuzz`.
# --all adds `./bootstrap test --all`. Unless $CONCLAVE_CACHE is empty, the system gets ccache with our objects,
# and its base is installed only once a month.
# This needs root. The system is installed into a temporary root folder, from $CONCLAVE_DEBIAN_MIRROR if that is set.
source tests/tools/checks/library
source tests/tools/checks/work_tree

case ${1:-} in
    12) suite=bookworm ;;
    13) suite=trixie ;;
    *) die "name the release of Debian: 12 or 13" ;;
esac
all_tests='' cache=$CONCLAVE_CACHE
case ${*:2} in
    '') ;;
    --all) all_tests='./bootstrap test --all' ;;
    *) die "this check knows only the option --all" ;;
esac
[ "$(id -u)" -eq 0 ] || die "only root can install a system into a folder"
need "debootstrap:a minimal Debian" "debian-archive-keyring:a minimal Debian" "git:the list of files"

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

# Prints a command that the page on installing has in a sentence.
mentioned() {
    grep -qF "\`$1\`" cmake/README.md || die "cmake/README.md does not mention \`$1'"
    echo "$1"
}

write_scripts() {
    {
        [ -z "$cache" ] || echo 'apt-get update -q; apt-get install --no-install-recommends ccache'
        # The README's own commands must install what they need, so pipx comes only before its line.
        block_with './bootstrap demo' | sed "/^pipx /i $(mentioned 'apt install pipx')"
        mentioned 'pipx ensurepath'
        echo "$all_tests"
    } >"$work/in_clone"
    {
        block_with 'sweep four-failures'
        echo "grep -q '<svg' four-failures.svg"
        block_with 'plain_raft.py' analysis/manual/fuzz.md | sed '/^conclave fuzz/s/$/ || [ $? = 1 ]/'
        echo 'test -s my_plain_raft-bug.yaml'
    } >"$work/elsewhere"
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
    if [ -n "${PIP_CERT:-}" ]; then
        cp "$PIP_CERT" "$system/etc/pip.pem"
        printf '[global]\ncert = /etc/pip.pem\n' >"$system/etc/pip.conf"
    fi
}

write_scripts
install_base "$1"
configure_base
git archive --prefix=conclave/ "$(work_tree)" | tar -x -C "$system/root"
cp "$work/in_clone" "$work/elsewhere" "$system"
mkdir "$system/root/mine"

# The mounts and all processes end with their namespaces. Each script gets a new login, as `pipx ensurepath` asks.
unshare --mount --pid --fork --kill-child bash -es "$system" "$cache" <<'END'
mount -t proc proc "$1/proc"
mount -t devpts devpts "$1/dev/pts"
if [ -n "$2" ]; then
    mkdir -p "$2/ccache" "$1/root/.cache/conclave/ccache"
    mount --bind "$2/ccache" "$1/root/.cache/conclave/ccache"
fi
login=(chroot "$1" env -i HOME=/root SHELL=/bin/bash DEBIAN_FRONTEND=noninteractive PATH=/usr/sbin:/usr/bin bash -lc)
"${login[@]}" 'cd ~/conclave && bash -ex /in_clone' </dev/null
rm -rf "$1/root/conclave" # what pipx has installed must not need it
"${login[@]}" 'cd ~/mine && bash -ex /elsewhere' </dev/null
END
say "the README's lines work in a minimal Debian $1"
