#!/usr/bin/env bash
# jobs: check our workflow, and the manual's jobs for GitHub and GitLab
# It checks them against the schemas of these services, and their commands with shellcheck. If actionlint is installed, it runs, too.
source tests/tools/checks/library

need "shellcheck:the commands of the jobs" "python3:the schemas"
checker=$(from_pypi check-jsonschema==0.40.0)
folder=build-jobs
rm -rf $folder
mkdir $folder
awk -v folder=$folder '/^```/ { file = $2 ~ /\.yml$/ ? $2 : ""; sub(/^\./, "", file); next } file { print > (folder "/" file) }' \
    analysis/manual/ci.md
github=(.github/workflows/*.yml "$folder/failover.yml") gitlab=$folder/gitlab-ci.yml

export PYTHONPATH=$checker
python3 -m check_jsonschema --builtin-schema vendor.github-workflows "${github[@]}"
python3 -m check_jsonschema --builtin-schema vendor.gitlab-ci $gitlab
# Each job gets a script of its own, because an `exit` ends only that job.
python3 - $folder "${github[@]}" $gitlab <<'END'
import sys
import tempfile
from ruamel.yaml import YAML

folder, *names = sys.argv[1:]
for name in names:
    file = YAML(typ="safe").load(open(name))
    for job in file.get("jobs", file).values():
        commands = [step.get("run", "") for step in job.get("steps", [])] + job.get("script", [])
        with tempfile.NamedTemporaryFile("w", dir=folder, suffix=".sh", delete=False) as script:
            print(*commands, sep="\n", file=script)
END
shellcheck --shell=bash $folder/*.sh
if command -v actionlint >/dev/null; then actionlint "${github[@]}"; else say "skipped: actionlint is not installed"; fi
say "the linters find nothing in the jobs"
