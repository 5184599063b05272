"""kube-scheduler: three schedulers with the default times. One API server with one etcd server keeps their lease."""
import http.client
import json
import secrets
import ssl
import subprocess
from collections.abc import Callable

from core import ACTIONS, HOST, Cluster, free_ports, host_at, idle_request


class KubeScheduler(Cluster):
    title = "kube-scheduler"
    programs = {"kube-apiserver": "kubernetes-server", "kube-scheduler": "kubernetes-server"}
    trials = dict.fromkeys(ACTIONS, 15)
    stages = {"leader": r"(?i)successfully acquired lease"}
    delay_limit = 100.0
    period = 2.0  # leader-elect-retry-period
    rest = 3.0
    thaw_after = None  # it would exit
    flags: tuple[str, ...] = ()

    def prepare(self) -> None:
        self.port, *ports = free_ports(3)
        token = secrets.token_hex()
        self.started: dict[str, int] = {}  # where the lines of its latest process begin in the log
        subprocess.run(["openssl", "genrsa", "-out", self.path("accounts.key"), "2048"], check=True, capture_output=True)
        self.write("tokens.csv", f"{token},trial,1,system:masters\n")
        self.write("kubeconfig", json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "trial",
            "clusters": [{"name": "trial", "cluster": {"server": f"https://{HOST}:{self.port}",
                                                       "certificate-authority": self.path("apiserver.crt")}}],
            "users": [{"name": "trial", "user": {"token": token}}],
            "contexts": [{"name": "trial", "context": {"cluster": "trial", "user": "trial"}}]}))
        self.stores = self.start_store(*ports)
        self.start_api()

    def start_store(self, port: int, peer: int) -> list[int]:
        """Returns the ports for its clients."""
        client = f"http://{HOST}:{port}"
        self.launch("etcd", ["etcd", "--data-dir", self.path("etcd"), "--listen-client-urls", client,
                             "--advertise-client-urls", client, "--listen-peer-urls", f"http://{HOST}:{peer}"])
        return [port]

    def start_api(self) -> None:
        since, key = len(self.log.lines), self.path("accounts.key")
        self.launch("api", [
            "kube-apiserver", "--etcd-servers", ",".join(f"http://{host_at(port)}:{port}" for port in self.stores),
            "--cert-dir", self.folder, "--secure-port", str(self.port),
            "--bind-address", HOST, "--advertise-address", HOST, "--endpoint-reconciler-type", "none",
            "--service-account-key-file", key, "--service-account-signing-key-file", key,
            "--service-account-issuer", f"https://{HOST}", "--service-cluster-ip-range", "10.0.0.0/24",
            "--token-auth-file", self.path("tokens.csv")])
        if self.log.wait_for("Serving securely", since, {"api"}, self.timeout) is None:
            raise TimeoutError(f"the API server did not start within {self.timeout} s")

    def start(self, server: str) -> None:
        self.started[server] = len(self.log.lines)
        self.launch(server, ["kube-scheduler", "--kubeconfig", self.path("kubeconfig"), "--secure-port", "0", *self.flags])

    def that_wrote(self, pattern: str) -> list[str]:
        return [server for server in self.servers
                if self.processes[server].poll() is None and self.log.wait_for(pattern, self.started[server], {server}, 0)]

    def leader(self) -> str | None:
        holders = self.that_wrote(self.stages["leader"])
        return holders[0] if len(holders) == 1 and len(self.that_wrote("(?i)attempting to acquire")) == 3 else None

    def connect(self) -> Callable[[], None]:
        trust = ssl.create_default_context(cafile=self.path("apiserver.crt"))
        return idle_request(http.client.HTTPSConnection(HOST, self.port, timeout=2, context=trust), "/livez/ping")
