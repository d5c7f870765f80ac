# Alert rules for Prometheus. They take each job for one cluster, with all its brokers as targets.
groups:
  - name: gokafka
    rules:
      - alert: GokafkaBrokerNotScraped
        expr: (up and on (job, instance) last_over_time(gokafka_build_info[1d])) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer Prometheus. Start the broker."
      - alert: GokafkaBrokerDown
        expr: max by (job) (gokafka_cluster_brokers_down) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A broker is down or cut off. 'gokafka status' says which."
      - alert: GokafkaMetadataWithoutLeader
        expr: max by (job) (gokafka_cluster_metadata_has_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Nothing can be created or changed. Start a majority of the brokers."
      - alert: GokafkaPartitionsWithoutLeader
        expr: min by (job) (gokafka_cluster_partitions_without_leader) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions can be neither read nor written. Start the brokers of their replicas."
      - alert: GokafkaReplicasMissing
        expr: max by (job) (gokafka_cluster_partitions_under_replicated) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions miss a replica. The console says why."
      - alert: GokafkaDiskLow
        expr: (gokafka_disk_free_bytes - gokafka_disk_reserve_bytes) / gokafka_disk_size_bytes < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Less than a tenth of the disk of {{ $labels.instance }} is left. Shorten retention, or add space."
      - alert: GokafkaDiskFull
        expr: gokafka_disk_free_bytes / gokafka_disk_reserve_bytes < 1.25
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses records, or is about to. Delete topics, or add space."
      - alert: GokafkaSlowSyncs
        expr: histogram_quantile(0.99, rate(gokafka_log_sync_duration_seconds_bucket[5m])) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is slow, and producers wait for it."
      - alert: GokafkaLeadersKeepChanging
        expr: sum by (job) (increase(gokafka_elections_won_total[5m])) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Partitions have had elections for half an hour. Look at the network and the load of the brokers."
      - alert: GokafkaLagGrows
        expr: deriv(kafka_consumergroup_lag_sum[10m]) > 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.consumergroup }} falls behind on {{ $labels.topic }}. Start or add consumers."
      - alert: GokafkaCertificateExpires
        expr: (gokafka_certificate_expiry_timestamp_seconds - time()) / 86400 < 14
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires within two weeks. Run 'gokafka secure renew'."
