"""What an operator has: Helm, kubectl, a tool that renders without the cluster, and a producer."""

import contextlib
import ctypes
import itertools
import json
import os
import re
import subprocess
import sys
import threading
import time
from unittest import mock

import yaml
from control_plane import CORE, ApiError, ControlPlane
from kubelet import Kubelet
from machine import PROJECT, MachineTest, run, until
from pods import DOMAIN, NAMESPACE

CHART = PROJECT / "deploy/helm/gokafka"
KCAT = ["kcat", "-b", f"{DOMAIN}:9092", "-t", "orders", "-m", "30"]
RELEASED = subprocess.check_output([PROJECT / "distribution/src/test/released.sh", "--previous"], text=True).strip()
TIMEOUT_SECONDS = 400


class Refused(AssertionError):
    """An update has failed. The text has the tool's message, and the log of the chart's Job."""


def enter_network(file):
    """Moves this thread into a network namespace. Later threads and processes inherit the namespace."""
    if ctypes.CDLL(None, use_errno=True).setns(file.fileno(), 0):
        raise OSError(ctypes.get_errno(), "setns")


class KubernetesTest(MachineTest):
    """Gives each test a Kubernetes of its own, in the network namespace of the Machine's host."""

    kubelet_type = Kubelet

    def setUp(self):
        super().setUp()
        self.began, self.written = time.monotonic(), []
        self.addCleanup(enter_network, self.enterContext(open("/proc/thread-self/ns/net")))
        enter_network(self.enterContext(open(f"/run/netns/{self.machine.host}")))
        self.api = ControlPlane(self.machine.folder)
        # No variable or file of the user may point Helm or kubectl at another cluster.
        own = {"PATH": os.environ["PATH"], "ARCHIVE": os.environ["ARCHIVE"], "HOME": str(self.machine.folder)}
        self.enterContext(mock.patch.dict(os.environ, own, KUBECONFIG=str(self.api.kubeconfig), clear=True))
        self.addCleanup(self.api.close)
        self.api.start()
        self.kubelet = self.kubelet_type(self.machine, self.api)
        self.kubelet.start()
        self.addCleanup(self.kubelet.close)

    def step(self, what):
        print(f"\n  {time.monotonic() - self.began:4.0f} s  {what}", end=" ", file=sys.stderr, flush=True)

    def helm(self, *words):
        self.kubelet.job_log = ""
        done = subprocess.run(["helm", *map(str, words)], capture_output=True, text=True, timeout=TIMEOUT_SECONDS)
        if done.returncode:
            raise Refused(done.stderr + self.kubelet.job_log)
        return done.stdout

    def install(self, *values, chart=CHART):
        self.helm("install", "gokafka", chart, *flags(values))
        self.await_rollout()
        self.create_topic()

    def create_topic(self):
        self.gokafka("topics", "create", "orders", "--partitions", "6")

    def upgrade(self, *values):
        return self.helm("upgrade", "gokafka", CHART, "--reuse-values", *flags(values))

    def sync(self, *values):
        """As Argo CD: renders without the cluster, runs the hooks of installs and of upgrades, and then applies the other objects."""
        objects = [each for each in yaml.safe_load_all(self.helm("template", "gokafka", CHART, *flags(values))) if each]
        early = [each for each in objects if {"pre-install", "pre-upgrade"} & hooks(each)]
        for each in sorted(early, key=lambda hook: int(hook["metadata"]["annotations"]["helm.sh/hook-weight"])):
            run("kubectl", "replace", "--force", "-f", "-", stdin=json.dumps(each))
            if each["kind"] == "Job":
                self.await_job(each)
        # As JSON, because PyYAML does not quote a hash such as 12345e67, which kubectl reads as a number.
        run("kubectl", "apply", "-f", "-", stdin="\n".join(json.dumps(each) for each in objects if not hooks(each)))

    def await_job(self, job):
        def conditions():
            status = self.api.all("jobs", f"/apis/batch/v1/namespaces/{NAMESPACE}")[job["metadata"]["name"]]["status"]
            return {each["type"] for each in status.get("conditions", [])}

        self.until("the hook has ended", lambda: conditions() & {"Complete", "Failed"})
        if "Failed" in conditions():
            raise Refused(self.kubelet.job_log)

    def assert_refused(self, pattern, update, *words):
        """The update fails, and changes nothing. Returns the message."""
        before = self.stateful_set()["spec"]
        with self.assertRaisesRegex(Refused, pattern) as refusal:
            update(*words)
        self.assertEqual(before, self.stateful_set()["spec"])
        return str(refusal.exception)

    def stateful_set(self):
        return self.api.all("statefulsets", f"/apis/apps/v1/namespaces/{NAMESPACE}")["gokafka"]

    def until(self, what, condition):
        def check():
            self.assertTrue(self.kubelet.is_alive(), "the kubelet has failed")
            return condition()

        until(what, check, TIMEOUT_SECONDS, interval=1)

    def await_rollout(self):
        self.until("the rollout has ended", lambda: is_rolled_out(self.stateful_set()))

    def await_ready_pods(self, count):
        self.until(f"{count} pods are ready", lambda: self.stateful_set()["status"].get("readyReplicas", 0) == count)

    def evict(self, name):
        """Whether the disruption budget has allowed the eviction."""
        try:
            self.api.call("POST", f"{CORE}/pods/{name}/eviction", {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}})
            return True
        except ApiError as error:
            self.assertEqual(429, error.status, error)
            return False

    def pod(self, index):
        return self.kubelet.pods[f"gokafka-{index}"]

    def containers(self):
        return [self.pod(index).container for index in range(3)]

    def gokafka(self, *args):
        return self.pod(0).container.exec("gokafka", *args, "--timeout", "80s")

    @contextlib.contextmanager
    def load(self):
        """Produces while the block runs. Each record must be acknowledged within 30 s, and be there once."""
        settings = ["enable.idempotence=true", "message.timeout.ms=30000", "sticky.partitioning.linger.ms=0", "reconnect.backoff.max.ms=1000"]
        command = self.machine.with_dns(*KCAT, "-P", "-E", *(f"-X{each}" for each in settings))
        log, is_over = self.machine.folder / "producer.log", threading.Event()
        with log.open("w") as errors:
            producer = subprocess.Popen(command, stdin=subprocess.PIPE, stderr=errors, text=True)

        def feed():
            for number in itertools.count(len(self.written)):
                self.written.append(f"{number:0999}")
                print(self.written[-1], file=producer.stdin, flush=True)
                if is_over.wait(0.1):
                    return

        feeder = threading.Thread(target=feed)
        feeder.start()
        try:
            yield
        finally:
            is_over.set()
            feeder.join()
            producer.communicate(timeout=TIMEOUT_SECONDS)
        self.assertEqual(0, producer.returncode, log.read_text()[-2000:])
        self.assert_no_loss()

    def assert_no_loss(self):
        read = self.machine.in_network(*KCAT, "-C", "-eq").split()
        self.assertCountEqual(map(int, self.written), map(int, read))


def is_rolled_out(stateful_set):
    status = stateful_set["status"]
    counts = {status.get(count, 0) for count in ("replicas", "readyReplicas", "updatedReplicas")}
    return status.get("observedGeneration") == stateful_set["metadata"]["generation"] and counts == {stateful_set["spec"]["replicas"]}


def chart_of(commit, folder):
    run("git", "-C", PROJECT, "archive", "-o", folder / "chart.tar", commit, "deploy/helm")
    run("tar", "-xf", folder / "chart.tar", "-C", folder)
    return folder / "deploy/helm/gokafka"


def flags(values):
    return [f"--set={each}" for each in values]


def override(refusal):
    return re.search(r"checks\.override=\S+", refusal)[0]


def hooks(described):
    return set(filter(None, described["metadata"].get("annotations", {}).get("helm.sh/hook", "").split(",")))
