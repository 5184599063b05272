#!/usr/bin/env bash
# line_ends.sh CONCLAVE: the lines of a scenario can end with a carriage return.
# shellcheck source=tests/library
source "$(dirname "$0")/../../library"
cd "$work"

printf 'duration: 100s\rsystem: keepalived\rcluster:\r  nodes: 1\rkeepalived:\r  advert_int: 2\r' >cr.yaml
refuses 'cr.yaml is a scenario' review cr.yaml --nodes 3
printf 'settle: 1x\r' >>cr.yaml
refuses 'cr.yaml:7:9' check cr.yaml
matches '^ *settle: 1x$'
