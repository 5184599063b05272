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

ends() { # status, job…
    local job status temporary
    for job in "${@:2}"; do
        status=0
        rm -f regressions.xml
        temporary=$(mktemp -d -p "$work")
        ln -s "$work/bin" "$temporary/bin"
        RUNNER_TEMP=$temporary TMPDIR=$temporary GITHUB_STEP_SUMMARY=$work/summary \
            CI_MERGE_REQUEST_DIFF_BASE_SHA=${base-$(git rev-parse -q --verify HEAD^ || true)} \
            bash -e "$work/$job" >"$work/out" 2>"$work/err" || status=$?
        [ $status = "$1" ] || fail "$job: the status is $status, not $1"
        [ $status = 2 ] || inside regressions.xml says '<testcase'
    done
}

git init -q first && cd first
commits 150ms..300ms 1ms
ends 1 github gitlab # the first commit of a repository has no parent, and no merge request
git init -q ../good && cd ../good
commits 150ms..300ms 9s
ends 0 github gitlab

git init -q ../later && cd ../later
git -c user.name=test -c user.email=test@localhost commit -qm start --allow-empty
commits 150ms..300ms 1ms
ends 1 github gitlab
git reset -q --hard HEAD^
commits 150ms..300ms 9s
ends 0 github gitlab
commits 155ms..305ms 9s
ends 0 github gitlab # a harmless change
commits 600ms..1200ms 9s
ends 1 github gitlab # only the comparison fails
inside "$work/summary" matches 'crash.yaml .*WORSE'
base='' ends 1 gitlab # a push has no merge request

git clone -q --depth 2 "file://$work/later" ../two && cd ../two
ends 1 github gitlab # the depth of the job for GitHub
git clone -q --depth 1 "file://$work/later" ../one && cd ../one
base=$(git -C ../later rev-parse HEAD^) ends 2 github gitlab
says 'shallow clone'
base='' ends 2 gitlab && says 'shallow clone'

cd ../later
commits '[' 9s
commits 150ms..300ms 9s
ends 0 github gitlab # the repair of an invalid file
commits '[' 9s
commits 150ms..300ms 9s 'network: {keep_alive: 5s}'
ends 1 github gitlab # only --strict fails, because datagrams have no keep-alive
echo 'the jobs judge each commit'
