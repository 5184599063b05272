#!/usr/bin/env bash
# ci_jobs.sh CONCLAVE: the test of each job in ci.md judges the commit that adds a suite, and later changes.
source "$(dirname "$0")/../../library"
needs git
cd "$work"
mkdir bin
ln -s "$conclave" bin/conclave
export PATH=$work/bin:$PATH GIT_CONFIG_GLOBAL=/dev/null

# The lines after the unpacking of the archive, to the end of the script.
test_of() { # the job's file
    awk -v file="$1" '/^```/ { is_job = $2 == file } is_job && /tar -xzf/ { on = 1; next }
        /- if: always|artifacts:/ { on = 0 } on { sub(/^ *(- \|?)?/, ""); print }' "$root/analysis/manual/ci.md"
}
test_of failover.yml >github
test_of .gitlab-ci.yml >gitlab

commits() { # Raft's election timeout, the limit for the median failover, and more lines
    mkdir -p tests
    printf '%s\n' 'duration: 10s' 'algorithm: raft' "raft: {election_timeout: $1}" 'cluster: {nodes: 3}' 'runs: 200' >cluster.yaml
    printf '%s\n' 'extends: ../cluster.yaml' 'faults: [{at: 4s, crash: leader}]' "objectives: [failover_time.p50 < $2]" \
        "${@:3}" >tests/crash.yaml
    git add cluster.yaml tests
    git -c user.name=test -c user.email=test@localhost commit -qm change
}

# clone BRANCH: a job's checkout of the repository in the current folder.
clone() { rm -rf "$work/job" && git clone -q -b "$1" "file://$PWD" "$work/job"; }

# pushed BEFORE STATUS: both jobs end so for a push of the current branch.
pushed() { BEFORE=$1 CI_COMMIT_BEFORE_SHA=$1 ends "$2"; }
no_commit=0000000000000000000000000000000000000000
pushed_one() { pushed "$(git rev-parse HEAD^)" "$1"; }
# requested STATUS: the same for a request to merge the last commit.
requested() { BEFORE=HEAD^ CI_COMMIT_BEFORE_SHA=$no_commit CI_MERGE_REQUEST_DIFF_BASE_SHA=$(git rev-parse HEAD^) ends "$1"; }

ends() { # status
    local job status temporary
    clone "$(git branch --show-current)"
    for job in github gitlab; do
        status=0
        rm -f "$work/job/regressions.xml"
        temporary=$(mktemp -d -p "$work")
        ln -s "$work/bin" "$temporary/bin"
        (cd "$work/job" && RUNNER_TEMP=$temporary TMPDIR=$temporary GITHUB_STEP_SUMMARY=$work/summary \
            DEFAULT_BRANCH=main CI_DEFAULT_BRANCH=main bash -e "$work/$job") >"$work/out" 2>"$work/err" || status=$?
        [ $status = "$1" ] || fail "$job: the status is $status, not $1"
        inside "$work/job/regressions.xml" says '<testcase'
    done
}

git init -q -b main first && cd first
commits 150ms..300ms 1ms
pushed $no_commit 1 # the first push of a repository must meet its goals
git init -q -b main ../good && cd ../good
commits 150ms..300ms 9s
pushed $no_commit 0

git init -q -b main ../later && cd ../later
git -c user.name=test -c user.email=test@localhost commit -qm start --allow-empty
commits 150ms..300ms 1ms
requested 1
git reset -q --hard HEAD^
commits 150ms..300ms 9s
requested 0
commits 155ms..305ms 9s
pushed_one 0 # a harmless change
fast=$(git rev-parse HEAD)

git checkout -qb feature
commits 600ms..1200ms 9s
requested 1 # only the comparison fails
inside "$work/summary" matches 'crash.yaml .*WORSE'
commits 600ms..1200ms 9s '# a second commit'
pushed "$fast" 1
pushed $no_commit 1 # the first push of this branch

# A merged-results pipeline must not count what the target has changed since the branch began.
git checkout -qb words "$fast" && echo words >README && git add README && git -c user.name=test -c user.email=test@localhost commit -qm words
git checkout -qb merged feature && git -c user.name=test -c user.email=test@localhost merge -q --no-edit words
CI_MERGE_REQUEST_TARGET_BRANCH_SHA=$(git rev-parse feature) CI_MERGE_REQUEST_DIFF_BASE_SHA=$fast pushed_one 0

git checkout -q main
commits 150ms..300ms 9s '# a forced push replaces this commit'
replaced=$(git rev-parse HEAD)
git reset -q --hard feature
git config uploadpack.allowAnySHA1InWant true
pushed "$replaced" 1

commits '[' 9s
commits 150ms..300ms 9s
pushed_one 0 # the repair of an invalid file
commits '[' 9s
commits 150ms..300ms 9s 'network: {keep_alive: 5s}'
pushed_one 1 # only --strict fails, because datagrams have no keep-alive
echo 'the jobs judge each push and each request'
