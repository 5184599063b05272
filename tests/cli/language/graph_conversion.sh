#!/usr/bin/env bash
# graph_conversion.sh CONCLAVE: the commands that `check` prints for DOT and GML keep every edge.
source "$(dirname "$0")/../../library"
cd "$work"
PATH=/usr/bin:$PATH # the Python that has the packages of Debian

# converts FILE EDGES: the printed command writes these edges, and Conclave reads them.
converts() {
    echo "{algorithm: echo, duration: 2s, network: {topology: edges($1)}}" >graph.yaml
    refuses 'convert it with' check graph.yaml
    bash -c "$(sed -n "/convert it with/{s/^[^:]*: //; s/FILE/$1/; p}" err)"
    [ "$(sort -u graph.txt | paste -sd,)" = "$2" ] || fail "$1 has other edges" graph.txt
    ends_with 0 check graph.yaml --set 'network.topology=edges(graph.txt)'
}

echo 'graph G { a -- b; b -- c -- d; subgraph cluster_x { a -- c; b -- d; } }' >cluster.dot
if installed gvpr; then converts cluster.dot '1 2,1 3,2 3,2 4,3 4'; fi

printf '%s\n' 'graph [' 'node [ id '{0,1,2}' ]' 'edge [ source '{'0 target 1','0 target 1','1 target 2'}' ]' ']' >parallel.gml
if python3 -c 'import networkx' 2>/dev/null; then
    converts parallel.gml '0 1,1 2'
else
    echo 'skipped: networkx is not installed'
fi
