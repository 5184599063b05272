#!/usr/bin/env bash
# slurm.sh CONCLAVE: runs a sweep on a real Slurm on this machine: an array of four shards, and then
# a merge. The result must equal the same sweep without Slurm. Needs root and Debian's packages
# slurm-wlm and munge. With slurmdbd and mariadb-server, there are two clusters, and sbatch chooses.
source "$(dirname "$0")/../../library"
cd "$root"
needs munged slurmctld slurmd sbatch
[ "$(id -u)" = 0 ] || skip "Slurm's daemons want to be root here"
clusters=(east)
if { command -v slurmdbd && command -v mariadbd && command -v mariadb-install-db; } > /dev/null; then clusters+=(west); fi
chmod 755 "$work"
stop() {
    for pid in "$work"/slurm*.pid "$work"/munged.pid "$work"/mariadb.pid; do
        if [ -e "$pid" ]; then kill "$(cat "$pid")" 2> "$work/stop.log" || true; fi
    done
    sleep 1
    rm -rf "$work"
}
trap stop EXIT
# wait_for SECONDS COMMAND…: until the command succeeds.
wait_for() {
    for _ in $(seq $((10 * $1))); do
        if "${@:2}" > "$work/wait.log" 2>&1; then return; fi
        sleep 0.1
    done
    tail -n 20 "$work"/*.log
    echo "waited too long for: ${*:2}"
    exit 1
}

mkdir -p "$work/munge"
chown munge "$work/munge"
chmod 755 "$work/munge"
dd if=/dev/urandom of="$work/munge/key" bs=1024 count=1 status=none
chown munge "$work/munge/key"
chmod 400 "$work/munge/key"
runuser -u munge -- munged --force --key-file="$work/munge/key" --socket="$work/munge/socket" \
    --pid-file="$work/munge/pid" --log-file="$work/munge/log" --seed-file="$work/munge/seed"
cp "$work/munge/pid" "$work/munged.pid"

# cluster NAME PORT: writes the configuration of a cluster that uses PORT and the next port.
host=$(hostname -s)
cluster() {
    mkdir -p "$work/state-$1" "$work/spool-$1"
    cat << END
ClusterName=$1
SlurmctldHost=$host(127.0.0.1)
AuthType=auth/munge
AuthInfo=socket=$work/munge/socket
CredType=cred/munge
SlurmUser=root
SlurmctldPort=$2
SlurmdPort=$(($2 + 1))
StateSaveLocation=$work/state-$1
SlurmdSpoolDir=$work/spool-$1
SlurmctldPidFile=$work/slurmctld-$1.pid
SlurmdPidFile=$work/slurmd-$1.pid
SlurmctldLogFile=$work/slurmctld-$1.log
SlurmdLogFile=$work/slurmd-$1.log
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
ReturnToService=2
MpiDefault=none
SchedulerParameters=sched_interval=1,bf_interval=1
NodeName=$host NodeAddr=127.0.0.1 CPUs=$(nproc) State=UNKNOWN
PartitionName=test Nodes=ALL Default=YES MaxTime=INFINITE State=UP
END
    if [ "${#clusters[@]}" -gt 1 ]; then
        printf '%s\n' AccountingStorageType=accounting_storage/slurmdbd AccountingStorageHost=127.0.0.1 \
            AccountingStoragePort=16819 "AccountingStoragePass=$work/munge/socket"
    fi
}

# Clusters know each other through a common accounting database.
start_accounting() {
    local sql=(mariadb --no-defaults --user=root --socket="$work/db.socket")
    mkdir "$work/db"
    mariadb-install-db --no-defaults --user=root --datadir="$work/db" --skip-test-db \
        --auth-root-authentication-method=normal > "$work/db.log" 2>&1
    mariadbd --no-defaults --user=root --datadir="$work/db" --socket="$work/db.socket" --port=16820 \
        --bind-address=127.0.0.1 --pid-file="$work/mariadb.pid" > "$work/mariadb.log" 2>&1 &
    wait_for 20 "${sql[@]}" -e 'SELECT 1'
    "${sql[@]}" -e "CREATE USER slurm@'127.0.0.1'; CREATE USER slurm@localhost;
                    GRANT ALL ON *.* TO slurm@'127.0.0.1'; GRANT ALL ON *.* TO slurm@localhost"
    printf '%s\n' AuthType=auth/munge "AuthInfo=socket=$work/munge/socket" DbdHost=localhost DbdAddr=127.0.0.1 \
        DbdPort=16819 SlurmUser=root "LogFile=$work/slurmdbd.log" "PidFile=$work/slurmdbd.pid" \
        StorageType=accounting_storage/mysql StorageHost=127.0.0.1 StoragePort=16820 StorageUser=slurm > "$work/slurmdbd.conf"
    chmod 600 "$work/slurmdbd.conf"
    slurmdbd
    wait_for 30 sacctmgr -n list cluster
    sacctmgr -i add cluster "${clusters[@]}" > "$work/clusters.log"
}

export SLURM_CONF="$work/slurm.conf"
cluster east 16815 > "$SLURM_CONF"
if [ "${#clusters[@]}" -gt 1 ]; then
    start_accounting
    cluster west 16817 > "$work/west.conf"
    SLURM_CONF=$work/west.conf slurmctld -c
    SLURM_CONF=$work/west.conf slurmd -c
fi
slurmctld -c
slurmd -c
is_idle() { sinfo "$@" -h -o %T | grep -q idle; }
wait_for 20 is_idle

# shellcheck disable=SC2054 # the commas are part of the values
sweep=(scenarios/quickstart.yaml --seeds 1..40 --vary raft.pre_vote=false,true --quiet)
"$conclave" sweep "${sweep[@]}" --db "$work/alone.db" 2> "$work/alone.log"
# The merged database is there, and the databases of the shards are gone.
is_merged() { [ -e "$work/together.db" ] && ! ls "$work"/together.shard*.db; }
# submit [OPTION]: runs the sweep with this option of sbatch, and compares the results.
submit() {
    local options="--chdir=$PWD --output=$work/%x-%A_%a.log"
    CONCLAVE=$conclave SBATCH_OPTIONS="$* $options" analysis/jobs/submit 4 "$work/together.db" "${sweep[@]}"
    wait_for 60 is_merged
    [ "$(sqlite3 "$work/alone.db" .dump | sha256sum)" = "$(sqlite3 "$work/together.db" .dump | sha256sum)" ] \
        || fail "differs: the array's database is not that of one machine"
    rm "$work/together.db"
}
submit
echo "an array of four shards, merged, is the sweep of one machine"
if [ "${#clusters[@]}" -gt 1 ]; then
    wait_for 20 is_idle -M west
    submit --clusters=west
    submit --clusters=east,west
    echo "the same with two clusters"
fi
