#!/usr/bin/env bash
# release [--full] [--restart] [--list | PART…]: run all kinds of checks before a release, or some of them
# The slowest checks take a sample, and say which. With --full they check everything, which takes many hours.
# The release skips the parts that have passed on this commit, unless a file is changed or new. --restart runs them again.
source tests/checks/library
source tests/checks/parts

sample=' --sample' all='' kind=sample restart=false words=()
for word in "$@"; do
    case $word in
        --full) sample='' all=' --all' kind=full ;;
        --restart) restart=true ;;
        *) words+=("$word") ;;
    esac
done
export CONCLAVE_IN_CI=1 # no part takes a smaller sample than CI
[ -n "$sample" ] || export CONCLAVE_THOROUGH=1
# Split a part whose sample takes more than 20 minutes on two cores.
parts=(
    "ci: .ci/run"
    "debian-12: ./bootstrap debian 12"
    "debian-13: ./bootstrap debian 13"
    "gnuplot: ./bootstrap gnuplot"
    "thorough: ./bootstrap thorough -E released"
    "released: ./bootstrap thorough -R released"
    "growth: ./bootstrap growth --all"
    "gallery: ./bootstrap gallery"
    "papers: ./bootstrap papers --check"
    "swarm: ./bootstrap swarm 20000"
    "agreement: ./bootstrap agreement"
    "textbook: ./bootstrap textbook"
    "changes: ./bootstrap changes"
    "planted-1: ./bootstrap planted 1..120"
    "planted-2: ./bootstrap planted 121..240"
    "go: ./bootstrap go --all"
    "rust: ./bootstrap rust"
    "drills: ./bootstrap drills"
    "etcd: ./bootstrap servers etcd"
    "servers: ./bootstrap servers others"
    "native: ./bootstrap servers native"
    "shipped: ./bootstrap servers shipped$sample"
    "go-tutorials: ./bootstrap servers tutorials"
    "allocations: ./bootstrap allocations$sample"
    "sanitizers: ./bootstrap sanitizers --rest"
    "advice-sanitizers: ./bootstrap sanitizers --advice"
    "gcc-sanitizers: ./bootstrap sanitizers$all gcc"
    "warnings: ./bootstrap warnings"
    "clang: ./bootstrap clang$sample"
    "lint: ./bootstrap lint --deep$sample"
    "fuzz: ./bootstrap fuzz${sample:- 1800}"
    "determinism: ./bootstrap determinism$sample"
    "valgrind: ./bootstrap valgrind$sample"
    "mutants: ./bootstrap mutants$sample"
    "coverage: ./bootstrap coverage"
    "threads: ./bootstrap threads"
)
choose_parts "${words[@]}"

remember_parts build-release/$kind
if $restart; then forget_parts; fi
run_parts
