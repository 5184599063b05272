#!/usr/bin/env bash
# debian 12|13: run `./bootstrap demo` and the tests in a minimal Debian
# This needs root. The system is installed into a temporary root folder, from $CONCLAVE_DEBIAN_MIRROR if that is set.
source tests/checks/library
source tests/checks/inputs

case ${1:-} in
    12) suite=bookworm ;;
    13) suite=trixie ;;
    *) die "name the release of Debian: 12 or 13" ;;
esac
[ "$(id -u)" -eq 0 ] || die "only root can install a system into a folder"
need "debootstrap:a minimal Debian" "debian-archive-keyring:a minimal Debian" "git:the list of files"

work=$(mktemp -d "${TMPDIR:-/var/tmp}/conclave-debian.XXXXXX")
trap 'rm -rf --one-file-system "$work"' EXIT
system=$work/root
quietly "Installing Debian $1" debootstrap --variant=minbase $suite "$system" ${CONCLAVE_DEBIAN_MIRROR:+"$CONCLAVE_DEBIAN_MIRROR"}
echo '127.0.0.1 localhost' >"$system/etc/hosts"
git archive --prefix=conclave/ "$(work_tree)" | tar -x -C "$system/root"

# The mounts and all processes end with their namespaces.
unshare --mount --pid --fork --kill-child bash -es "$system" <<'END'
mount -t proc proc "$1/proc"
mount -t devpts devpts "$1/dev/pts"
chroot "$1" env -i HOME=/root PATH=/usr/sbin:/usr/bin bash -ec 'cd ~/conclave; ./bootstrap demo; ./bootstrap test --all' </dev/null
END
