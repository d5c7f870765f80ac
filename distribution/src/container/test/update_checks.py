"""The chart's checks under Kubernetes' own API server and controllers. Small web servers play the brokers."""

import re
import shlex

from kubelet import Kubelet
from kubernetes_fixture import CHART, KubernetesTest, Refused, flags, override
from machine import run

CHANGE = "config.retention-time=3d"
INVALID = "config.retention-time=soon"
# Like a broker with logins, the server answers the probes and does not list the members.
SERVER = "trap exit TERM; mkdir -p health; touch health/in-sync health/ready; busybox httpd -f -p 8080 & wait"


class KubeletWithoutBrokers(Kubelet):
    def launch(self, name, spec, volume):
        if spec["name"] == "gokafka":
            is_invalid = INVALID.replace("config.", "--set=") in spec["args"]
            spec = spec | {"command": ["sh", "-c", "exit 1" if is_invalid else SERVER], "args": []}
        return super().launch(name, spec, volume)


class ChecksTest(KubernetesTest):
    kubelet_type = KubeletWithoutBrokers

    def create_topic(self):
        """Web servers have no topics."""

    def lose_first_pod(self):
        self.kubelet.unschedulable = {"gokafka-0"}
        run("kubectl", "delete", "pod", "gokafka-0")
        self.await_ready_pods(2)


class WithHelm(ChecksTest):
    def test_a_rollback_is_refused_only_if_it_would_stop_a_second_pod(self):
        self.install()
        self.assert_refused("is invalid", self.upgrade, "replicas=4", "resources.requests.memory=2Gi")
        self.lose_first_pod()
        before = self.containers()[1:]
        self.helm("rollback", "gokafka")
        self.assertEqual(before, self.containers()[1:])

        self.step("an upgrade that has failed after it has replaced pods")
        refusal = self.assert_refused("would stop gokafka-2 while gokafka-0 is missing", self.upgrade, CHANGE)
        self.assertNotIn("volume is full", refusal)
        with self.assertRaises(Refused):
            self.helm("upgrade", "gokafka", CHART, "--wait", "--timeout=20s", *flags([CHANGE, override(refusal)]))
        self.until("all pods are replaced", lambda: self.stateful_set()["status"].get("updatedReplicas") == 3)
        self.assert_refused("would stop gokafka-2", self.helm, "rollback", "gokafka", 1)
        self.helm("rollback", "gokafka", 5)  # the failed upgrade

    def test_a_stopped_cluster_starts_only_with_all_members(self):
        self.install("replicas=5")
        self.upgrade("replicas=0")
        self.await_rollout()
        self.assert_refused("Set replicas=5", self.helm, "upgrade", "gokafka", CHART, *flags([CHANGE]))
        self.upgrade("replicas=5")
        self.await_rollout()

    def test_the_correction_of_a_bad_installation_names_the_pods_to_delete(self):
        self.helm("install", "gokafka", CHART, *flags([INVALID]))
        self.until("all pods have started", lambda: sum(pod.starts > 0 for pod in list(self.kubelet.pods.values())) == 3)
        self.kubelet.unschedulable = {"gokafka-2"}  # a real broker would not become ready alone
        listing = shlex.split(re.search("kubectl .* get pods .*", self.upgrade(CHANGE))[0])
        self.assertIn("kubectl delete pod gokafka-0 gokafka-1", self.kubelet.job_log)
        self.until("two pods have old values", lambda: run(*listing, "-o=name").split() == ["pod/gokafka-0", "pod/gokafka-1"])


class WithoutLookup(ChecksTest):
    def test_neither_a_rejected_sync_nor_a_stop_lets_the_next_sync_pass(self):
        self.sync()
        self.await_rollout()
        with self.assertRaisesRegex(AssertionError, "is invalid"):
            self.sync(CHANGE, "storage.size=20Gi")
        self.lose_first_pod()
        run("kubectl", "delete", "statefulset", "gokafka", "--cascade=orphan")
        with self.assertRaisesRegex(Refused, "would stop gokafka-2 while gokafka-0 is missing"):
            self.sync(CHANGE, "storage.size=20Gi")
        self.sync("storage.size=20Gi")  # restarts no pod

        self.sync("storage.size=20Gi", "replicas=0")
        self.await_rollout()
        self.assert_refused("Set replicas=3", self.sync, "storage.size=20Gi", "replicas=1")
        self.sync("storage.size=20Gi")

    def test_kubectl_applies_one_change_after_another(self):
        for change in "replicas=3", CHANGE, "checks.podLabels.team=shop":
            run("kubectl", "apply", "-f", "-", stdin=self.helm("template", "gokafka", CHART, *flags([change])))
