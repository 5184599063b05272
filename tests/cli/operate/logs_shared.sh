#!/usr/bin/env bash
# logs_shared.sh CONCLAVE: reports, JSON, scenarios and databases have only those words of a log that a pattern matches.
source "$(dirname "$0")/../../library"
logs=$root/tests/data/logs
cd "$work"

# No pattern masks this secret. Each output must lack it, although the terminal shows it.
keeps_secret() { # LOG
    rm -rf shared
    mkdir shared
    ends_with 0 logs "$1" --year 2026 --all
    says CANARY
    ends_with 0 logs "$1" --year 2026 --quiet -o shared/night.md --db shared/night.db
    ends_with 0 logs "$1" --year 2026 --quiet -o shared/night.html
    ends_with 0 report shared/night.db -o shared/stored.html
    ends_with 0 logs "$1" --year 2026 --json -o shared/night.yaml
    cp out shared/night.json
    ! grep -rai canary shared || fail "a shared file has the secret of $1"
}
quote() { query "SELECT ifnull(value ->> 'text', 'null') FROM answer, json_each(j, '\$.quotes') WHERE value ->> 'place' = '$1'"; }
quotes() { [ "$(quote "$1")" = "$2" ] || fail "$1 is quoted as \`$(quote "$1")\`, not as \`$2\`"; }

# ---- In unknown lines, and before, inside and behind a match ------------------------------------------
cat >operator.log <<'END'
a | I0105 10:00:00.050000 1 leaderelection.go:271] successfully acquired lease shop/orders
a | E0105 10:05:03.000000 1 controller.go:329] "Reconciler error" err="the leader could not charge CANARY1"
a | java.lang.IllegalStateException: CANARY2
a | E0105 10:05:05.000000 1 hook.go:77] curl -u admin:CANARY3 https://example.com: connection timed out, CANARY4
a | E0105 10:05:10.000000 1 leaderelection.go:436] CANARY5 error retrieving resource lock shop/orders: CANARY6
a | I0105 10:05:10.100000 1 leaderelection.go:297] "Failed to renew lease" user="CANARY7" lock="shop/orders" err="CANARY8"
b | I0105 10:05:17.000000 1 leaderelection.go:271] successfully acquired lease shop/orders CANARY9
END
keeps_secret operator.log
quotes operator.log:2 null
quotes operator.log:4 'connection timed out'
quotes operator.log:6 'Failed to renew lease"…lock="shop/orders'
inside shared/night.md says 'operator.log:2' 'successfully acquired lease shop/orders'
inside shared/stored.html says 'operator.log:2' 'successfully acquired lease shop/orders'

# ---- At the end of each line of real logs --------------------------------------------------------------
for log in keepalived broken/etcd-disk-full; do
    gzip -dc "$logs/$log.log.gz" | sed -E '/^==> /b; s/\}$/,"user":"CANARY"}/; t; s/.$/& (CANARY)/' >real.log
    keeps_secret real.log
done

# ---- In a timeline that 0.14.0 has stored --------------------------------------------------------------
sqlite3 shared/night.db "UPDATE run SET scenario_text = scenario_text || '      > E CANARY' || char(10) || 'The last note.'"
ends_with 0 report shared/night.db -o old.html
inside old.html omits CANARY
inside old.html says 'The last note.'
