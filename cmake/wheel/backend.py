"""backend.py ARCHIVE FOLDER: writes the wheel for an archive of `./bootstrap package` into FOLDER.

This is also the build backend (PEP 517) of `pip install .`. It needs only Python's standard library.
"""

import base64
import hashlib
import os
import platform
import re
import subprocess
import sys
import sysconfig
import tarfile
import tempfile
import time
import tomllib
import zipfile
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
MODULE = "conclave_sim"  # `conclave` is the name of the library for programs in Python
# The wheel has the program and the manual. The libraries, headers and man pages are in the archive.
CARRIED = ("bin/", "lib/conclave/", "share/conclave/", "share/doc/")
GLIBC = re.compile(r"lib(c|m|dl|pthread|rt)\.so\.\d+|ld-linux.*")
MACHINES = {62: "x86_64", 183: "aarch64"}  # e_machine of ELF
OLDEST_ZIP_TIME = 315532800  # 1980


class File(NamedTuple):
    name: str
    data: bytes
    executable: bool = False


def version_and_summary() -> tuple[str, str]:
    text = (ROOT / "CMakeLists.txt").read_text(encoding="utf-8")
    found = re.search(r'project\(conclave VERSION (\S+).*?DESCRIPTION "(.*?)"', text, re.DOTALL)
    assert found is not None
    return found[1], found[2]


def metadata() -> bytes:
    version, summary = version_and_summary()
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    fields = [
        "Metadata-Version: 2.2",
        f"Name: {project['name']}",
        f"Version: {version}",
        f"Summary: {summary}",
        # No License-Expression: it would have to name the libraries, and only the build finds out which it includes.
        "License: MIT; the notices of included software are in share/doc/conclave/licences and in the playground's page",
        "Classifier: License :: OSI Approved :: MIT License",
        f"Requires-Python: {project['requires-python']}",
        "Description-Content-Type: text/markdown",
    ]
    return "\n".join(fields).encode() + b"\n\n" + (ROOT / "README.md").read_bytes()


def info_folder() -> str:
    return f"{MODULE}-{version_and_summary()[0]}.dist-info"


def info_files() -> list[File]:
    """The files of the folder .dist-info that are known before the build."""
    info = info_folder()
    return [
        File(f"{info}/METADATA", metadata()),
        File(f"{info}/LICENSE", (ROOT / "LICENSE").read_bytes()),
        File(f"{info}/entry_points.txt", f"[console_scripts]\nconclave = {MODULE}.__main__:main\n".encode()),
    ]


def this_platform() -> str:
    if sys.platform != "darwin":
        return re.sub(r"[-.]", "_", sysconfig.get_platform())
    major, minor = platform.mac_ver()[0].split(".")[:2]
    return f"macosx_{major}_{minor if major == '10' else 0}_{platform.machine()}"


def platform_of(files: Iterable[File]) -> str:
    """The tag that the binaries deserve: `manylinux` only if they need nothing but glibc."""
    binaries = [file.data for file in files if file.data.startswith(b"\x7fELF")]
    machine = MACHINES.get(int.from_bytes(binaries[0][18:20], "little")) if binaries else None
    if machine is None:
        return this_platform()
    needs = ""
    for data in binaries:
        with tempfile.NamedTemporaryFile() as binary:
            binary.write(data)
            binary.flush()
            needs += subprocess.check_output(
                ["readelf", "--dynamic", "--version-info", "--wide", binary.name],
                env={**os.environ, "LC_ALL": "C"},
                text=True,
            )
    libraries = re.findall(r"\(NEEDED\).*\[(.*)\]", needs)
    versions = [int(minor) for minor in re.findall(r"Name: GLIBC_2\.(\d+)", needs)]
    if "GLIBC_ABI_DT_RELR" in needs:
        versions.append(36)
    if versions and all(GLIBC.fullmatch(library) for library in libraries):
        return f"manylinux_2_{max(versions)}_{machine}"
    return f"linux_{machine}"


def record_line(file: File) -> str:
    digest = base64.urlsafe_b64encode(hashlib.sha256(file.data).digest()).rstrip(b"=").decode()
    return f"{file.name},sha256={digest},{len(file.data)}\n"


def write_wheel(installed: list[File], platform_tag: str, folder: Path) -> str:
    """The names of `installed` start at the prefix. Returns the name of the wheel."""
    stem = f"{MODULE}-{version_and_summary()[0]}"
    tag = f"py3-none-{platform_tag}"
    info = info_folder()
    about = f"Wheel-Version: 1.0\nGenerator: conclave\nRoot-Is-Purelib: false\nTag: {tag}\n"
    files = [file._replace(name=f"{MODULE}/{file.name}") for file in sorted(installed)]
    files += [
        File(f"{MODULE}/__init__.py", b""),
        File(f"{MODULE}/__main__.py", Path(__file__).with_name("launcher.py").read_bytes()),
        *info_files(),
        File(f"{info}/WHEEL", about.encode()),
    ]
    files.append(File(f"{info}/RECORD", ("".join(map(record_line, files)) + f"{info}/RECORD,,\n").encode()))

    date = time.gmtime(max(int(os.environ.get("SOURCE_DATE_EPOCH") or 0), OLDEST_ZIP_TIME))[:6]
    name = f"{stem}-{tag}.whl"
    unfinished = folder / f"{name}.part"
    with zipfile.ZipFile(unfinished, "w") as wheel:
        for file in files:
            entry = zipfile.ZipInfo(file.name, date)
            entry.external_attr = (0o100755 if file.executable else 0o100644) << 16
            wheel.writestr(entry, file.data, zipfile.ZIP_DEFLATED, 9)
    unfinished.replace(folder / name)
    return name


def wheel_of_archive(path: Path, folder: Path) -> str:
    files = []
    with tarfile.open(path) as archive:
        for member in archive:
            name = member.name.partition("/")[2]
            content = archive.extractfile(member) if name.startswith(CARRIED) else None
            if content is not None:
                files.append(File(name, content.read(), member.mode & 0o100 != 0))
    return write_wheel(files, platform_of(files), folder)


def build_environment() -> dict[str, str]:
    """The environment in which the user's tools work, also CMake and ninja from PyPI."""
    environment = dict(os.environ)
    # Those are scripts that import their package, and pip hides all installed packages from a build.
    if "pip-build-env-" in environment.get("PYTHONPATH", ""):
        del environment["PYTHONPATH"]
        environment.pop("PYTHONNOUSERSITE", None)
    # `venv/bin/pip` also runs without venv/bin on the PATH.
    path = os.get_exec_path()
    scripts = sysconfig.get_path("scripts")
    if scripts not in path:
        environment["PATH"] = os.pathsep.join([scripts, *path])
    return environment


def prepare_metadata_for_build_wheel(metadata_directory: str, config_settings: object = None) -> str:
    """Without this hook, pip builds the whole wheel to read its metadata."""
    Path(metadata_directory, info_folder()).mkdir(exist_ok=True)
    for file in info_files():
        Path(metadata_directory, file.name).write_bytes(file.data)
    return info_folder()


def build_wheel(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    if os.name != "posix":
        sys.exit("Conclave does not build on Windows. Use WSL 2.")
    with tempfile.TemporaryDirectory() as prefix:
        status = subprocess.call(["bash", "cmake/wheel/build", prefix], cwd=ROOT, env=build_environment())
        if status != 0:
            sys.exit(status)  # the script has said why
        paths = {path.relative_to(prefix).as_posix(): path for path in Path(prefix).rglob("*")}
        files = [
            File(name, path.read_bytes(), path.stat().st_mode & 0o100 != 0)
            for name, path in paths.items()
            if name.startswith(CARRIED) and path.is_file()
        ]
    return write_wheel(files, this_platform(), Path(wheel_directory))


def build_sdist(sdist_directory: str, config_settings: object = None) -> str:
    """The source of the last commit."""
    stem = f"{MODULE}-{version_and_summary()[0]}"
    with tempfile.TemporaryDirectory() as folder:
        info = Path(folder, "PKG-INFO")
        info.write_bytes(metadata())
        output = Path(sdist_directory, f"{stem}.tar.gz").resolve()
        subprocess.check_call(
            ["git", "archive", f"--prefix={stem}/", f"--add-file={info}", "-o", str(output), "HEAD"], cwd=ROOT
        )
    return output.name


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    wheel_of_archive(Path(sys.argv[1]), Path(sys.argv[2]))
