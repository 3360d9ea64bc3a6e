"""Tests the Helm chart and the image against a real Kubernetes control plane. Run it with make soak NAME=kubernetes."""

import argparse
import os
import shutil
import sys
import tempfile
from pathlib import Path

from cases import CASES, Suite
from control_plane import ControlPlane, Failure, expect, report
from kubelet import Kubelet, create_bridge


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--image", type=Path, required=True, help="the file that make image builds")
    parser.add_argument("--logs", type=Path, required=True, help="folder for the logs of all pods and servers")
    parser.add_argument("--previous", type=Path, help="binary to upgrade from (default: the image's)")
    parser.add_argument("cases", nargs="*", help=f"any of {', '.join(CASES)} (default: all)")
    args = parser.parse_args()
    if unknown := set(args.cases) - set(CASES):
        parser.error(f"unknown cases {sorted(unknown)}: choose from {', '.join(CASES)}")
    if os.getpid() != 1:
        parser.error("this test changes networks and mounts, so it needs its own namespaces: run make soak NAME=kubernetes")

    folder = Path(tempfile.mkdtemp(prefix="recto-kubernetes-"))
    args.logs.mkdir(parents=True, exist_ok=True)
    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        del os.environ[name]  # nothing outside the namespace is reachable
    kubelet = None
    try:
        create_bridge()
        kubelet = Kubelet(ControlPlane(folder), folder, args.image, args.previous and args.previous.resolve())
        suite = Suite(kubelet)
        for name in args.cases or CASES:
            report(f"{name}: {CASES[name].__doc__}")
            CASES[name](suite)
        expect(not kubelet.crashes, "; ".join(kubelet.crashes))
    except Failure as error:
        report(f"FAILED: {error}\nThe logs are in {args.logs}.")
        return 1
    finally:
        if kubelet:
            kubelet.power_off()
        for log in folder.glob("*.log"):
            shutil.copy(log, args.logs)
        shutil.rmtree(folder, ignore_errors=True)  # servers may still be writing
    report("passed")
    return 0


if __name__ == "__main__":
    sys.exit(main())
