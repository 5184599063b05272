#!/usr/bin/env bash
# threads: run the commands that use several threads under ThreadSanitizer
# `why` and `shrink` take one thread for each core, so they need two cores.
source tests/tools/checks/library

need "${test_packages[@]}"
folder=build-threads fixed=()
if setarch -R true 2>/dev/null; then fixed=(setarch -R); fi # a random memory layout can leave no room for ThreadSanitizer
build_target=conclave configure_and_build $folder -DCMAKE_BUILD_TYPE=Debug -DCONCLAVE_TESTS=OFF \
    -DCMAKE_C_FLAGS="-O1 -fsanitize=thread -fno-omit-frame-pointer"
rm -f $folder/{runs.db,bug.yaml,ticket.yaml}
while read -r command; do
    # shellcheck disable=SC2086
    TSAN_OPTIONS=halt_on_error=1:exitcode=66 "${fixed[@]}" $folder/conclave $command >$folder/log 2>&1 || [ $? -eq 1 ] \
        || { cat $folder/log; exit 1; }
    say "threads: $command"
done <<END
sweep swarm --seeds 1..200 --jobs 4 --db $folder/runs.db --quiet
sweep swarm --seeds 1..300 --jobs 3 --db $folder/runs.db --resume --causes --quiet
hunt quickstart --seeds 1..3000 --jobs 4 --for split_votes>4
threshold quickstart --vary network.loss=0%..60% --seeds 1..40 --jobs 4 --for split_votes>3
run scenarios/stories/raft --runs 2 --jobs 4 --quiet
compare quickstart --against quickstart --runs 20 --jobs 4
fuzz --set algorithm=raft --runs 40 --jobs 4 -o $folder/bug.yaml
why latency-storm
shrink latency-storm --for storms>0 -o $folder/ticket.yaml
tune quickstart --budget 1h --jobs 4
review tests/unit/import/samples/keepalived.conf --nodes 2 --budget 1h --jobs 4
END
say "ThreadSanitizer finds nothing"
