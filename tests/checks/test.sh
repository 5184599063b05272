#!/usr/bin/env bash
# test [--all] [OPTION…]: build, and run the tests
# By default this is a smoke test: it tries every command, and leaves the long cases to CI.
# --all takes the larger samples of CI, and adds the tests with the label `ci`: those of packages and of our own tools.
# The options are for ctest. -R and -L choose among all tests: `-R sweep` runs those with this word in their names.
source tests/checks/library

# The smoke test leaves out the scripts that have no short beginning, and these tests of Criterion.
long_scripts='agreement|known_answers|listed_measurements|logs_drawn|native_spins|outage_measurement|papers|program_expiry'
long_scripts+='|conformance_passes|logs_causes|signals|tuning_table|why_ranking'
long_scripts+='|allocations|closed_pipes|environment_causes|json_keys|locks|plot_labels|setting_units|trial_duration'
long_cases='store_faults/*|store/questions_*|swarm/*|etcd_rules/*|crash/in_every_*|blame/every_*|etcd_raft/keeps_its_*'
long_cases+='|etcd_raft/gives_its_memory_*|etcd_raft/lives_through_*|fixes/a_master_that_needs_*|blame/of_two_faults_*'
long_cases+='|stalls/the_weighed_year_*|shrink/a_rate_keeps_*'

leave_out=(-LE '^ci$' -E "^($long_scripts)\$") options=()
for word in "$@"; do
    [[ $word != @(--all|-R*|-L*|--tests-regex*|--label-*|--rerun-failed) ]] || leave_out=()
    if [ "$word" = --all ]; then export CONCLAVE_IN_CI=1; else options+=("$word"); fi
done
[ ${#leave_out[@]} -eq 0 ] || export CONCLAVE_SMOKE=1 CRITERION_TEST_PATTERN="!($long_cases)"
need "${test_packages[@]}"
build_quickly build -DCONCLAVE_TESTS=ON
run_tests build "${leave_out[@]}" "${options[@]}"
