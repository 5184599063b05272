#!/usr/bin/env bash
# rust [N]: run the conformance suite and N seeds of `swarm`, by default 40, against the example with TiKV's raft-rs
# It needs cargo, which downloads the library.
source tests/tools/checks/library

command -v cargo >/dev/null || die "this check needs cargo; see https://rustup.rs"
need_program
cargo build --release --locked --manifest-path analysis/program/examples/raft_rs/Cargo.toml --target-dir build-rust
program=(--program build-rust/release/raft_rs)

for options in '{}' '{pre_vote: true, check_quorum: true}'; do
    build/conclave run stories/raft "${program[@]}" --set "raft_rs=$options" --runs 20
    rm -f build-rust/swarm.db*
    build/conclave sweep swarm "${program[@]}" --set "raft_rs=$options" --runs "${1:-40}" --db build-rust/swarm.db
done
