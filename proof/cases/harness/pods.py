"""The pods of the chart's StatefulSet, as processes in the case's own network."""

import http.client
import http.server
import json
import shutil
import ssl
from contextlib import closing
from pathlib import Path

from harness.case import BIN, PORT, SCRATCH, beside, until
from harness.certificates import authority
from harness.network import HOSTS, own_network
from harness.processes import Result, Variables, run, stop, tool
from harness.servers import Answer, Server, exchange

ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
PEER_PORT, METRICS_PORT, API_PORT = PORT + 1, PORT + 2, PORT + 3


def own_node() -> None:
    """Moves the case into its own network, with a service account. Call it first.

    The certificate "ca" is good for the API servers, and for the pods in the namespace "prod".
    """
    own_network()
    authority(names="IP:127.0.1.100,IP:127.0.2.100,DNS:*.etcd-headless.prod.svc")
    run("mount", "-t", "tmpfs", "none", "/var/run").require()
    ACCOUNT.mkdir(parents=True)
    shutil.copy("ca.crt", ACCOUNT)
    (ACCOUNT / "token").write_text("t\n")
    (ACCOUNT / "namespace").write_text("n\n")


class Pod(Server):
    def __init__(self, namespace: str, net: int, n: int) -> None:
        super().__init__(f"{namespace}{n}", f"127.0.{net}.{n + 1}", PORT, timeout=6)
        self.domain = f"etcd-{n}.etcd-headless.{namespace}.svc"
        self.volume = SCRATCH / self.name
        self.data = self.volume / "data"
        self._settings = {
            "BINNACLE_STATEFULSET": "etcd",
            "ETCD_NAME": f"etcd-{n}",
            "ETCD_DATA_DIR": str(self.data),
            "ETCD_LISTEN_CLIENT_URLS": self.url,
            "ETCD_ADVERTISE_CLIENT_URLS": f"http://{self.domain}:{PORT}",
            "ETCD_LISTEN_METRICS_URLS": f"http://{self.host}:{METRICS_PORT}",
            "KUBERNETES_SERVICE_HOST": f"127.0.{net}.100",
            "KUBERNETES_SERVICE_PORT": str(API_PORT),
        }

    def start(self, env: Variables | None = None, peer_scheme: str = "http") -> None:
        peer = {
            "ETCD_LISTEN_PEER_URLS": f"{peer_scheme}://{self.host}:{PEER_PORT}",
            "ETCD_INITIAL_ADVERTISE_PEER_URLS": f"{peer_scheme}://{self.domain}:{PEER_PORT}",
        }
        self.launch([BIN / "etcd"], {**self._settings, **peer, **(env or {})})

    def readiness(self) -> Answer:
        with closing(http.client.HTTPConnection(self.host, METRICS_PORT, timeout=self.timeout)) as connection:
            return exchange(connection, "/readyz")

    def is_ready(self) -> bool:
        return self.readiness().ok

    def check_and_start(self, store: str = "store") -> Result:
        """Runs the init container of a release with a backup.store, and then starts the pod."""
        marker = SCRATCH / f"{self.name}.forbid-founding"
        marker.unlink(missing_ok=True)
        place = [f"--data-dir={self.data}", f"--name={self._settings['ETCD_NAME']}", "--statefulset=etcd"]
        done = tool("etcdbrctl", "check-founding", f"--store={store}", f"--marker={marker}", *place, env=self._settings)
        done.expect()
        self.start({"BINNACLE_FORBID_FOUNDING_FILE": str(marker)})
        return done

    def restore(self, restore_id: str, moment: str) -> Result:
        """Runs the init container of a stopped pod 0 on the store "store", and then the pod if that succeeds."""
        place = [f"--data-dir={self.data}", f"--wal-dir={self.data}/member/wal", "--name=etcd-0", "--only-on=etcd-0"]
        place.append(f"--initial-advertise-peer-urls=http://{self.domain}:{PEER_PORT}")
        done = tool("etcdbrctl", "restore", "--store=store", "--mark-compacted", moment, f"--once={restore_id}", *place)
        if done.ok:
            bring_up(self, env={"BINNACLE_RESTORE_ID": restore_id})
        return done


class Release:
    """Pods on 127.0.NET.x, and a mock API server that tells them `replicas` and `ready`, and counts its `reads`."""

    def __init__(self, namespace: str, net: int, replicas: int, claims: bool = True) -> None:
        self.replicas = replicas
        self.ready = 0
        self.reads = 0
        self.pods = [Pod(namespace, net, n) for n in range(5)]
        with HOSTS.open("a") as hosts:
            hosts.writelines(f"{pod.host} {pod.domain}\n" for pod in self.pods)
        release = self

        class StatefulSet(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                spec = {"replicas": release.replicas, "volumeClaimTemplates": [{}] if claims else []}
                status = {"replicas": sum(not pod.exited() for pod in release.pods), "readyReplicas": release.ready}
                release.reads += 1
                body = json.dumps({"spec": spec, "status": status}).encode()
                self.send_response_only(200)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

        class ApiServer(http.server.ThreadingHTTPServer):
            def handle_error(self, *_: object) -> None:
                """A pod may end in the middle of a request."""

        api = ApiServer((f"127.0.{net}.100", API_PORT), StatefulSet)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain("ca.crt", "ca.key")
        api.socket = tls.wrap_socket(api.socket, server_side=True, do_handshake_on_connect=False)
        beside(api.serve_forever)

    def install(self) -> list[Pod]:
        """Starts as many pods as there are replicas, and returns them once they are ready."""
        bring_up(*self.pods[: self.replicas])
        return self.pods[: self.replicas]


def bring_up(*pods: Pod, env: Variables | None = None) -> None:
    for each in pods:
        each.start(env)
    pods[-1].require(until(lambda: all(map(Pod.is_ready, pods)), 60), "or a pod beside it is not ready")


def delete(*pods: Pod) -> None:
    """Deletes pods that have no persistence."""
    stop(*pods)
    for each in pods:
        shutil.rmtree(each.data)
