# ZooKeeper with three nodes
# Install: apt install zookeeper
# The options of Java only shorten its start.
name: real_zookeeper
options: {tick_time: 2s}
command: >
  java -Xint -Xmx128m -XX:-UsePerfData -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote
  -Dzookeeper.jmx.log4j.disable=true
  -cp /usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar:${folder}
  org.apache.zookeeper.server.quorum.QuorumPeerMain zoo.cfg
files:
  myid: "${number}"
  simplelogger.properties: | # `conclave logs` needs the time of each line
    org.slf4j.simpleLogger.showDateTime=true
    org.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd HH:mm:ss,SSS
  zoo.cfg: |
    tickTime=${tick_time:ms}
    initLimit=10
    syncLimit=5
    dataDir=${folder}
    clientPort=2181
    admin.enableServer=false
    server.1=n1:2888:3888
    server.2=n2:2888:3888
    server.3=n3:2888:3888
invariants: [election_safety]
logs:
  - stands: ' - LOOKING$'
  - leads: 'Have quorum of supporters.*zxid: 0x{hex_term}[\da-f]{8}\b'
  - steps_down: 'FOLLOWING - LEADER ELECTION TOOK'
