#!/usr/bin/env bash
# printed_names.sh CONCLAVE: what a table prints for a metric is accepted wherever a metric is named.
source "$(dirname "$0")/../../library"
cd "$work"

# The heads of the first table, without those of the variants. A head can have several lines, and columns are two spaces apart.
heads() {
    awk 'NF == 0 || /^Variants/ { last = 0; next } { lines[++last] = $0 } /^  variant / { exit }
        END {
            for (n = 1; n <= last; n++)
                for (i = 1; i <= length(lines[n]); i++)
                    if (substr(lines[n], i, 1) != " ") used[i] = 1
            for (i = index(lines[last], "variant") + 7; i < 300; i++) {
                if (!used[i]) continue
                for (from = i; used[i] || used[i + 1]; i++) {}
                head = ""
                for (n = 1; n <= last; n++) head = head " " substr(lines[n], from, i - from)
                gsub(/ +/, " ", head); gsub(/^ | $/, "", head)
                print head
            }
        }' out
}

# ---- Collect the rows of `run`, and the heads of `sweep` and `compare` ----
for scenario in quickstart bully-partition count-bully; do
    for runs in 1 3; do
        ends_with 0,1 run "$scenario" --runs "$runs"
        sed -nE 's/^  ([a-z][a-z_.0-9]+)  +[0-9].*/\1/p' out >>names
    done
done
ends_with 0,1 sweep quickstart --vary algorithm=raft,bully --set 'expect=[]' --runs 3 --db a.db && heads >>names
ends_with 0,1 sweep bully-partition --runs 2 --db b.db && ends_with 0,1 compare b.db && heads >>names
mapfile -t names < <(grep -vE '[<>=]|expectations|^runs$' names | sort -u)
[ ${#names[@]} -ge 10 ] || fail "too few names: ${names[*]}"
for name in "${names[@]}"; do
    case $name in
    timeout | 'invariant violated' | 'late writes' | 'stays down' | unstable)
        refuses 'that column' run quickstart --metric "$name"
        ;;
    *) ends_with 0 run quickstart --metric "$name" && ends_with 0 describe "$name" ;;
    esac
done

# ---- The head of each metric's column names that metric, with spaces or underscores ----
ends_with 0 list metrics --all
mapfile -t metrics < <(sed -nE '/\.p9[05] /d; s/^  ([a-z_.0-9]+)  .*/\1/p' out)
[ ${#metrics[@]} -ge 60 ] || fail "too few metrics"
labels=() conditions=()
for metric in "${metrics[@]}"; do
    [ "$metric" != downtime.total ] || continue # `downtime` is also the name of its family
    ends_with 0,1 compare a.db --metric "$metric"
    label=$(heads | grep -vx timeout | sed -n 1p)
    ends_with 0 describe "$metric" --json && mv out described
    for typed in "$label" "${label//[ -]/_}"; do
        ends_with 0 describe "$typed" --json
        cmp -s out described || fail "\`$typed\` does not name $metric"
    done
    labels+=("$label") conditions+=("$label >= 0" "0 <= ${label//[ -]/_}")
done
IFS=,
ends_with 0,1 compare a.db --json --metric "${labels[*]}"
ends_with 0 check quickstart --set "expect=[${conditions[*]}]"
unset IFS

# ---- Labels are judged as the names are ----
ends_with 0 run quickstart --set 'expect=[invariant violations == 0 and longest outage > 0s, outage_p50 < 1m]'
ends_with 1 run quickstart --set 'expect=[split brain and handover overlaps > 1m]'
ends_with 0 run quickstart --runs 20 --set 'objectives=[outage p50 < 1m]'
ends_with 1 run quickstart --runs 20 --set 'objectives=[outage p50 < 1ms]'
refuses 'unknown metric' check quickstart --set 'expect=[outage p500 < 1s]'
refuses '`failover_time`' run quickstart --metric failover
