"""lint_c.py BUILD STEPS FILE…: runs clang-tidy and cppcheck on C files, on all processors.

BUILD has compile_commands.json. STEPS limits clang's analyzer in each function.

$CONCLAVE_CACHE remembers the checks that found nothing. The key is the tool's version, its
arguments, its settings, and the contents of the file and of every header that the file includes.
Paths are relative to the current folder, so that all clones share the results.
"""

import hashlib
import json
import os
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import cache
from pathlib import Path

FLAGS = ["-I.", "-D_POSIX_C_SOURCE=200809L"]
CPPCHECK = [
    "cppcheck", "--std=c11", "--enable=warning,performance,portability", "--inline-suppr",
    "--suppress=missingIncludeSystem", "--quiet", "--error-exitcode=1", *FLAGS,
    # cppcheck does not read Criterion's headers.
    "-DTest(suite,name,...)=void suite##_##name(void)", "-DTestSuite(...)=",
    "-Dcr_assert_not_null(value,...)=if (!(value)) abort()",
]


@dataclass
class Check:
    command: list[str]
    list_inputs: list[str]  # a command that prints the file and its headers as a rule for make
    settings: list[str]  # other files that the tool reads, if they exist


def run(command: list[str]) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, capture_output=True, text=True, errors="replace", check=False)


@cache
def version(tool: str) -> str:
    return run([tool, "--version"]).stdout


def digest(file: str) -> str:
    return hashlib.sha256(Path(file).read_bytes()).hexdigest() if os.path.exists(file) else "missing"


def inputs(check: Check) -> list[str]:
    """Returns the files that the check reads, or none if they are unknown or there is no cache."""
    if not os.environ.get("CONCLAVE_CACHE") or (rule := run(check.list_inputs)).returncode != 0:
        return []
    return shlex.split(rule.stdout.replace("\\\n", " "))[1:] + check.settings


def cache_entry(check: Check, files: list[str]) -> Path | None:
    if not files:
        return None
    key = json.dumps([version(check.command[0]), check.command, [(f, digest(f)) for f in files]])
    return Path(os.environ["CONCLAVE_CACHE"], "lint", hashlib.sha256(key.encode()).hexdigest())


def perform(check: Check) -> str:
    """Returns "cached", "clean" or "failed"."""
    files = inputs(check)
    entry = cache_entry(check, files)
    if entry and entry.exists():
        return "cached"
    result = run(check.command)
    if result.returncode != 0:
        print(result.stdout + result.stderr or f"failed: {shlex.join(check.command)}", flush=True)
        return "failed"
    if entry and entry == cache_entry(check, files):  # else somebody has edited a file meanwhile
        entry.parent.mkdir(parents=True, exist_ok=True)
        entry.touch()
    return "clean"


def compiler_flags(build: str) -> dict[str, list[str]]:
    """Returns the flags of each file that the build compiles, and of the plug-ins of the tests."""
    plugin = ["-std=c17", *FLAGS, f"-I{build}/generated/headers", "-DWRONG=(void) 0"]
    flags = {str(file): plugin for file in Path("tests/plugin").glob("*.c")}
    for entry in json.loads(Path(build, "compile_commands.json").read_text()):
        words = shlex.split(entry["command"])
        file = os.path.relpath(os.path.realpath(entry["file"]))
        flags[file] = [word.replace(os.getcwd(), ".") for word in words[1 : words.index("-o")]]
    return flags


def main(build: str, steps: str, *files: str) -> int:
    flags = compiler_flags(build)
    depth = ["-Xclang", "-analyzer-config", "-Xclang", f"max-nodes={steps}"]
    checks = []
    for file in map(os.path.relpath, files):
        checks.append(Check([*CPPCHECK, file], ["cc", "-MM", "-MG", *FLAGS, file], []))
        if file in flags:
            tidy = ["clang-tidy", "--quiet", file, "--", *flags[file], *depth]
            settings = [str(folder / ".clang-tidy") for folder in Path(file).parents]
            checks.append(Check(tidy, ["clang", "-M", *flags[file], file], settings))
    with ThreadPoolExecutor(int(run(["nproc"]).stdout)) as pool:
        results = list(pool.map(perform, checks))
    counts = ", ".join(f"{results.count(kind)} {kind}" for kind in ("clean", "cached", "failed"))
    print(f"clang-tidy and cppcheck: {counts}")
    return int("failed" in results)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
