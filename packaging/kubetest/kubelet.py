"""A fake kubelet, volume provisioner and cluster DNS.

Each pod's container is a process with its own address and mounts, in the image's read-only root file system. It gets
the pod's user, arguments, environment, volumes and probes. Resource limits and network policies are not enforced.
"""

import base64
import json
import os
import re
import shlex
import shutil
import subprocess
import tarfile
import threading
import time
import urllib.request
from pathlib import Path

from control_plane import (
    BRIDGE_ADDRESS,
    UNVERIFIED,
    ControlPlane,
    Object,
    run,
    wait_until,
)

PREVIOUS_IMAGE = "recto:previous"  # the image with the binary of an earlier release
RESTART_DELAY = 10  # seconds, as the first back-off of a real kubelet


def create_bridge() -> None:
    """Create the pod network. The caller must be in its own network and mount namespaces."""
    os.makedirs("/run/netns", exist_ok=True)
    run("mount", "-t", "tmpfs", "pods", "/run/netns")
    run("ip", "-batch", "-", stdin="link set lo up\nlink add pods address 02:00:00:00:00:01 type bridge\n"
        f"addr add {BRIDGE_ADDRESS}/24 dev pods\nlink set pods up\n")


def unpack_image(image: Path, root: Path) -> Object:
    """Extract the image's only layer into root, and return the image's configuration."""
    with tarfile.open(image) as archive:
        def read(name: str) -> bytes:
            member = archive.extractfile("./" + name)
            assert member is not None
            return member.read()

        manifest = json.loads(read("manifest.json"))[0]
        root.mkdir()
        subprocess.run(["tar", "-xzC", root], input=read(manifest["Layers"][0]), check=True)
        config: Object = json.loads(read(manifest["Config"]))["config"]
    (root / "etc/hosts").touch()
    return config


class Kubelet:
    """Runs all scheduled pods of all machines, in background threads."""

    def __init__(self, api: ControlPlane, folder: Path, image: Path, previous_binary: Path | None) -> None:
        self.api, self.folder, self.previous_binary = api, folder, previous_binary
        self.image = unpack_image(image, folder / "root")
        self.pods: dict[str, Pod] = {}  # by UID, including deleted pods
        self.powered_off: set[str] = set()  # names of pods whose containers are killed and not restarted
        self.crashes: list[str] = []
        self.provisioned: set[str] = set()
        threading.Thread(target=self._loop, daemon=True).start()

    def pod(self, namespace: str, name: str) -> Pod:
        """Return the latest pod with this name."""
        return [p for p in list(self.pods.values()) if (p.namespace, p.name) == (namespace, name)][-1]

    def power_off(self) -> None:
        """Kill all containers, and wait until they have ended."""
        pods = list(self.pods.values())
        self.powered_off |= {p.name for p in pods}
        wait_until("all containers have ended", lambda: all(not p.process or p.process.poll() is not None for p in pods), timeout=90)

    def hosts_file(self, namespace: str) -> Path:
        path = self.folder / f"{namespace}.hosts"
        os.close(os.open(path, os.O_CREAT, 0o644))
        return path

    def _loop(self) -> None:
        while True:
            try:
                self._sync_pods()
                self._sync_claims()
                self._sync_dns()
            except OSError as error:
                print(f"kubelet: {error}; retrying")
            time.sleep(1)

    def _sync_pods(self) -> None:
        scheduled = {p["metadata"]["uid"]: p for p in self.api.items("/api/v1/pods") if "nodeName" in p["spec"]}
        for uid, manifest in scheduled.items():
            if uid not in self.pods:
                self.pods[uid] = Pod(self, manifest, len(self.pods) + 2)
                threading.Thread(target=self.pods[uid].run, daemon=True).start()
        for uid, pod in self.pods.items():
            if uid not in scheduled or "deletionTimestamp" in scheduled[uid]["metadata"]:
                pod.deleted.set()

    def _sync_claims(self) -> None:
        for claim in self.api.items("/api/v1/persistentvolumeclaims"):
            metadata, spec = claim["metadata"], claim["spec"]
            if metadata["uid"] not in self.provisioned:
                self.provisioned.add(metadata["uid"])
                self.api.request("POST", "/api/v1/persistentvolumes", {"metadata": {"name": metadata["uid"]}, "spec": {
                    "capacity": spec["resources"]["requests"], "accessModes": spec["accessModes"],
                    "storageClassName": spec["storageClassName"], "hostPath": {"path": str(self.folder / metadata["uid"])},
                    "claimRef": {key: metadata[key] for key in ("namespace", "name", "uid")},
                }})

    def _sync_dns(self) -> None:
        """Publish the names of the pods behind headless services, from their endpoint slices."""
        hosts: dict[str, str] = {}
        for endpoints in self.api.items("/apis/discovery.k8s.io/v1/endpointslices"):
            namespace, service = endpoints["metadata"]["namespace"], endpoints["metadata"]["labels"]["kubernetes.io/service-name"]
            hosts.setdefault(namespace, "127.0.0.1 localhost\n")
            for endpoint in endpoints.get("endpoints") or []:
                if "hostname" in endpoint and endpoint["conditions"]["ready"]:
                    hosts[namespace] += f"{endpoint['addresses'][0]} {endpoint['hostname']}.{service}\n"
        for namespace, text in hosts.items():
            if self.hosts_file(namespace).read_text() != text:
                with open(self.hosts_file(namespace), "r+") as file:  # in place, because the file is bind-mounted
                    file.write(text)
                    file.truncate()


class Pod:
    """Runs the single container of a pod until the pod is deleted."""

    def __init__(self, kubelet: Kubelet, manifest: Object, number: int) -> None:
        self.kubelet, self.api, self.spec = kubelet, kubelet.api, manifest["spec"]
        self.name, self.namespace, self.uid = (str(manifest["metadata"][key]) for key in ("name", "namespace", "uid"))
        self.created: str = manifest["metadata"]["creationTimestamp"]
        self.container: Object = self.spec["containers"][0]
        self.base = f"/api/v1/namespaces/{self.namespace}"
        self.network, self.address = f"pod{number}", f"10.99.0.{number}"
        self.folder = kubelet.folder / self.network
        self.log = kubelet.folder / f"{self.namespace}-{self.name}-{number}.log"
        self.user = int(self.spec["securityContext"]["runAsUser"])
        self.deleted = threading.Event()
        self.process: subprocess.Popen[bytes] | None = None
        self.env: dict[str, str] = {}
        self.ready: bool | None = None

    def run(self) -> None:
        (self.folder / "root").mkdir(parents=True)
        net = self.network
        run("ip", "-batch", "-", stdin=f"netns add {net}\nlink add {net} type veth peer name eth0 netns {net}\nlink set {net} up master pods\n")
        run("ip", "-n", net, "-batch", "-", stdin=f"addr add {self.address}/24 dev eth0\nlink set eth0 up\nlink set lo up\n")
        self._report_ready(False)
        while not self.deleted.is_set():
            if self.name in self.kubelet.powered_off:
                self.deleted.wait(1)
                continue
            try:
                self._start()
            except KeyError as missing:  # a real kubelet also waits for a missing secret or key
                print(f"kubelet: {self.name} needs {missing}")
                self.deleted.wait(RESTART_DELAY)
                continue
            if problem := self._supervise():
                self.kubelet.crashes.append(f"{self.name} {problem}")
                self.deleted.wait(RESTART_DELAY)
        run("ip", "netns", "delete", net)
        self._patch_status({"phase": "Succeeded"})
        if self.api.get(f"{self.base}/pods/{self.name}").get("metadata", {}).get("uid") == self.uid:
            self.api.request("DELETE", f"{self.base}/pods/{self.name}", {"gracePeriodSeconds": 0, "preconditions": {"uid": self.uid}})

    def exec(self, *args: str) -> str:
        """Run a command in the container, like kubectl exec, and return its output."""
        assert self.process is not None
        user = str(self.user)
        return run(shutil.which("nsenter") or "nsenter", "-t", str(self.process.pid), "--net", "--mount", "--root", "--wd",
                   "-S", user, "-G", user, *args, env=self.env)

    def _data(self, kind: str, name: str) -> dict[str, str]:
        """Return the content of a secret or config map, which is empty if the object does not exist."""
        data: dict[str, str] = self.api.get(f"{self.base}/{kind}s/{name}").get("data", {})
        return {k: base64.b64decode(v).decode() for k, v in data.items()} if kind == "secret" else data

    def _resolve_env(self) -> dict[str, str]:
        env: dict[str, str] = dict(entry.split("=", 1) for entry in self.kubelet.image["Env"])
        for source in self.container.get("envFrom", []):
            for kind, reference in source.items():
                env |= self._data(kind.removesuffix("Ref").lower(), reference["name"])
        for variable in self.container.get("env", []):
            env[variable["name"]] = variable.get("value", "")
            for kind, reference in variable.get("valueFrom", {}).items():
                if kind == "fieldRef":
                    env[variable["name"]] = {"metadata.name": self.name}[reference["fieldPath"]]
                else:
                    env[variable["name"]] = self._data(kind.removesuffix("KeyRef").lower(), reference["name"])[reference["key"]]
        return env

    def _sync_volume(self, volume: Object) -> Path:
        """Create or update the folder of a volume, and return its path."""
        path: Path = self.folder / volume["name"]
        if claim := volume.get("persistentVolumeClaim"):
            path = self.kubelet.folder / self.api.get(f"{self.base}/persistentvolumeclaims/{claim['claimName']}")["spec"]["volumeName"]
        path.mkdir(exist_ok=True)
        os.chown(path, 0, self.spec["securityContext"]["fsGroup"])
        if not (source := volume.get("secret") or volume.get("configMap")):
            path.chmod(0o2775)
            return path
        files = self._data("secret", source["secretName"]) if "secret" in volume else self._data("configmap", source["name"])
        if "items" in source:
            files = {item["path"]: files[item["key"]] for item in source["items"]}
        for name, text in files.items():
            (path / ".new").write_text(text)
            (path / ".new").replace(path / name)
        return path

    def _start(self) -> None:
        self.env = self._resolve_env()
        volumes = {v["name"]: self._sync_volume(v) for v in self.spec["volumes"]}
        image, root = self.kubelet.folder / "root", self.folder / "root"
        mounts = {m["mountPath"]: volumes[m["name"]] for m in self.container["volumeMounts"]}
        for target in [*mounts, "/proc", "/dev"]:
            os.makedirs(f"{image}{target}", exist_ok=True)
        mounts["/etc/hosts"] = self.kubelet.hosts_file(self.namespace)
        if self.container["image"] == PREVIOUS_IMAGE and self.kubelet.previous_binary:
            mounts[self.kubelet.image["Entrypoint"][0]] = self.kubelet.previous_binary
        args = [re.sub(r"\$\((\w+)\)", lambda m: self.env.get(m[1], m[0]), arg) for arg in self.container["args"]]
        steps = [["mount", "--bind", "-o", "ro", str(image), str(root)], ["mount", "-t", "proc", "proc", f"{root}/proc"],
                 ["mount", "--rbind", "/dev", f"{root}/dev"]]
        steps += [["mount", "--bind", str(source), f"{root}{target}"] for target, source in mounts.items()]
        steps += [["exec", "env", "-i", *(f"{k}={v}" for k, v in self.env.items()), shutil.which("chroot") or "chroot",
                   f"--userspec={self.user}:{self.user}", str(root), *self.kubelet.image["Entrypoint"], *args]]
        with open(self.log, "a") as log:
            self.process = subprocess.Popen(
                ["nsenter", f"--net=/run/netns/{self.network}", "unshare", "--mount", "sh", "-c", " && ".join(map(shlex.join, steps))],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def _supervise(self) -> str:
        """Run the probes until the container ends. Return what went wrong, or "" if it was stopped on purpose."""
        assert self.process is not None
        pending = {kind for kind in ("startupProbe", "livenessProbe", "readinessProbe") if kind in self.container}
        failures, due, problem = dict.fromkeys(pending, 0), dict.fromkeys([*pending, "volumes"], 0.0), ""
        while not problem and not self.deleted.wait(0.5) and self.name not in self.kubelet.powered_off:
            if self.process.poll() is not None:
                problem = f"exited with {self.process.returncode}"
            if time.monotonic() >= due["volumes"]:
                due["volumes"] = time.monotonic() + 10
                for volume in self.spec["volumes"]:
                    if "secret" in volume:
                        self._sync_volume(volume)
            for kind in pending & {"startupProbe"} or set(pending):
                probe = self.container[kind]
                if time.monotonic() < due[kind]:
                    continue
                due[kind] = time.monotonic() + probe["periodSeconds"]
                failures[kind] = 0 if self._probe(probe) else failures[kind] + 1
                failed = failures[kind] >= probe["failureThreshold"]
                if kind == "readinessProbe":
                    self._report_ready(failures[kind] == 0 or bool(self.ready) and not failed)
                elif failed:
                    problem = f"failed its {kind}"
                elif kind == "startupProbe" and failures[kind] == 0:
                    pending.remove(kind)
            if not pending:
                self._report_ready(True)
        problem = problem or (self._terminate() if self.name not in self.kubelet.powered_off else "")
        self.process.kill()
        self.process.wait()
        self._report_ready(False)
        return problem

    def _terminate(self) -> str:
        assert self.process is not None
        self.process.terminate()
        try:
            code = self.process.wait(self.spec["terminationGracePeriodSeconds"])
        except subprocess.TimeoutExpired:
            return "did not stop within its grace period"
        return "" if code in (0, -15) else f"exited with {code} on SIGTERM"  # -15: before it had a signal handler

    def _probe(self, probe: Object) -> bool:
        get = probe["httpGet"]
        port = next(p["containerPort"] for p in self.container["ports"] if p["name"] == get["port"])
        try:
            url = f"{get['scheme'].lower()}://{self.address}:{port}{get['path']}"
            with urllib.request.urlopen(url, timeout=probe["timeoutSeconds"], context=UNVERIFIED):
                return True
        except OSError:
            return False

    def _report_ready(self, ready: bool) -> None:
        if ready != self.ready:
            self.ready, now = ready, time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
            self._patch_status({"phase": "Running", "startTime": self.created, "podIP": self.address, "podIPs": [{"ip": self.address}],
                                "conditions": [{"type": "Ready", "status": str(ready), "lastTransitionTime": now}]})

    def _patch_status(self, status: Object) -> None:
        if self.api.get(f"{self.base}/pods/{self.name}").get("metadata", {}).get("uid") == self.uid:
            self.api.request("PATCH", f"{self.base}/pods/{self.name}/status", {"status": status})
