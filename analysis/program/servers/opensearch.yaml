# OpenSearch with one replicated index, and a client
# Install: micromamba install -c conda-forge opensearch=3; mkdir "$CONDA_PREFIX/libexec/opensearch/plugins"
# The leader is the cluster manager. With the defaults, its crash goes unnoticed for 33 s, so a fault must last longer.
# The script `opensearch` starts four more JVMs, so this file takes `java` of the same environment, which must be first in the PATH.
# Without -Xbatch, a spin-wait can hang: the interpreter counts its iterations, and the compiler's thread never runs.
name: real_opensearch
options: {check_interval: 1s, check_timeout: 10s, check_retries: 3}
command: >
  java -XX:TieredStopAtLevel=1 -Xbatch -XX:+UseParallelGC -Xms512m -Xmx512m -Xmn256m -XX:-UsePerfData
  -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote
  -javaagent:${bin}/../libexec/opensearch/agent/opensearch-agent.jar -cp ${bin}/../libexec/opensearch/lib/*
  -Dopensearch.path.home=${bin}/../libexec/opensearch -Dopensearch.path.conf=/run/config -Dlog4j2.disable.jmx=true
  -Dopensearch.distribution.type=tar org.opensearch.bootstrap.OpenSearch
user: opensearch
files: # OpenSearch adds a keystore without a sync. A crash would truncate it, but empties /run.
  /run/config/opensearch.yml: |
    node.name: ${node}
    network.host: ${address}
    path: {data: ${folder}/data, logs: ${folder}/logs}
    bootstrap.system_call_filter: false # the simulated kernel has no seccomp
    discovery.seed_hosts: [${peers}]
    cluster.initial_cluster_manager_nodes: [${nodes}]
    cluster.fault_detection:
      leader_check: {interval: ${check_interval:ms}ms, timeout: ${check_timeout:ms}ms, retry_count: ${check_retries}}
      follower_check: {interval: ${check_interval:ms}ms, timeout: ${check_timeout:ms}ms, retry_count: ${check_retries}}
    logger.org.opensearch.cluster.coordination.Coordinator: debug
  /run/config/log4j2.properties: |
    appender.console.type = Console
    appender.console.name = console
    appender.console.layout.type = PatternLayout
    appender.console.layout.pattern = %p %c{1} %m%n
    rootLogger.level = info
    rootLogger.appenderRef.console.ref = console
setup: /usr/bin/python3 -I -u ${here}/opensearch_setup.py ${nodes}
client:
  command: /usr/bin/python3 -I -u ${here}/opensearch_client.py ${nodes}
patience: check_timeout
invariants: [election_safety, writes_survive]
logs:
  - stands: 'coordinator becoming CANDIDATE in term {term}'
  - leads: 'coordinator becoming LEADER in term {term}'
  - follows: 'coordinator becoming FOLLOWER of \[\{{peer}\}.*? in term {term}'
