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
OUTAGES = {"mongodb-isolated": "mongodb_outages.Isolated", "mongodb-frozen": "mongodb_outages.Frozen",
           "mongodb-killed": "mongodb_outages.Killed", "mongodb-isolated-5s": "mongodb_outages.ShortTimeout"}
KRAFT = {f"kafka-4.{minor}-{kind.lower()}": f"kafka.{kind}4{minor}" for minor in (0, 1) for kind in ("Settled", "Memory", "Disk")}
KRAFT_WARM = "kafka-4.1-warm"  # the only series in which an election has passed after each restart
EVERY = {**SYSTEMS, **PREDICTED_FIRST, **TESTS, **LOSS, **OUTAGES, **KRAFT, KRAFT_WARM: "kafka.Settled41"}


def cluster_of(name):
    """The class of a system, or of a test of an explanation."""
    module, cluster = EVERY[name].split(".")
    return getattr(importlib.import_module(module), cluster)
