"""An installation of the chart in its own namespace, with a client that uploads documents all the time."""

import collections
import functools
import hashlib
import http.client
import json
import threading
import time
import uuid
from pathlib import Path

from control_plane import (
    METRICS_API,
    UNVERIFIED,
    Failure,
    Object,
    expect,
    report,
    run,
    wait_until,
)
from kubelet import Kubelet, Pod

CHART = "packaging/chart"
INVOICE = Path("node/extract/read/einvoice/testdata/cii.xml")  # cheap to process
UPLOAD_INTERVAL = 2  # seconds


class Release:
    """The Helm release "recto" in a new namespace that enforces the Pod Security level restricted."""

    def __init__(self, kubelet: Kubelet, namespace: str) -> None:
        self.kubelet, self.api, self.namespace = kubelet, kubelet.api, namespace
        self.nodes = 0
        self.scaled_by_kubectl = False  # then kubectl owns the number of replicas
        self.key = self.cluster_id = ""
        self.acknowledged: dict[str, bytes] = {}  # the SHA-256 of each document, by ID
        self.refused = 0
        self.violations: list[str] = []
        self.uploading = threading.Lock()  # held to pause the uploads
        self.closed = threading.Event()
        labels = {"pod-security.kubernetes.io/enforce": "restricted"}
        self.api.request("POST", "/api/v1/namespaces", {"metadata": {"name": namespace, "labels": labels}})

    def kubectl(self, *args: str, stdin: str = "") -> str:
        return run("kubectl", "-n", self.namespace, *args, stdin=stdin)

    def helm(self, command: str, *args: str, chart: str = CHART, values: Object | None = None) -> str:
        return run("helm", command, "recto", chart, "-n", self.namespace, "-f", "-", *args, stdin=json.dumps(values or {}))

    def upgrade(self, settings: str) -> None:
        self.helm("upgrade", "--reset-then-reuse-values", "--set", settings, f"--force-conflicts={self.scaled_by_kubectl}")

    def expect_refusal(self, message: str, *args: str) -> None:
        """Check that helm upgrade with these arguments fails with the message."""
        try:
            self.helm("upgrade", *args)
        except Failure as error:
            expect(message in str(error), f"expected {message!r}, got: {error}")
        else:
            raise Failure(f"helm upgrade {' '.join(args)} was accepted")

    def pod(self, ordinal: int) -> Pod:
        return self.kubelet.pod(self.namespace, f"recto-{ordinal}")

    def pod_uids(self) -> list[str]:
        return [self.pod(i).uid for i in range(self.nodes)]

    def recto(self, *args: str, ordinal: int = 0) -> str:
        return self.pod(ordinal).exec("recto", *args)

    def create_secret(self, name: str, **data: str) -> None:
        self.api.request("POST", f"/api/v1/namespaces/{self.namespace}/secrets", {"metadata": {"name": name}, "stringData": data})

    def create_key(self, name: str, role: str) -> str:
        return next(word for word in self.recto("keys", "create", name, "--role", role).split() if word.startswith("rk_"))

    def report_cpu(self, component: str, usage: str) -> int:
        """Publish this CPU usage for each pod of a component, as a metrics server would. Return the number of pods."""
        pods = self.api.items(f"/api/v1/namespaces/{self.namespace}/pods?labelSelector=app.kubernetes.io/component={component}")
        path = f"/apis/{METRICS_API}/namespaces/{self.namespace}/pods"
        for pod in pods:
            name = pod["metadata"]["name"]
            metrics = {
                "apiVersion": METRICS_API, "kind": "PodMetrics", "metadata": {"name": name, "labels": pod["metadata"]["labels"]},
                "timestamp": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()), "window": "1s",
                "containers": [{"name": "recto", "usage": {"cpu": usage}}],
            }
            if self.api.get(f"{path}/{name}"):
                self.api.request("PATCH", f"{path}/{name}", metrics)
            else:
                self.api.request("POST", path, metrics)
        return len(pods)

    def ready_addresses(self) -> list[str]:
        """Return the addresses to which the Service sends requests."""
        path = f"/apis/discovery.k8s.io/v1/namespaces/{self.namespace}/endpointslices?labelSelector=kubernetes.io/service-name=recto"
        return [e["addresses"][0] for s in self.api.items(path) for e in s.get("endpoints") or [] if e["conditions"]["ready"]]

    def await_nodes(self, nodes: int) -> None:
        """Wait as the manual describes, then check that the pods form the original cluster and that it has no other node."""
        self.nodes = nodes
        wait_until(f"{nodes} pods are ready", lambda: len(self.ready_addresses()) == nodes)
        self.kubectl("rollout", "status", "statefulset/recto", "--timeout=400s")
        self.recto("nodes", "--wait", "--min-nodes", str(nodes))
        for ordinal in range(nodes):
            view = json.loads(self.recto("nodes", "--json", ordinal=ordinal))
            self.cluster_id = self.cluster_id or view["id"]
            names = [m["name"] for m in view["members"] if m["state"] != "removed"]
            expect(view["id"] == self.cluster_id, f"recto-{ordinal} belongs to a second cluster")
            expect(names == [f"recto-{i}" for i in range(nodes)], f"the cluster consists of {names}")
        if not self.key:
            self.key = self.create_key("test", "operator")
            wait_until("a document is accepted", lambda: self.upload(self.pod(0).address))
            self.verify()
            threading.Thread(target=self._upload_continuously, daemon=True).start()

    def connect(self, address: str) -> http.client.HTTPSConnection:
        return http.client.HTTPSConnection(address, 8420, timeout=20, context=UNVERIFIED)

    def call(self, connection: http.client.HTTPSConnection, path: str, body: bytes | None = None, key: str = "") -> tuple[int, bytes]:
        """GET a path, or PUT the body there. Return the status, which is 0 after a network error, and the response."""
        try:
            connection.request("GET" if body is None else "PUT", path, body, {"Authorization": f"Bearer {key or self.key}"})
            response = connection.getresponse()
            return response.status, response.read()
        except (OSError, http.client.HTTPException):
            connection.close()
            return 0, b""

    def upload(self, address: str, scan: bytes = b"") -> bool:
        """Upload a new e-invoice, or a unique copy of the PDF in scan. Report whether the node acknowledged it."""
        name = uuid.uuid4().hex
        body = scan + f"\n% {name}\n".encode() if scan else INVOICE.read_bytes().replace(b"R-2026-0815", name.encode())
        status, response = self.call(self.connect(address), f"/api/v1/documents/{name}.{'pdf' if scan else 'xml'}", body)
        if status // 100 == 2:
            self.acknowledged[json.loads(response)["id"]] = hashlib.sha256(body).digest()
        return status // 100 == 2

    def _upload_continuously(self) -> None:
        """Upload through the Service's endpoints, and check that none of them is an empty node."""
        first, turn = next(iter(self.acknowledged)), 0
        while not self.closed.wait(UPLOAD_INTERVAL):
            with self.uploading:
                addresses, turn = self.ready_addresses(), turn + 1
                for address in addresses:
                    if (status := self.call(self.connect(address), f"/api/v1/documents/{first}")[0]) in (401, 404):
                        self.violations.append(f"the ready pod at {address} answered {status} for the first document")
                if not addresses or not self.upload(addresses[turn % len(addresses)]):
                    self.refused += 1

    def _list_documents(self, connection: http.client.HTTPSConnection) -> list[Object]:
        documents: list[Object] = []
        cursor = ""
        while True:
            status, response = self.call(connection, f"/api/v1/documents?limit=100&cursor={cursor}")
            expect(status == 200, f"listing documents: {status} {response!r}")
            page = json.loads(response)
            documents += page["documents"]
            if not (cursor := page.get("next", "")):
                return documents

    def _verify_node(self, ordinal: int) -> None:
        connection = self.connect(self.pod(ordinal).address)

        def processed() -> bool:
            counts = collections.Counter(d["id"] for d in self._list_documents(connection) if d["state"] in ("done", "review"))
            wrong = [i for i in self.acknowledged if counts[i] != 1]
            expect(not wrong, f"missing, unprocessed or listed twice: {wrong}")
            return True

        wait_until(f"recto-{ordinal} lists every document", processed)
        for document, digest in self.acknowledged.items():
            status, original = self.call(connection, f"/api/v1/documents/{document}/original")
            expect(hashlib.sha256(original).digest() == digest, f"recto-{ordinal} lost the original of {document}: {status} {original[:200]!r}")

    def verify(self) -> None:
        """Check that every node accepts uploads and has every acknowledged document, and that no container crashed."""
        with self.uploading:
            for ordinal in range(self.nodes):
                wait_until(f"recto-{ordinal} accepts a document", functools.partial(self.upload, self.pod(ordinal).address))
            for ordinal in range(self.nodes):
                self._verify_node(ordinal)
        expect(not self.violations + self.kubelet.crashes, "; ".join(self.violations + self.kubelet.crashes))
        report(f"  all {len(self.acknowledged)} acknowledged documents are on {self.nodes} nodes; {self.refused} uploads were not acknowledged")
        self.refused = 0

    def close(self) -> None:
        self.closed.set()
        self.kubectl("delete", "statefulsets,deployments", "--all", "--cascade=foreground")
