"""All measured systems. One more system is one more file, and one more line here."""
import importlib

SYSTEMS = {"etcd": "etcd.Etcd", "redis_sentinel": "redis_sentinel.RedisSentinel", "zookeeper": "zookeeper.ZooKeeper",
           "keepalived": "keepalived.Keepalived", "patroni": "patroni.Patroni", "mongodb": "mongodb.MongoDB",
           "consul": "consul.Consul", "vault": "vault.Vault", "kube_scheduler": "kube_scheduler.KubeScheduler"}
# predicted-first.csv has what Conclave predicted for these before they were measured.
PREDICTED_FIRST = {"kafka": "kafka.Kafka", "kafka_zookeeper": "zookeeper_clients.KafkaZooKeeper",
                   "curator": "zookeeper_clients.Curator"}
TESTS = {"redis_sentinel-at-once": "redis_sentinel.AtOnce", "zookeeper-at-once": "zookeeper.AtOnce",
         "etcd-writes": "etcd.Writes"}
LOSS = {"etcd-loss": "etcd_loss.ShortTimes", "etcd-loss-defaults": "etcd_loss.DefaultTimes"}
SYNCS = {"kafka-4.0-memory": "kafka_syncs.Memory40", "kafka-4.0-disk": "kafka_syncs.Disk40",
         "kafka-4.1-memory": "kafka_syncs.Memory41", "kafka-4.1-disk": "kafka_syncs.Disk41"}
EVERY = {**SYSTEMS, **PREDICTED_FIRST, **TESTS, **LOSS, **SYNCS}


def cluster_of(name):
    """The class of a system, or of a test of an explanation."""
    module, cluster = EVERY[name].split(".")
    return getattr(importlib.import_module(module), cluster)
