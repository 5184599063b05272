#!/usr/bin/env bash
# early_output.sh CONCLAVE: the answer for one variant does not wait for the next variant.
source "$(dirname "$0")/../../library"
cd "$work"
echo '{duration: 1m, system: zookeeper, cluster: {nodes: 3}, variants: [{name: small}, {name: large, set: {cluster.nodes: 25}}]}' >s.yaml

for command in survive review; do
    first_output $command s.yaml --jobs 1
    matches '^small'
    omits '^large'
done
