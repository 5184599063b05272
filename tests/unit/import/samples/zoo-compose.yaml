services:
  zoo1:
    image: zookeeper
    environment:
      ZOO_MY_ID: 1
      ZOO_SYNC_LIMIT: 4
      ZOO_SERVERS: server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181 server.3=zoo3:2888:3888;2181
