apiVersion: v2
name: gokafka
description: A Helm chart for gokafka, a Kafka-compatible broker in which each partition is a Raft group
type: application
# Both versions are replaced at release time.
version: 0.9.0-SNAPSHOT
appVersion: 0.9.0-SNAPSHOT
# Required for the apps.kubernetes.io/pod-index label.
kubeVersion: ">=1.28.0-0"
keywords: [kafka, raft, streaming]
