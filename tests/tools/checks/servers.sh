#!/usr/bin/env bash
# servers etcd|others|tutorials|native|shipped [--sample]: check real servers under the simulator
# etcd: compare it with our model, repeat 200 seeds, measure the speed, let `logs` read 40 drawn incidents, and count lost writes.
# others: repeat 200 seeds of the other examples, and
# find the bugs of results/bugs.md again. tutorials: follow the manual's page about Go from an empty folder.
# native: repeat 100 seeds of the small examples of analysis/program/servers, and measure the speeds;
# let `logs` read 20 drawn incidents of Sentinel and 10 of ZooKeeper.
# shipped: install the shipped servers; each must fail over, keep its client's writes, and repeat. This needs micromamba in the PATH.
# Debian starts the daemons of the packages that it installs, so prefer a container.
# Without --sample, also repeat 20 seeds of each, and print the speeds for analysis/manual/program-servers.md.
source tests/tools/checks/library
source tests/compatibility/go/library

need "python3:the tests of programs"
need_program
conclave=$PWD/build/conclave programs=$PWD/build-go
[[ ${1:-} = native || ${1:-} = shipped ]] || use_go

breaks() { # promise, scenario, server, then options
    local said
    said=$("$conclave" run "$go_servers/$2.yaml" --program "$programs/$3.yaml" --all "${@:4}" 2>&1) || true
    grep -q "$1" <<<"$said" || die "$3 keeps its promise $1: ${*:2}"
}

# Prints the folder of the programs. Each package has its own environment, because OpenSearch brings another `java`.
conda_programs() { # package=version
    local folder=${CONCLAVE_CACHE:-$PWD/build}/servers/${1/=/-}
    if [ ! -f "$folder/.installed" ]; then
        rm -rf "$folder"
        quietly "Installing $1" micromamba create --yes --prefix "$folder" --override-channels -c conda-forge "$1" || return
        touch "$folder/.installed"
    fi
    echo "$folder/bin"
}

check_shipped() { # name, and its package of conda-forge if it has one
    local path=$PATH bin
    if [ $# = 2 ]; then
        bin=$(conda_programs "$2") || die "micromamba cannot install $2"
        [ "$1" != opensearch ] || mkdir -p "$bin/../libexec/opensearch/plugins" # the package lacks this folder
        path=$bin:$PATH
    fi
    PATH=$path bash tests/compatibility/native/examples.sh "$conclave" "$1" || die "$* has failed, or was skipped"
    ! $is_sample || return 0
    PATH=$path SEEDS=20 bash tests/compatibility/native/examples.sh "$conclave" "$1" || die "$* has failed"
    (cd build/shipped && PATH=$path /usr/bin/python3 -B ../../tests/tools/bench/servers.py "$conclave" "$1.yaml")
}

case ${1:-} in
    etcd)
        results/real/make-etcd "$programs"
        bash tests/compatibility/go/repeat_servers.sh "$conclave" "$programs/etcd.yaml"
        bash tests/tools/bench/go.sh "$conclave" "$programs/etcd.yaml"
        ./bootstrap incidents etcd 1..40
        rm -f "$programs/crashes.db" # a sweep refuses the runs of another build
        "$conclave" sweep "$go_servers/crashes.yaml" --program "$programs/etcd-writes.yaml" --set settle=30s --seeds 1..10 \
            --db "$programs/crashes.db" || die "etcd has lost writes: suspect the rule of analysis/program/disk/unsynced.h"
        results/real/make-writes --sample etcd
        ;;
    others)
        for name in nats locks raft dragonboat operator; do
            build_server $name "$programs"
            [ $name = nats ] || vet_go "$go_servers/$name" ./...
            bash tests/compatibility/go/repeat_servers.sh "$conclave" "$programs/$name.yaml"
        done
        breaks one_leader cut locks --set locks.library=rueidislock
        breaks one_leader loss locks --set network.loss=40% --seed 1
        breaks term_monotonic loss raft --set raft_tcp.timeout=200ms --set duration=60s --seed 49
        breaks one_leader cut operator --set operator.release_on_cancel=true --seed 4
        breaks writes_survive ../../servers/writes raft-writes --variant power --set raft_tcp.sync=false
        breaks writes_survive lagging nats-writes --seed 2
        results/real/make-writes --sample raft nats
        go build -C "$go_servers/seaweed" -o "$programs/bin/" .
        go vet -C "$go_servers/seaweed" .
        cp "$go_servers/seaweed/seaweed.yaml" "$programs"
        breaks 'FAIL.*stuck_without_leader' seaweed/longer-log seaweed
        build_server others "$programs"
        vet_go "$go_servers/others" ./...
        go build -C "$go_servers/locks" -o "$programs/plain/" ./...
        python3 tests/compatibility/go/without_conclave.py "$programs/plain"
        ;;
    tutorials)
        bash tests/compatibility/go/tutorial.sh "$conclave" analysis/manual/program-protocol.md Go '4 of 5 variants meet all' 'pause          FAIL 20/20'
        ;;
    native)
        need "etcd-server:etcd" "python3-pysyncobj:PySyncObj" "redis-server:Redis" "redis-sentinel:Redis" "zookeeper:ZooKeeper"
        examples=(bully etcd syncobj sentinel redis-cluster zookeeper)
        SEEDS=100 bash tests/compatibility/native/examples.sh "$conclave" "${examples[@]}"
        bash tests/tools/bench/native.sh "$conclave" "${examples[@]}"
        ./bootstrap incidents sentinel 1..20
        ./bootstrap incidents zookeeper 1..10
        need "python3-redis:the client of Redis" "python3-kazoo:the client of ZooKeeper"
        bash tests/compatibility/go/tutorial.sh "$conclave" analysis/manual/program-servers.md 'Find lost writes' \
            'The cluster lost' 'exit status 1' 'n1 acknowledged write' '(`faults.0`) Without it, this does not happen'
        results/real/make-writes --sample sentinel zookeeper
        ;;
    shipped)
        case ${*:2} in
            '') is_sample=false ;;
            --sample) is_sample=true ;;
            *) die "this check knows only the option --sample" ;;
        esac
        command -v micromamba >/dev/null \
            || die "micromamba is not in the PATH; install it, because Consul, Kubernetes, MongoDB and OpenSearch come from conda-forge"
        need "etcd-server:etcd" "patroni:Patroni" "postgresql:Patroni" "python3-etcd:Patroni" "python3-pymongo:the client of MongoDB" \
            "redis-server:Redis" "redis-sentinel:Redis" "python3-redis:the client of Redis" "zookeeper:ZooKeeper" \
            "python3-kazoo:the client of ZooKeeper" "rabbitmq-server:RabbitMQ" "python3-pika:the client of RabbitMQ" \
            "maven:the jars of Kafka" "python3-confluent-kafka:the client of Kafka"
        KAFKA_LIBS=$(cd results/clusters && python3 -B -c 'import java; print(java.jars("kafka"))' | grep -o '/.*/')
        export KAFKA_LIBS
        if ! $is_sample; then # for the speeds
            rm -rf build/shipped && mkdir build/shipped
            cp -r "$KAFKA_LIBS" build/shipped/libs && cp analysis/program/servers/kafka* build/shipped
            check_shipped kafka
            check_shipped mongodb mongodb=7.0
            check_shipped mongodb mongodb=8.3
        fi
        for name in etcd sentinel-writes zookeeper-writes patroni kafka-writes rabbitmq; do check_shipped $name; done
        check_shipped consul consul=1.7
        check_shipped kubernetes kubernetes-server=1.34
        check_shipped mongodb mongodb=8.0
        check_shipped opensearch opensearch=3.5
        ;;
    *) die "this check needs one of etcd, others, tutorials, native and shipped" ;;
esac
