# Redis as the nodes, and three Sentinels as the services. Debian's packages are redis-server and redis-sentinel.
# Both programs keep their state in their configuration, so a script writes that only at the first start.
name: real_sentinel
options: {down_after: 5s, failover_timeout: 60s}
command: sh start.sh
files:
  start.sh: |
    if [ ! -f redis.conf ]; then
        printf 'protected-mode no\nsave ""\n' >redis.conf
        [ ${number} = 1 ] || echo 'replicaof 10.0.0.1 6379' >>redis.conf
    fi
    exec redis-server ${folder}/redis.conf
service:
  count: 3
  start_spread: 2s # Sentinels that start together also ping together
  command: sh start.sh
  files:
    first.conf: |
      sentinel monitor primary 10.0.0.1 6379 2
      sentinel down-after-milliseconds primary ${down_after:ms}
      sentinel failover-timeout primary ${failover_timeout:ms}
    start.sh: |
      [ -f sentinel.conf ] || cp first.conf sentinel.conf
      exec redis-sentinel ${folder}/sentinel.conf
needs: nobody
promises: []
logs:
  - leads: '\d:M .* Ready to accept connections'
  - leads: 'MASTER MODE enabled'
  - follows: 'Connecting to MASTER {peer}:'
