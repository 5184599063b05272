# zookeeper.yaml with a client
# Install: apt install zookeeper python3-kazoo
name: real_zookeeper
options: {tick_time: 2s, force_sync: ["yes", "no"]}
command: >
  java -Xint -Xmx128m -XX:-UsePerfData -Dzookeeper.jmx.log4j.disable=true -Dzookeeper.forceSync=${force_sync}
  -cp /usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar
  org.apache.zookeeper.server.quorum.QuorumPeerMain zoo.cfg
files:
  myid: "${number}"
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
client:
  command: /usr/bin/python3 -I -u ${here}/zookeeper_client.py ${nodes:${node}:2181}
invariants: [election_safety, writes_survive]
logs:
  - stands: ' - LOOKING$'
  - leads: 'Have quorum of supporters.*zxid: 0x{hex_term}[\da-f]{8}\b'
  - steps_down: 'FOLLOWING - LEADER ELECTION TOOK'
