"""The programs that the drills of each system need, where to get them, and their versions."""
import glob
import os
import re
import shutil
import subprocess

from java import jars
from patroni import postgresql_programs

CONDA = "conda-forge has it in "
SOURCES = {"etcd": "etcd's releases have it, from 3.5 on", "etcdctl": "etcd's releases have it",
           "etcdutl": "etcd's releases have it, from 3.5 on", "consul": CONDA + "consul", "vault": CONDA + "vault",
           "nomad": CONDA + "nomad", "mongod": CONDA + "mongodb", "mongosh": "npm has it",
           "redis-server": CONDA + "redis-server", "redis-cli": CONDA + "redis-server",
           "kube-apiserver": CONDA + "kubernetes-server", "kube-scheduler": CONDA + "kubernetes-server",
           "kubectl": CONDA + "kubernetes-client", "patroni": "PyPI has it in patroni[etcd3,psycopg2-binary]",
           "patronictl": "it comes with patroni", "arping": "Debian has it in iputils-arping",
           "nc": "Debian has it in netcat-openbsd", "psql": "Debian has it in postgresql",
           "keepalived": "Debian has it", "mvn": "Debian has it in maven", "java": CONDA + "openjdk"}
ETCD, JAVA = ["etcd", "etcdctl", "etcdutl"], ["java", "mvn"]
NEEDS = {"etcd": ETCD, "kubernetes": ["kube-apiserver", "kube-scheduler", "kubectl", *ETCD],
         "patroni": ["patroni", "patronictl", "psql", *ETCD], "consul": ["consul"], "vault": ["vault"], "nomad": ["nomad"],
         "mongodb": ["mongod", "mongosh"], "redis_sentinel": ["redis-server", "redis-cli"],
         "keepalived": ["keepalived", "arping"], "zookeeper": [*JAVA, "nc"], "kafka": JAVA, "kafka_zookeeper": JAVA,
         "curator": JAVA, "etcd_lock": ["etcd", "etcdctl"], "consul_lock": ["consul"], "postgres_lock": ["psql"],
         "redis_lock": ["redis-server", "redis-cli"]}
# The programs whose versions record.json names.
TITLES = {"etcd": "etcd", "kube-scheduler": "kube-scheduler", "patroni": "Patroni", "consul": "Consul", "vault": "Vault",
          "nomad": "Nomad", "mongod": "MongoDB", "redis-server": "Redis", "keepalived": "keepalived"}
# For Java: the title, the jar with the version, and the profiles of results/clusters/pom.xml.
JARS = {"zookeeper": ("ZooKeeper", "zookeeper-[0-9]*", ["zookeeper"]),
        "kafka": ("Kafka", "kafka_2*", ["kafka_newest"]),
        "kafka_zookeeper": ("Kafka", "kafka_2*", ["kafka_zookeeper"]),
        "curator": ("Curator", "curator-recipes-*", ["curator", "kafka_zookeeper"])}
NUMBER = r"\d+\.\d+\.\d+"


def ask_version(name: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([name, "--version"], check=False, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


def missing(systems: set[str]) -> list[str]:
    """A line for each program that is absent, or does not start."""
    lines = []
    for name in sorted({name for system in systems for name in NEEDS[system]}):
        if not shutil.which(name):
            lines.append(f"PATH has no {name}; {SOURCES[name]}")
        elif name in TITLES and (said := ask_version(name)).returncode != 0:
            lines.append(f"`{name} --version` fails: {said.stdout.strip()}")
    return lines


def version(system: str) -> str:
    """As `tried_with` has it. Downloads the jars that the cache lacks."""
    if system in JARS:
        title, jar, profiles = JARS[system]
        folder = os.path.dirname([jars(profile) for profile in profiles][0])
        return f"{title} {re.findall(NUMBER, glob.glob(jar, root_dir=folder)[0])[-1]}"
    if system == "postgres_lock":  # the server is not in PATH, and its version has two parts
        return "PostgreSQL " + ask_version(postgresql_programs() + "/postgres").stdout.split()[2]
    found = []
    for name in filter(TITLES.__contains__, NEEDS[system]):
        found.append(f"{TITLES[name]} {re.findall(NUMBER, ask_version(name).stdout)[0]}")
    return ", ".join(found)
