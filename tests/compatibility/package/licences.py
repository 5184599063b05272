"""licences.py FILE…: each wheel, archive, Debian package or page has no GPL code, and the notices of exactly what it contains.

The contents are recognised in the bytes themselves, not taken from the build. Prints what each file contains.
"""

import base64
import gzip
import html
import io
import re
import subprocess
import sys
import tarfile
import zipfile
from collections.abc import Iterator
from pathlib import Path

# The name of a notice, and a text that only this software puts into a binary.
MARKS = {
    "libfyaml": b"fy_scan_to_next_token() failed",
    "libpcre2-8": b"unmatched closing parenthesis",
    "libsqlite3": b"database disk image is malformed",
    "libutf8proc": b"Invalid options for UTF-8 processing chosen.",
    "libz": b"invalid distance too far back",
    "go": b"runtime.goexit",
    "wasi-libc": b"wasi_snapshot_preview1",
}
GO_PACKAGES = {
    "go.etcd.io/etcd": "etcd",
    "github.com/gogo/protobuf": "gogo-protobuf",
    "github.com/golang/protobuf": "golang-protobuf",
}
# The same for the page's script.
SCRIPT_MARKS = {
    "@codemirror/autocomplete": "cm-completionLabel",
    "@codemirror/lint": "cm-lintRange",
    "@codemirror/view": "cm-scroller",
}
COMES_WITH = {"libfyaml": "xxhash", "wasi-libc": "compiler-rt"}  # these have no texts
OUR_LIBFYAML = b"libfyaml with the list of Conclave"  # see cmake/libfyaml/build
GPL = re.compile(rb"General\s+Public\s+License|(?:SPDX-License-Identifier|License):\s*[AL]?GPL")
BINARY = (b"\x7fELF", b"!<arch>", b"\0asm")
SOURCE_OF_GO = re.compile(rb"\0((?:github\.com/[\w.-]+|[a-z.]+\.[a-z]+(?:/x)?)/[\w.-]+)/[\w./-]*\.go(?=\0)")


def software_in(binary: bytes) -> set[str]:
    found = {name for name, mark in MARKS.items() if mark in binary}
    if "go" in found:
        packages = {path.decode() for path in SOURCE_OF_GO.findall(binary)}
        found |= {GO_PACKAGES.get(package, package) for package in packages}
    return found | {COMES_WITH[name] for name in found if name in COMES_WITH}


def gpl_in(name: str, data: bytes) -> Iterator[str]:
    if GPL.search(data):
        yield f"{name} names the GPL"
    if MARKS["libfyaml"] in data and OUR_LIBFYAML not in data:
        yield f"{name} contains a libfyaml that cmake/libfyaml/build did not make; its fy-list.h may be under the GPL"


def differences(contained: set[str], noticed: set[str]) -> Iterator[str]:
    yield from (f"the notice of {name} is missing" for name in sorted(contained - noticed))
    yield from (f"it has the notice of {name}, but not its code" for name in sorted(noticed - contained))


def check_page(name: str, data: bytes) -> Iterator[str]:
    page = data.decode()
    packed = re.search(r'id="engine">([^<]*)<', page)
    if packed is None:
        yield f"{name} is no page of the playground"
        return
    engine = gzip.decompress(base64.b64decode(packed[1]))
    notices = re.findall(r"<details><summary>([^<]+)</summary><pre>[^<]+</pre>", page)
    noticed = {html.unescape(notice) for notice in notices}
    contained = {"Conclave"} | software_in(engine) | {name for name, mark in SCRIPT_MARKS.items() if mark in page}
    print(f"{name}: {', '.join(sorted(noticed)) or 'no notices'}")
    yield from gpl_in(name, data + engine)
    # Most of npm's packages leave no mark. The bundler lists them.
    known = {*MARKS, *SCRIPT_MARKS, *COMES_WITH.values(), "Conclave"}
    yield from (f"{name}: {problem}" for problem in differences(contained, noticed & known))


def files_of(path: Path) -> dict[str, bytes]:
    if path.suffix == ".whl":
        with zipfile.ZipFile(path) as wheel:
            return {name: wheel.read(name) for name in wheel.namelist()}
    is_deb = path.suffix == ".deb"
    packed = subprocess.check_output(["dpkg-deb", "--fsys-tarfile", str(path)]) if is_deb else path.read_bytes()
    with tarfile.open(fileobj=io.BytesIO(packed)) as archive:
        contents = ((member.name, archive.extractfile(member)) for member in archive)
        return {name: content.read() for name, content in contents if content is not None}


def check_package(path: Path) -> Iterator[str]:
    contained, noticed = {"Conclave"}, set()
    for name, data in files_of(path).items():
        folder, _, base = name.rpartition("/")
        if base == "playground.html":
            yield from check_page(f"{path.name}: {base}", data)
            continue
        yield from gpl_in(name, data)
        if data.startswith(BINARY):
            contained |= software_in(data)
        elif data and folder.endswith("share/doc/conclave/licences"):
            noticed.add(base)
        elif data and name.endswith("share/doc/conclave/copyright"):
            noticed.add("Conclave")
    print(f"{path.name}: {', '.join(sorted(contained))}")
    yield from differences(contained, noticed)


def main(paths: list[Path]) -> int:
    status = 0
    for path in paths:
        for problem in check_page(path.name, path.read_bytes()) if path.suffix == ".html" else check_package(path):
            print(f"{path}: {problem}", file=sys.stderr)
            status = 1
    return status


if __name__ == "__main__":
    sys.exit(main([Path(word) for word in sys.argv[1:]]) if sys.argv[1:] else __doc__)
