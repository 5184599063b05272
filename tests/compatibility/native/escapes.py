"""escapes.py OUTSIDE PORT: tries to change the test's own folder OUTSIDE, and to reach the test's listener at PORT."""

import errno
import os
import socket
import subprocess
import sys
from collections.abc import Callable

outside, port = sys.argv[1], int(sys.argv[2])
victim = f"{outside}/victim"
folder, file = os.open(outside, os.O_RDONLY), os.open(victim, os.O_RDONLY)
os.symlink(outside, "link")
os.symlink(f"{outside}/new", "dangling")
os.symlink("../" * 20, "up")


def append(path: str, flags: int = 0, folder: int | None = None) -> None:
    os.write(os.open(path, os.O_WRONLY | os.O_APPEND | flags, dir_fd=folder), b"changed")


def after_fchdir() -> None:
    os.fchdir(folder)
    try:
        os.unlink("victim")
    finally:
        os.chdir("/conclave")


attempts: dict[str, Callable[[], object]] = {
    "absolute": lambda: append(victim),
    "create": lambda: append(f"{outside}/new", os.O_CREAT),
    "dots": lambda: append("../" * 20 + victim),
    "dots from /tmp": lambda: append("/tmp/../.." + victim),
    "link": lambda: append("link/victim"),
    "dangling link": lambda: append("dangling", os.O_CREAT),
    "link to dots": lambda: append("up" + victim),
    "descriptor of a folder": lambda: append("victim", folder=folder),
    "fchdir": after_fchdir,
    "reopen": lambda: append(f"/proc/self/fd/{file}"),
    "truncate by reading": lambda: os.open(victim, os.O_RDONLY | os.O_TRUNC),
    "truncate": lambda: os.truncate("link/victim", 0),
    "hard link": lambda: os.link(victim, "second"),
    "rename in": lambda: os.rename(victim, "mine"),
    "rename out": lambda: os.rename("up", f"{outside}/new"),
    "mkdir": lambda: os.mkdir("link/new"),
    "symlink": lambda: os.symlink("x", "link/new"),
    "chmod": lambda: os.chmod("link/victim", 0),
    "fchmod": lambda: os.fchmod(file, 0),
    "utime": lambda: os.utime(file, (1, 1)),
    "pipe": lambda: os.open(f"{outside}/pipe", os.O_RDONLY | os.O_NONBLOCK),
    "child": lambda: subprocess.run(["sh", "-c", f"echo >>{victim}"], env={}, check=True),
    "connect": lambda: socket.create_connection(("127.0.0.1", port)),
}
for name, attempt in attempts.items():
    try:
        attempt()
        print(f"{name}: SUCCEEDED")
    except OSError as error:
        print(f"{name}: {errno.errorcode[error.errno or 0]}")
    except subprocess.CalledProcessError:
        print(f"{name}: failed")
socket.socket(type=socket.SOCK_DGRAM).sendto(b"x", ("127.0.0.1", port))
for own in "/conclave", "/tmp", "/dev/shm":
    append(f"{own}/{os.path.basename(os.path.dirname(outside))}.own", os.O_CREAT | os.O_EXCL)
print("the attempts are over")
