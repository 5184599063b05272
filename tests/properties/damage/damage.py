"""damage.py CONCLAVE COUNT [RECORDING…]: damages each recording COUNT times, as life does.

The timeline of `conclave logs` may get vaguer, but never false. A damage depends only on the recording and its number.
The files of a false timeline stay in the current folder.
"""

import gzip
import json
import random
import re
import shutil
import subprocess
import sys
from pathlib import Path

from truth import LOGS, Judge, Leadership, read_truths

Line = tuple[str, str]  # the time of day, and the text
Files = dict[str, list[Line]]

CLOCK = re.compile(r"\d\d:\d\d:\d\d(?:[.,]\d{3})?")
# The lines of a second program, which many people have in another file: PostgreSQL, and a broker's controller.
OTHER_PROGRAM = re.compile(r" UTC \[\d+\]|\[(?:Quorum)?Controller id=")

# Half of the cases get the timeouts that the cluster had, if they never changed and its logs do not show them.
HASHICORP = "server = true\nbootstrap_expect = 3\n"
CONFIGS = [
    ("consul|drills/consul-leader.*", "consul.hcl", HASHICORP + "performance { raft_multiplier = 5 }\n"),
    ("vault|drills/vault-leader.*", "vault.hcl", 'storage "raft" { performance_multiplier = 5 }\n'),
    ("etcd-3.4", "etcd.yml", "name: n1\nelection-timeout: 1000\nheartbeat-interval: 100\n"),
    ("patroni", "patroni.yml", "scope: a\nname: n1\nbootstrap: {dcs: {ttl: 30, loop_wait: 10, retry_timeout: 10}}\n"),
    (".*keepalived.*", "keepalived.conf", "vrrp_instance VI_1 {\nvirtual_router_id 1\nadvert_int 1\n}\n"),
    (".*redis.*", "sentinel.conf", "sentinel monitor m 10.0.0.1 6379 2\nsentinel down-after-milliseconds m 5000\n"),
]


def read_files(log: str) -> Files:
    files: Files = {}
    text = gzip.decompress((LOGS / f"{log}.log.gz").read_bytes()).decode()
    parts = re.split(r"^==> (.*) <==\n", text, flags=re.MULTILINE)
    for name, content in zip(parts[1::2], parts[2::2]):
        files[name], time = [], ""
        for line in content.splitlines(keepends=True):
            if found := CLOCK.search(line, 0, 60):
                time = found[0].replace(",", ".")
            files[name].append((time, line))
    return files


def some_time(files: Files, chance: random.Random) -> str:
    """Busy times are likelier, because they have more lines."""
    return chance.choice([time for lines in files.values() for time, _ in lines] or [""])


def drop_one(files: Files, chance: random.Random) -> str:
    name = chance.choice(sorted(files))
    del files[name]
    return f"without {name}"


def keep_one(files: Files, chance: random.Random) -> str:
    kept = chance.choice(sorted(files))
    for name in files.keys() - {kept}:
        del files[name]
    return f"only {kept}"


def cut_beginning(files: Files, chance: random.Random) -> str:
    """Each member rotates its log at another time."""
    time, names = some_time(files, chance), chance.choice([sorted(files), [chance.choice(sorted(files))]])
    for name in names:
        files[name] = [line for line in files[name] if line[0] >= time]
    return f"{' '.join(names)} from {time}"


def cut_end(files: Files, chance: random.Random) -> str:
    time, names = some_time(files, chance), chance.choice([sorted(files), [chance.choice(sorted(files))]])
    for name in names:
        files[name] = [line for line in files[name] if line[0] <= time]
    return f"{' '.join(names)} until {time}"


def double_one(files: Files, chance: random.Random) -> str:
    name = chance.choice(sorted(files))
    files[name.replace(".log", " (1).log")] = files[name]
    return f"{name} twice"


def drop_program(files: Files, chance: random.Random) -> str:
    """Redis servers and sentinels have their own files."""
    programs = sorted({name.rstrip("0123456789.log") for name in files})
    dropped = chance.choice(programs) if len(programs) > 1 else None
    for name in list(files):
        files[name] = [line for line in files[name] if not OTHER_PROGRAM.search(line[1])]
        if name.rstrip("0123456789.log") == dropped:
            del files[name]
    return f"without the lines of {dropped or 'other programs'}"


def damage(files: Files, chance: random.Random) -> list[str]:
    kinds = [drop_one, drop_one, keep_one, cut_beginning, cut_beginning, cut_end, cut_end, drop_program]
    done = [kind(files, chance) for kind in chance.sample(kinds, chance.choice([1, 1, 2])) if files]
    if files and chance.random() < 0.1:
        done.append(double_one(files, chance))
    return done


def write_config(log: str, folder: Path) -> list[str]:
    for logs, name, text in CONFIGS:
        if re.fullmatch(logs, log):
            (folder / name).write_text(text, encoding="utf-8")
            return ["--config", name]
    return []


def judge(command: list[str], log: str, files: Files, truth: list[Leadership], folder: Path) -> list[str] | None:
    """The false parts of the timeline; None if Conclave refuses the logs."""
    for name, lines in files.items():
        (folder / name).write_text("".join(text for _, text in lines), encoding="utf-8")
    run = subprocess.run([*command, *sorted(files)],
                         cwd=folder, capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL)
    if run.returncode == 2:
        return None
    if run.returncode != 0:
        return [f"the status is {run.returncode}: {run.stderr}"]
    return Judge(log, truth, json.loads(run.stdout)).falsehoods()


def main() -> int:
    conclave, count, wanted = sys.argv[1], int(sys.argv[2]), sys.argv[3:]
    told = refused = false = 0
    for log, truth in read_truths().items():
        if wanted and log not in wanted:
            continue
        whole = read_files(log)
        for number in range(count + 2):
            files = dict(whole)
            done = damage(files, random.Random(f"{log} {number}")) if number > 1 else ["whole"]
            folder = Path(f"{Path(log).name}-{number}")
            folder.mkdir()
            config = write_config(log, folder) if number % 2 == 1 else []
            wrong = judge([conclave, "logs", "--json", "--year", "2026", *config], log, files, truth, folder)
            refused += wrong is None
            told += wrong is not None
            if wrong is None and number <= 1:
                wrong = ["Conclave refuses the whole recording"]
            if wrong:
                false += 1
                print(f"{folder}: {'; '.join(done)}", *config)
                print(*(f"    {sentence}" for sentence in wrong), sep="\n")
            else:
                shutil.rmtree(folder)
    print(f"{false} of {told} timelines are false; {refused} inputs were refused")
    return int(false > 0 or refused * 4 > told)


if __name__ == "__main__":
    sys.exit(main())
