"""The tasks of docs/operations/kubernetes.md, under Kubernetes' own API server and controllers."""

import contextlib
import json
import re
import shlex
import signal

from kubelet import ask
from kubernetes_fixture import CHART, KCAT, RELEASED, KubernetesTest, override
from machine import PROJECT, run


class DailyWork(KubernetesTest):
    def test_the_cluster_grows_is_updated_and_shrinks_without_losing_a_record(self):
        self.step("install")
        self.install("networkPolicy.enabled=true", "serviceAccount.create=true", "config.console-hosts=console.example.org")
        self.assertEqual(200, ask(self.pod(0).container, "/api/v1/topics", host="console.example.org"))
        self.assertEqual(403, ask(self.pod(0).container, "/api/v1/topics", host="other.example.org"))
        self.check_admission()
        self.check_strategies()
        with self.load():
            self.update_and_roll_back()
            self.grow()
            self.shrink()
        self.step("stop all pods, and start them again")
        for count in 0, 3:
            self.upgrade(f"replicas={count}")
            self.await_rollout()
        self.assert_no_loss()

    def check_strategies(self):
        self.upgrade("updateStrategy.type=OnDelete")
        self.assertEqual({"type": "OnDelete"}, self.stateful_set()["spec"]["updateStrategy"])
        self.upgrade("updateStrategy.type=RollingUpdate", "updateStrategy.rollingUpdate.partition=2")
        self.assertEqual(2, self.stateful_set()["spec"]["updateStrategy"]["rollingUpdate"]["partition"])
        self.upgrade("updateStrategy.rollingUpdate.partition=0")

    def check_admission(self):
        without_operators = "--set=tls.issuerRef=null,serviceMonitor.enabled=false,networkPolicy.enabled=true"
        for values in (PROJECT / "deploy/examples").iterdir():
            rendered = self.helm("template", values.stem, CHART, "-f", values, without_operators)
            run("kubectl", "create", "--dry-run=server", "--warnings-as-errors", "-f", "-", stdin=rendered)

    def update_and_roll_back(self):
        self.step("roll a bad value back")
        before = self.containers()
        self.assert_refused("unknown setting 'retention-tme'", self.upgrade, "config.retention-tme=3d")
        self.upgrade("config.retention-time=soon")
        self.until("the last pod fails", lambda: self.pod(2).starts > 1)
        self.helm("rollback", "gokafka")
        self.await_rollout()
        self.assertEqual(before[:2], self.containers()[:2])

        self.step("update")
        before = self.containers()
        self.upgrade("config.retention-time=3d")
        self.await_rollout()
        self.assertFalse(set(before) & set(self.containers()))

    def grow(self):
        self.step("grow")
        before = self.containers()
        self.upgrade("replicas=4")
        self.await_rollout()
        self.assert_refused("replicas=3 would drop members", self.helm, "upgrade", "gokafka", CHART, "--set=config.retention-time=4d")
        self.assert_refused("would drop gokafka-3, which is in sync", self.helm, "rollback", "gokafka")
        (deployed,) = [each for each in json.loads(self.helm("history", "gokafka", "-o=json")) if each["status"] == "deployed"]
        self.helm("rollback", "gokafka", deployed["revision"])  # ends the pending rollback
        self.await_rollout()
        self.assertEqual(before, self.containers())

    def shrink(self):
        self.step("shrink")
        removed = self.pod(3)
        starts = removed.starts
        self.gokafka("brokers", "remove", "gokafka-3")
        self.until("the removed broker idles", lambda: ask(removed.container, "/health/ready") == 410)
        removed.container.stop(signal.SIGKILL)
        self.until("the broker idles after a restart", lambda: ask(removed.container, "/health/ready") == 410)
        self.await_ready_pods(3)
        self.assert_refused("gokafka-3 was removed", self.upgrade, "config.retention-time=4d")
        self.assertEqual((200, starts + 1), (ask(removed.container, "/health/live"), removed.starts))
        self.upgrade("replicas=3")
        self.await_rollout()


class WithoutLookup(KubernetesTest):
    def test_the_job_refuses_what_would_cost_a_majority(self):
        self.step("the first sync")
        self.sync()
        self.await_rollout()
        self.create_topic()
        self.assert_refused("unknown setting 'retention-tme'", self.sync, "config.retention-tme=3d")
        self.assert_refused("unknown setting 'GOKAFKA_HEEP'", self.sync, "extraEnv[0].name=GOKAFKA_HEEP")
        other_update = self.assert_refused("would drop gokafka-1", self.sync, "replicas=1")
        self.assert_refused("cannot resolve", self.sync, "replicas=1", "clusterDomain=wrong.test")

        self.step("drop a pod that has never joined")
        self.kubelet.unschedulable = {"gokafka-1", "gokafka-3"}
        self.sync("replicas=4")
        self.sync()
        self.await_rollout()

        self.step("a missing pod")
        change = "config.retention-time=3d"
        with self.load():
            self.until("the pod is evicted", lambda: self.evict("gokafka-1"))
            self.until("the pod waits for a node", lambda: not self.pod(1).container)
            self.assertFalse(self.evict("gokafka-0"))
            self.assert_refused("would drop gokafka-1, which is missing", self.sync, "replicas=1")
            self.assert_refused("would stop gokafka-2 while gokafka-1 is missing", self.sync, change, override(other_update))
            self.sync()  # restarts no pod
            self.sync(change, "updateStrategy.rollingUpdate.partition=99")  # restarts no pod either
            refusal = self.assert_refused("while gokafka-1 is missing", self.sync, change)

        self.step("override")
        self.sync(change, override(refusal))
        self.kubelet.unschedulable = set()
        self.await_rollout()
        self.assert_no_loss()


class FullVolumes(KubernetesTest):
    def test_larger_volumes_and_a_shorter_retention_each_bring_writes_back(self):
        self.step("install")
        self.install("storage.size=0.125Gi", "config.segment-bytes=2MiB", "config.retention-check-interval=1s")
        self.upgrade("storage.size=131072Ki")
        self.assert_refused("cannot shrink", self.upgrade, "storage.size=128M")
        self.fill()

        self.step("grow the volumes by the commands of the refusal")
        before = self.containers()
        for command in re.findall("kubectl .*", self.assert_refused("patch pvc", self.upgrade, "storage.size=160Mi")):
            run(*shlex.split(command))
        self.assert_accepts_records()
        self.upgrade("storage.size=160Mi")
        self.await_rollout()
        self.assertEqual(before, self.containers())
        self.fill()

        self.step("shorten the retention without a restart")
        self.gokafka("brokers", "alter", "--config", "log.retention.ms=10s")
        self.assert_accepts_records()
        self.gokafka("brokers", "alter", "--delete-config", "log.retention.ms")
        self.fill()

        self.step("shorten the retention by an update")
        self.await_rollout()
        self.upgrade("config.retention-time=10s")
        self.await_rollout()
        self.assert_accepts_records()

    def fill(self):
        def is_full():
            with contextlib.suppress(AssertionError):  # the last records are refused
                for partition in range(6):
                    self.write(partition, f"{'x' * 100_000}\n" * 10, seconds=5)
            return all("disk is full" in each.exec("wget", "-qO-", "http://127.0.0.1:8080/health/ready") for each in self.containers())

        self.step("fill the volumes")
        self.until("all volumes are full", is_full)
        self.assertEqual([503] * 3, [ask(each, "/health/in-sync") for each in self.containers()])

    def assert_accepts_records(self):
        for partition in range(6):
            self.write(partition, "after\n", seconds=60)

    def write(self, partition, records, seconds):
        self.machine.in_network(*KCAT, "-P", "-p", partition, f"-Xmessage.timeout.ms={seconds * 1000}", stdin=records)


class ReleasedChart(KubernetesTest):
    def test_an_installation_takes_the_new_chart_and_then_the_new_image(self):
        self.step("install the released chart and image")
        folder = self.machine.folder
        run("cp", "-RH", PROJECT / "distribution/target/released" / RELEASED, folder)  # the pods' user may not reach the clone
        self.kubelet.installations[f"gokafka:{RELEASED}"] = folder / RELEASED
        self.install(f"image.tag={RELEASED}", chart=self.chart_of(RELEASED))
        with self.load():
            for tag in RELEASED, "new":
                self.step(f"the new chart with the image {tag}")
                self.upgrade(f"image.tag={tag}")
                self.await_rollout()

        self.step("one override passes both the chart's check and the Job")
        self.upgrade("replicas=2", override(self.assert_refused("would drop members", self.upgrade, "replicas=2")))
        self.assertEqual(2, self.stateful_set()["spec"]["replicas"])

    def test_an_installation_of_an_older_chart_is_stopped_and_started_as_the_changelog_says(self):
        self.install(chart=self.chart_of("980629bd"))  # the last chart without checks
        self.gokafka("produce", "orders", "before")
        self.upgrade("replicas=0")
        self.await_rollout()
        self.upgrade("replicas=3")
        self.await_rollout()
        self.assertEqual("before", self.gokafka("consume", "orders").strip())
