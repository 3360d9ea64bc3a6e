"""The test cases. They follow the commands in docs/kubernetes.md."""

import functools
import json
import math
import secrets
import socket
import urllib.error
from collections.abc import Callable
from pathlib import Path

from control_plane import (
    BRIDGE_ADDRESS,
    Failure,
    Object,
    expect,
    report,
    run,
    wait_until,
)
from kubelet import PREVIOUS_IMAGE, Kubelet
from release import Release

FIRST_CHART = "8239bf1f"  # the commit of the chart that had no join secret

# Sets nearly every value, so that the API server validates all that the chart can render.
VALUES: Object = {
    "minReadySeconds": 5,
    "config": 'workers = 1\n[station]\npassive_ports = "2122-2123"\n',
    "imagePullSecrets": [{"name": "registry"}],
    "env": [{"name": "TZ", "value": "Europe/Berlin"}],
    "envFrom": [{"secretRef": {"name": "settings", "optional": True}}],
    "extraVolumes": [{"name": "backups", "emptyDir": {}}],
    "extraVolumeMounts": [{"name": "backups", "mountPath": "/backups"}],
    "podAnnotations": {"example.com/owner": "finance"},
    "podLabels": {"team": "finance"},
    "priorityClassName": "system-cluster-critical",
    "nodeSelector": {"kubernetes.io/os": "linux"},
    "tolerations": [{"key": "dedicated", "operator": "Exists"}],
    "affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [
        {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "NotIn", "values": ["machine-0"]}]}]}}},
    "service": {"smtp": 25, "sftp": 22, "ftps": 21},
    "ingress": {"enabled": True, "host": "recto.example", "className": "traefik", "tlsSecret": "recto-tls"},
    "trustedProxies": [BRIDGE_ADDRESS, "fd00::/64"],
    "monitoring": {"enabled": True, "rules": Path("packaging/monitoring/alerts.yml").read_text()},
    "networkPolicy": {"enabled": True, "from": [{"ipBlock": {"cidr": "10.99.0.0/24"}}]},
}


class Suite:
    """Provides the cases with installations. Consecutive cases share one where they can, to save time."""

    def __init__(self, kubelet: Kubelet) -> None:
        self.kubelet = kubelet
        self.current: Release | None = None
        self.shared = False
        self.count = 0

    def empty(self) -> Release:
        """Stop the current installation, and return a new namespace."""
        if self.current:
            self.current.close()
        self.count += 1
        self.current, self.shared = Release(self.kubelet, f"test-{self.count}"), False
        return self.current

    def installed(self, nodes: int) -> Release:
        """Return a running installation with VALUES and this number of nodes."""
        if self.current and self.shared and self.current.nodes == nodes:
            return self.current
        release = self.empty()
        release.helm("install", "--set", f"nodes={nodes}", values=VALUES)
        release.await_nodes(nodes)
        self.shared = True
        return release


def lose_volume(release: Release, ordinal: int) -> None:
    """Kill a node and delete its volume. Return when its replacement has started."""
    name, old = f"recto-{ordinal}", release.pod(ordinal)
    release.kubelet.powered_off.add(name)
    wait_until(f"{name} is dead", lambda: not old.ready)
    release.kubectl("delete", "pvc", f"data-{name}", "--wait=false")
    release.kubectl("delete", "pod", name, "--wait=false")
    wait_until(f"{name} is replaced", lambda: release.pod(ordinal) is not old)
    release.kubelet.powered_off.remove(name)
    wait_until(f"the new {name} has started", lambda: release.pod(ordinal).process)


def install(suite: Suite) -> None:
    """Install three nodes with one command."""
    release = suite.installed(3)
    machines = {release.pod(i).spec["nodeName"] for i in range(3)}
    expect(len(machines - {"machine-0"}) == 3, f"the nodes run on {machines}")
    link = next(word for word in release.recto("users", "add", "ada", "--role", "admin").split() if "token=" in word)
    path = "/" + link.split("/", 3)[3]
    wait_until("the account link works on another node", lambda: release.call(release.connect(release.pod(1).address), path)[0] == 200)
    greetings = {"smtp": b"220", "sftp": b"SSH-", "ftps": b"220"}
    for endpoints in release.api.items(f"/apis/discovery.k8s.io/v1/namespaces/{release.namespace}/endpointslices"):
        for port in endpoints["ports"]:
            if greeting := greetings.pop(port["name"], None):
                with socket.create_connection((release.pod(0).address, port["port"]), timeout=30) as connection:
                    expect(connection.recv(100).startswith(greeting), f"no {port['name']} server is behind the Service")
    expect(not greetings, f"the Service lacks {list(greetings)}")
    key = release.create_key("prometheus", "reader")
    expect(release.call(release.connect(release.pod(0).address), "/metrics", key=key)[0] == 200, "the monitoring key is refused")
    release.expect_refusal("'node' not allowed", "--reuse-values", "--set", "node=3")
    release.verify()


def volumes(suite: Suite) -> None:
    """Lose the volume of each pod in turn."""
    release = suite.installed(3)
    for ordinal in range(3):
        lose_volume(release, ordinal)
        release.await_nodes(3)
        release.verify()
    for action in ("member.remove", "member.invite"):
        events = release.recto("audit", "--action", action)
        expect(all(f"recto-{i}" in events for i in range(3)), f"the audit log lacks a {action}: {events}")


def outage(suite: Suite) -> None:
    """Lose the volume of recto-0 while the other nodes are down."""
    release = suite.installed(3)
    suite.kubelet.powered_off |= {"recto-1", "recto-2"}
    lose_volume(release, 0)
    wait_until("recto-0 keeps waiting", lambda: release.pod(0).log.read_text().count("waiting for the other nodes") >= 2)
    expect(not release.pod(0).ready, "recto-0 is ready without the others")
    suite.kubelet.powered_off.clear()
    release.await_nodes(3)
    release.verify()


def eviction(suite: Suite) -> None:
    """Evict two pods at once; the second eviction is refused."""
    release = suite.installed(3)
    namespace = f"namespaces/{release.namespace}"

    def evict(name: str) -> None:
        eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}}
        release.api.request("POST", f"/api/v1/{namespace}/pods/{name}/eviction", eviction)

    old = release.pod(1)
    wait_until("one disruption is allowed", lambda: release.api.get(f"/apis/policy/v1/{namespace}/poddisruptionbudgets/recto")["status"]["disruptionsAllowed"])
    evict("recto-1")
    try:
        evict("recto-2")
    except urllib.error.HTTPError as error:
        expect(error.code == 429, f"the second eviction: {error}")
    else:
        raise Failure("two pods were evicted at once")
    wait_until("recto-1 is replaced", lambda: release.pod(1) is not old)
    release.await_nodes(3)
    release.verify()


def workers(suite: Suite) -> None:
    """Scale workers by the chart's KEDA trigger, and kill one while it is busy."""
    release = suite.installed(3)
    token = json.loads(release.recto("nodes", "token", "create", "--worker", "k8s", "--json"))["token"]
    key = release.create_key("keda", "station")
    release.create_secret("recto-workers", token=token, key=key)
    release.upgrade("workers.most=2,workers.waiting=2")
    scaled = json.loads(release.kubectl("get", "scaledobject", "recto-workers", "-o", "json"))["spec"]
    trigger = scaled["triggers"][0]["metadata"]

    def scale_like_keda() -> int:
        _, response = release.call(release.connect(release.pod(0).address), trigger["url"].split(":8420")[1], key=key)
        waiting = json.loads(response)[trigger["valueLocation"]]
        replicas: int = min(scaled["maxReplicaCount"], math.ceil(waiting / int(trigger["targetValue"])))
        release.kubectl("scale", "deployment", scaled["scaleTargetRef"]["name"], f"--replicas={replicas}")
        return replicas

    def worker_pods() -> list[Object]:
        return release.api.items(f"/api/v1/namespaces/{release.namespace}/pods?labelSelector=app.kubernetes.io/component=worker")

    def kill_busy_worker() -> bool:
        busy = sum(w["busy"] for w in json.loads(release.recto("nodes", "--json")).get("workers", []))
        if busy:
            suite.kubelet.powered_off.add(worker_pods()[0]["metadata"]["name"])
        else:
            release.upload(release.pod(0).address, scan)
        return bool(busy)

    scan = Path("packaging/samples/invoice-scanned.pdf").read_bytes()
    for _ in range(8):
        expect(release.upload(release.pod(0).address, scan), "a scan was refused")
    expect(scale_like_keda() > 0, "the trigger does not see the queue")
    wait_until("a worker is busy", kill_busy_worker, timeout=120)
    release.verify()
    with release.uploading:
        wait_until("the queue is empty", lambda: scale_like_keda() == 0)
    wait_until("the workers have stopped", lambda: not worker_pods())
    suite.kubelet.powered_off.clear()
    release.upgrade("workers.most=0")


def proxy(suite: Suite) -> None:
    """Send a request from a trusted proxy; the audit log has the address of the client."""
    release = suite.installed(3)
    connection, client = release.connect(release.pod(0).address), "192.0.2.7"
    connection.request("GET", f"/api/v1/documents/{next(iter(release.acknowledged))}/original", headers={
        "Authorization": f"Bearer {release.create_key('proxied', 'reader')}", "X-Forwarded-For": client})
    expect(connection.getresponse().status == 200, "the request was refused")
    wait_until("the audit log has the client", lambda: client in release.recto("audit", "--json"), timeout=30)


def cpu_workers(suite: Suite) -> None:
    """Scale workers up and down by their CPU usage, without KEDA."""
    release = suite.installed(3)
    release.create_secret("cpu-workers", token=json.loads(release.recto("nodes", "token", "create", "--worker", "cpu", "--json"))["token"])
    release.upgrade("workers.most=2,workers.autoscaler=cpu,workers.secret=cpu-workers")
    wait_until("there are two workers", lambda: release.report_cpu("worker", "1") == 2)
    wait_until("a worker has connected", lambda: json.loads(release.recto("nodes", "--json")).get("workers"))
    wait_until("one worker is left", lambda: release.report_cpu("worker", "10m") == 1)
    release.upgrade("workers.most=0,workers.autoscaler=keda,workers.secret=recto-workers")
    release.verify()


def cpu_nodes(suite: Suite) -> None:
    """Add a node under CPU load, which neither idle time nor an upgrade removes."""
    release = suite.installed(3)
    uids = release.pod_uids()
    release.upgrade("autoscaling.enabled=true,autoscaling.maxNodes=4,autoscaling.periodSeconds=2")
    wait_until("there are four nodes", lambda: release.report_cpu("node", "2") == 4)
    release.await_nodes(4)
    uids.append(release.pod(3).uid)
    release.report_cpu("node", "10m")
    autoscaler = f"/apis/autoscaling/v2/namespaces/{release.namespace}/horizontalpodautoscalers/recto"
    wait_until("the autoscaler declines to shrink", lambda: any(
        condition["reason"] == "ScaleDownLimit" for condition in release.api.get(autoscaler)["status"]["conditions"]))
    release.upgrade("autoscaling.targetCPU=90")
    release.expect_refusal("would stop recto-3", "--reuse-values", "--set", "autoscaling.enabled=false")
    release.kubectl("delete", "statefulset", "recto", "--cascade=orphan")  # as for growing the disks
    release.upgrade("autoscaling.targetCPU=80")
    release.await_nodes(4)
    expect(release.pod_uids() == uids, "a pod was restarted")
    release.verify()


def cpu_install(suite: Suite) -> None:
    """Install with autoscaling, which starts the first three nodes even without metrics."""
    release = suite.empty()
    release.helm("install", "--set", "nodes=3,autoscaling.enabled=true,minReadySeconds=5")
    release.await_nodes(3)


def disk(suite: Suite) -> None:
    """Change the disks: refused at first, then grown as documented."""
    release = suite.installed(3)
    uids = release.pod_uids()
    release.expect_refusal("--cascade=orphan", "--reuse-values", "--set", "disk.size=200Gi")
    release.expect_refusal("cannot shrink", "--reuse-values", "--set", "disk.size=100G")
    release.expect_refusal("disk.class cannot change", "--reuse-values", "--set", "disk.class=fast")
    release.upgrade("disk.size=102400Mi")  # the same size
    for ordinal in range(3):
        release.kubectl("patch", "pvc", f"data-recto-{ordinal}", "-p", '{"spec":{"resources":{"requests":{"storage":"200Gi"}}}}')
    release.kubectl("delete", "statefulset", "recto", "--cascade=orphan")
    release.upgrade("disk.size=200Gi")
    release.await_nodes(3)
    expect(release.pod_uids() == uids, "growing the disks restarted a pod")
    release.verify()


def zero(suite: Suite) -> None:
    """Scale to zero and back."""
    release = suite.installed(3)
    release.kubectl("scale", "statefulset", "recto", "--replicas=0")
    wait_until("all pods are gone", lambda: not release.api.items(f"/api/v1/namespaces/{release.namespace}/pods"))
    release.expect_refusal("would stop recto-1", "--reset-values")
    release.kubectl("scale", "statefulset", "recto", "--replicas=3")
    release.scaled_by_kubectl = True
    release.await_nodes(3)
    release.verify()


def shrink(suite: Suite) -> None:
    """Shrink from three nodes to one: refused at first, then as documented."""
    release = suite.installed(3)
    release.expect_refusal("would stop recto-1", "--reuse-values", "--set", "nodes=1")
    release.expect_refusal("would stop recto-1", "--set", "image=recto:next")  # --reuse-values is forgotten
    for name in ("recto-2", "recto-1"):
        release.recto("nodes", "rm", "--wait", name)
        release.kubectl("delete", "pvc", f"data-{name}", "--wait=false")
    release.kubectl("wait", "pod/recto-1", "pod/recto-2", "--for=condition=Ready=false", "--timeout=120s")
    release.upgrade("nodes=1")
    wait_until("one pod is left", lambda: len(release.api.items(f"/api/v1/namespaces/{release.namespace}/pods")) == 1)
    release.await_nodes(1)
    release.verify()


def grow(suite: Suite) -> None:
    """Grow from one node to three."""
    release = suite.installed(1)
    uid = release.pod(0).uid
    release.upgrade("nodes=3")
    release.await_nodes(3)
    expect(release.pod(0).uid == uid, "growing restarted recto-0")
    release.verify()


def gitops(suite: Suite) -> None:
    """Apply the output of helm template twice, which changes the join secret, and lose a volume."""
    release = suite.empty()
    render = functools.partial(release.helm, "template", "--set", "nodes=3,minReadySeconds=5")
    own = ("--set", "existingSecret=own")
    expect(render(*own) == render(*own), "the chart renders differently each time, despite existingSecret")
    release.kubectl("apply", "-f", "-", stdin=render())
    release.await_nodes(3)
    uids = release.pod_uids()
    release.kubectl("apply", "-f", "-", stdin=render())
    lose_volume(release, 0)
    release.await_nodes(3)
    expect(release.pod_uids()[1:] == uids[1:], "a new join secret restarted a pod")
    release.verify()


def upgrade(suite: Suite) -> None:
    """Upgrade three nodes of the first chart under load, with their old values, and then lose a volume."""
    release, folder = suite.empty(), suite.kubelet.folder / secrets.token_hex(4)
    run("git", "archive", "-o", f"{folder}.tar", f"{FIRST_CHART}:packaging/chart")
    run("tar", "-xf", f"{folder}.tar", f"--one-top-level={folder}")
    release.helm("install", "--set", f"image={PREVIOUS_IMAGE}", chart=str(folder))
    release.await_nodes(1)
    release.expect_refusal("no join secret yet", "--reuse-values", "--set", "nodes=3")
    release.create_secret("recto-tokens", **{f"recto-{i}": json.loads(release.recto("nodes", "token", "create", "--json"))["token"] for i in (1, 2)})
    release.helm("upgrade", "--reuse-values", "--set", "nodes=3", chart=str(folder))
    release.await_nodes(3)
    report("  three nodes of the first chart are running")
    suite.kubelet.crashes.clear()  # with that chart, a node exits if the other is joining at the same time
    uids = release.pod_uids()
    release.helm("upgrade", "--reuse-values", "--set", "image=recto:next,minReadySeconds=5")
    release.await_nodes(3)
    expect(not set(uids) & set(release.pod_uids()), "rollout status ended before all pods were upgraded")
    release.recto("nodes", "upgrade", "finalise")
    release.verify()
    lose_volume(release, 0)
    release.await_nodes(3)
    release.verify()


CASES: dict[str, Callable[[Suite], None]] = {
    case.__name__: case
    for case in (install, proxy, volumes, outage, eviction, workers, cpu_workers, disk, zero, shrink, grow, cpu_nodes, cpu_install, gitops, upgrade)
}
