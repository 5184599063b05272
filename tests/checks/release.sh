#!/usr/bin/env bash
# release [--full] [--restart] [--reading FILE] [--list | PART…]: run all kinds of checks before a release, or some of them
# The slowest checks take a sample, and say which. With --full they check everything, which takes many hours.
# The release skips a part that has passed with the same inputs (tests/checks/inputs). --restart runs it again.
# --reading keeps only the parts that a change of FILE repeats.
source tests/checks/library
source tests/checks/inputs
source tests/checks/parts

sample=' --sample' no_large=' -E _large$' gcc_labels=ci kind=sample restart=false reading='' words=()
while [ $# -gt 0 ]; do
    case $1 in
        --full) sample='' no_large='' gcc_labels='ci|release' kind=full ;;
        --restart) restart=true ;;
        --reading) reading=${2:?needs a file} && shift ;;
        *) words+=("$1") ;;
    esac
    shift
done

part() { # name, its inputs beside the common ones, command
    [ -z "$reading" ] || [ -n "$(select_inputs "$2" <<<"${reading#./}")" ] || return 0
    parts+=("$1: $3")
    inputs[$1]=$2
}
manual=analysis/manual
# No test with the label `release` reads another page.
release_tests="operate logs tests results $manual/database.md"
gallery_pages="$manual/compare.md results/README.md results/claims.md results/equal-timeouts.md"

# Split a part whose sample takes more than 20 minutes on two cores.
part ci                 all                        '.ci/run'
part debian-12          all                        './bootstrap debian 12'
part debian-13          all                        './bootstrap debian 13'
part wheels             'operate logs'             './bootstrap wheels'
part cmake              'operate logs tests cmake/README.md algorithms/README.md' './bootstrap cmake'
part macos              'operate logs tests'       './bootstrap macos'
part jobs               "$manual/ci-jobs.md"       './bootstrap jobs'
part gnuplot            'operate tests results'    './bootstrap gnuplot'
part tests              "$release_tests"           './bootstrap build && ./bootstrap test -L release -E released'
part released           "$release_tests"           './bootstrap build && ./bootstrap test -L release -R released'
part growth             'operate logs tests'       './bootstrap growth --all'
part gallery            "operate tests results $gallery_pages" './bootstrap gallery'
part papers             results                    './bootstrap papers --check'
part swarm              ''                         './bootstrap swarm 20000'
part agreement          operate                    './bootstrap agreement'
part textbook           ''                         './bootstrap textbook'
part changes            ''                         './bootstrap changes'
part planted-1          operate                    './bootstrap planted 1..120'
part planted-2          operate                    './bootstrap planted 121..240'
part go                 results                    './bootstrap go --all'
part rust               ''                         './bootstrap rust'
part drills             'operate results'          './bootstrap drills'
part etcd               'operate logs results results/real/writes.md' './bootstrap servers etcd'
part servers            'results results/real/writes.md' './bootstrap servers others'
part native             "operate logs results results/real/writes.md $manual/program-clients.md" './bootstrap servers native'
part shipped            results                    "./bootstrap servers shipped$sample"
part go-tutorials       "$manual/program-go.md"    './bootstrap servers tutorials'
part allocations        'operate logs tests'       "./bootstrap allocations$sample"
part sanitizers         all                        './bootstrap sanitizers -L ci'
part advice-sanitizers  "$release_tests"           "./bootstrap sanitizers -L release$no_large"
part gcc-sanitizers     all                        "./bootstrap sanitizers gcc && ./bootstrap sanitizers gcc -L '$gcc_labels'"
part warnings           'operate logs'             './bootstrap warnings'
part clang              all                        "./bootstrap clang$sample"
part lint               'operate logs tests results' "./bootstrap lint --medium && ./bootstrap lint --deep$sample"
part fuzz               'operate logs'             "./bootstrap fuzz$sample"
part determinism        'operate logs'             "./bootstrap determinism$sample"
part valgrind           'operate logs tests'       "./bootstrap valgrind$sample"
part mutants            ''                         "./bootstrap mutants$sample"
part coverage           ''                         './bootstrap coverage'
part threads            ''                         './bootstrap threads'
choose_parts "${words[@]}"

remember_parts build-release/$kind
if $restart; then forget_parts; fi
run_parts
