# Alert rules for Prometheus. They take each job for one cluster, with all its brokers as targets.
# Each runbook_url is a page of the manual. docs/operations/monitoring.md says how to turn these paths into links.
groups:
  - name: gokafka
    rules:
      - alert: GokafkaBrokerNotScraped
        expr: (up and on (job, instance) last_over_time(gokafka_build_info[1d])) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer Prometheus. Start the broker."
          runbook_url: docs/incidents/brokers.md#a-broker-is-down
      - alert: GokafkaBrokerDown
        expr: max by (job) (gokafka_cluster_brokers_down) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A broker is down or cut off. 'gokafka status' says which."
          runbook_url: docs/incidents/brokers.md#a-broker-is-down
      - alert: GokafkaBrokersComeAndGo
        expr: max by (job) (increase(gokafka_brokers_lost_total[15m])) / max by (job) (kafka_brokers + gokafka_cluster_brokers_down) > 1.5
        labels: {severity: warning}
        annotations:
          summary: "Brokers become unreachable more often than a rolling restart explains. Their logs say which."
          runbook_url: docs/incidents/brokers.md#brokers-freeze-or-leaders-keep-changing
      - alert: GokafkaBrokerSuspect
        expr: max by (job, member, reason) (gokafka_broker_suspect) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Broker {{ $labels.member }} is suspect ({{ $labels.reason }}). 'gokafka status' says what to check."
          runbook_url: docs/incidents/brokers.md#a-broker-is-suspect
      - alert: GokafkaBrokerLinkBroken
        expr: max by (job, member, peer) (gokafka_broker_link_broken) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Brokers {{ $labels.member }} and {{ $labels.peer }} run, but cannot reach each other. Check the network between them."
          runbook_url: docs/incidents/brokers.md#a-link-between-two-brokers-is-broken
      - alert: GokafkaBrokerKeepsRestarting
        expr: changes(process_start_time_seconds[30m]) * on (job, instance) max by (job, instance) (gokafka_build_info) > 2
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has restarted {{ $value }} times in half an hour. Read the end of its last log."
          runbook_url: docs/incidents/brokers.md#a-broker-keeps-restarting
      - alert: GokafkaBrokerFroze
        expr: increase(gokafka_frozen_seconds_total[10m]) > 5
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} did not run for some seconds. Its log says whether garbage collection was the cause."
          runbook_url: docs/incidents/brokers.md#brokers-freeze-or-leaders-keep-changing
      - alert: GokafkaHeapNearlyFull
        expr: min_over_time(jvm_memory_used_bytes{area="heap"}[10m]) / jvm_memory_max_bytes * on (job, instance) max by (job, instance) (gokafka_build_info) > 0.85
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The heap of {{ $labels.instance }} stays nearly full. Raise its memory limit, or GOKAFKA_HEAP."
          runbook_url: docs/incidents/brokers.md#the-heap-is-nearly-full
      - alert: GokafkaRepairBlocked
        expr: max by (job) (gokafka_cluster_repair_blocked) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The replicas of a dead broker cannot be made again. 'gokafka status' says why."
          runbook_url: docs/incidents/brokers.md#repair-or-balance-does-not-start
      - alert: GokafkaLinkStopped
        expr: max by (job, link) (gokafka_link_partitions_stopped) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Link {{ $labels.link }} has stopped copying partitions. 'gokafka links status {{ $labels.link }}' says what to do."
          runbook_url: docs/incidents/links.md#alerts
      - alert: GokafkaLinkFailing
        expr: max by (job, link) (gokafka_link_problems) > 0 unless max by (job, link) (gokafka_link_partitions_stopped) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Link {{ $labels.link }} cannot copy everything. 'gokafka links status {{ $labels.link }}' says why."
          runbook_url: docs/incidents/links.md#alerts
      - alert: GokafkaLinkFallsBehind
        expr: max by (job, link) (gokafka_link_lag) > 10000 and max by (job, link) (deriv(gokafka_link_lag[10m])) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The lag of link {{ $labels.link }} keeps growing. Raise its rate, or check the network and the disks."
          runbook_url: docs/incidents/links.md#alerts
      - alert: GokafkaBackupTooOld
        expr: min by (job) (gokafka_backup_age_seconds) > 2 * max by (job) (gokafka_backup_interval_seconds > 0)
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "The last good backup is more than two intervals old. 'gokafka backups status' says why."
          runbook_url: docs/incidents/backups.md
      - alert: GokafkaNoBackup
        expr: max by (job) (gokafka_backup_interval_seconds) > 0 unless max by (job) (gokafka_backup_age_seconds)
        for: 6h
        labels: {severity: warning}
        annotations:
          summary: "Backups are scheduled, and none has been completed. 'gokafka backups status' shows whether a backup is running."
          runbook_url: docs/incidents/backups.md
      - alert: GokafkaBackupFailing
        expr: max by (job) (gokafka_backup_failing) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Backups fail. 'gokafka backups status' says why."
          runbook_url: docs/incidents/backups.md
      - alert: GokafkaTieringFailing
        expr: max by (job) (gokafka_tiering_failing) > 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "Tiered storage fails, so the disks fill or old records cannot be read. 'gokafka tiering status' says why."
          runbook_url: docs/incidents/object-store.md
      - alert: GokafkaStoreRefused
        expr: max by (job) (gokafka_store_refused) > 0
        labels: {severity: critical}
        annotations:
          summary: "The object store is wrong, empty or shared, so nothing is uploaded. 'gokafka status' says what to do."
          runbook_url: docs/incidents/object-store.md#the-cluster-refuses-the-store
      - alert: GokafkaStoreLacksObjects
        expr: max by (job) (gokafka_tiering_missing_objects) > 0
        labels: {severity: critical}
        annotations:
          summary: "The object store has lost tiered objects. Stop any lifecycle rule. 'gokafka status' names the records."
          runbook_url: docs/incidents/object-store.md#an-object-is-lost
      - alert: GokafkaStoreHeld
        expr: max by (job) (gokafka_store_held) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "After a recovery or a second copy of the cluster, nothing is deleted in the object store. 'gokafka status' says what to do."
          runbook_url: docs/incidents/object-store.md#the-cluster-refuses-the-store
      - alert: GokafkaTieringBehind
        expr: max by (job, topic) (gokafka_tiering_lag_seconds) > 600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The uploads of topic {{ $labels.topic }} do not keep up, so the disks fill. Check the object store and the network."
          runbook_url: docs/incidents/object-store.md
      - alert: GokafkaTieringKeepsObjects
        expr: max by (job) (gokafka_tiering_held_partitions) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "After a recovery, tiered objects are kept. Run 'gokafka tiering resume-deletion' when the lost records may go."
          runbook_url: docs/incidents/object-store.md
      - alert: GokafkaBrokerLeftDrained
        expr: max by (job) (gokafka_cluster_brokers_drained) > 0
        for: 4h
        labels: {severity: warning}
        annotations:
          summary: "A drained broker is not repaired, and balance waits. After the maintenance, run 'gokafka brokers drain ID --cancel'."
          runbook_url: docs/incidents/brokers.md#repair-or-balance-does-not-start
      - alert: GokafkaMetadataWithoutLeader
        expr: max by (job) (gokafka_cluster_metadata_has_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Nothing can be created or changed. Start a majority of the brokers. Only if their data is lost for good, see 'gokafka help storage recover'."
          runbook_url: docs/incidents/partitions.md#the-metadata-has-no-leader
      - alert: GokafkaSecondCluster
        expr: max by (job) (increase(gokafka_other_cluster_answers_total[5m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "Another cluster answers at an address of this one, and clients may write to it. The brokers' logs name the address."
          runbook_url: docs/incidents/brokers.md#there-are-two-clusters
      - alert: GokafkaPartitionsWithoutLeader
        expr: min by (job) (gokafka_cluster_partitions_without_leader) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions can be neither read nor written. Start the brokers of their replicas."
          runbook_url: docs/incidents/partitions.md#partitions-are-offline
      - alert: GokafkaPartitionsUnderMinIsr
        expr: min by (job) (gokafka_cluster_partitions_under_min_isr - gokafka_cluster_partitions_without_leader) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions have fewer replicas in sync than min.insync.replicas, so records with acks=all fail. Start the brokers of their replicas."
          runbook_url: docs/incidents/partitions.md#partitions-are-under-replicated
      - alert: GokafkaReplicasMissing
        expr: max by (job) (gokafka_cluster_partitions_under_replicated) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions miss a replica. The console says why."
          runbook_url: docs/incidents/partitions.md#partitions-are-under-replicated
      - alert: GokafkaDiskLow
        expr: (gokafka_disk_free_bytes - gokafka_disk_reserve_bytes) / gokafka_disk_size_bytes < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Less than a tenth of the disk of {{ $labels.instance }} is left. Shorten retention, or add space."
          runbook_url: docs/incidents/disks.md#a-full-disk
      - alert: GokafkaDiskFull
        expr: gokafka_disk_free_bytes / gokafka_disk_reserve_bytes < 1.25
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses records, or is about to. Delete topics, or add space."
          runbook_url: docs/incidents/disks.md#a-full-disk
      - alert: GokafkaDiskStalled
        expr: max_over_time(gokafka_disk_stalled[5m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} does not answer, or did not a moment ago. Check the volume."
          runbook_url: docs/incidents/disks.md#a-stalled-disk
      - alert: GokafkaErasureOverdue
        expr: gokafka_storage_erasure_overdue_bytes > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Deleted records stay on the disk of {{ $labels.instance }} for too long. The broker's log says what to do."
          runbook_url: docs/incidents/disks.md#deleted-records-stay-on-the-disk
      - alert: GokafkaClockWrong
        expr: gokafka_clock_wrong > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The other brokers do not confirm the clock of {{ $labels.instance }}. Run 'gokafka status', and check NTP."
          runbook_url: docs/incidents/clocks.md
      - alert: GokafkaSlowSyncs
        expr: histogram_quantile(0.99, rate(gokafka_log_sync_duration_seconds_bucket[5m])) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is slow, and producers wait for it."
          runbook_url: docs/incidents/clients.md#producers-are-slow
      - alert: GokafkaLeadersKeepChanging
        expr: sum by (job) (increase(gokafka_elections_won_total[5m])) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Partitions have had elections for half an hour. Look at the network and the load of the brokers."
          runbook_url: docs/incidents/brokers.md#brokers-freeze-or-leaders-keep-changing
      - alert: GokafkaMovesStandStill
        expr: max by (job) (min_over_time(gokafka_cluster_partitions_moving[15m]) > 0 and changes(gokafka_cluster_move_copied_bytes[15m]) == 0)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Moves of partitions copy nothing. Run 'gokafka status' and 'gokafka brokers throttle'."
          runbook_url: docs/incidents/partitions.md#reassignments-stand-still
      - alert: GokafkaReplicationFactorsUneven
        expr: max by (job) (gokafka_cluster_topics_uneven) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Some partitions have fewer replicas than others of their topic. Run 'gokafka topics list', then 'gokafka topics alter NAME --replication-factor N'."
          runbook_url: docs/incidents/partitions.md#reassignments-stand-still
      - alert: GokafkaLagGrows
        expr: deriv(kafka_consumergroup_lag_sum[10m]) > 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.consumergroup }} falls behind on {{ $labels.topic }}. Start or add consumers."
          runbook_url: docs/incidents/clients.md#consumers-fall-behind
      - alert: GokafkaRecordsDeletedUnread
        expr: delta(gokafka_consumergroup_deleted_unread[15m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Records of {{ $labels.topic }} were deleted before group {{ $labels.consumergroup }} committed them. Add consumers, lengthen retention, or delete the group."
          runbook_url: docs/incidents/clients.md#consumers-fall-behind
      - alert: GokafkaQueueFallsBehind
        expr: max by (job, group, topic) (gokafka_queue_oldest_age_seconds) > 1800
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A record of {{ $labels.topic }} has waited for group {{ $labels.group }} for over half an hour. Start or add workers."
          runbook_url: docs/incidents/queues.md#alerts-of-queues
      - alert: GokafkaKeyHoldsUpQueue
        expr: max by (job, group, topic) (gokafka_queue_held_up) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "One key of {{ $labels.topic }} holds up the other keys in group {{ $labels.group }}. 'gokafka queues describe' shows the blocking job."
          runbook_url: docs/incidents/queues.md#one-key-holds-up-the-others
      - alert: GokafkaDeadLetters
        expr: delta((max by (job, group, topic) (gokafka_queue_dead_total))[15m:1m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} has given up records of {{ $labels.topic }}. Mend the cause, then run 'gokafka groups redrive'."
          runbook_url: docs/incidents/queues.md#alerts-of-queues
      - alert: GokafkaJobsLost
        # The second part fires for a queue whose first sample has lost jobs already.
        expr: >-
          delta((max by (job, group, topic) (gokafka_queue_dropped_total + gokafka_queue_expired_total))[15m:1m]) > 0
          or (max by (job, group, topic) (gokafka_queue_dropped_total + gokafka_queue_expired_total) > 0
            unless max by (job, group, topic) (last_over_time(gokafka_queue_expired_total[1h] offset 15m)))
        labels: {severity: critical}
        annotations:
          summary: "Jobs of {{ $labels.topic }} have ended without a dead letter, or were deleted before group {{ $labels.group }} finished them. Run 'gokafka queues describe'."
          runbook_url: docs/incidents/queues.md#alerts-of-queues
      - alert: GokafkaDeadLettersStuck
        expr: max by (job, group, topic) (gokafka_queue_dead_pending) > 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "Dead letters of group {{ $labels.group }} cannot be written, and the queue will stop behind them. Check the dead-letter topic."
          runbook_url: docs/incidents/queues.md#alerts-of-queues
      - alert: GokafkaSchedulesLate
        expr: max by (job, topic) (gokafka_schedules_lateness_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A scheduled record of {{ $labels.topic }} is {{ $value | humanizeDuration }} late. 'gokafka schedules list' shows how many records wait, and why."
          runbook_url: docs/incidents/queues.md#scheduled-records-are-late
      - alert: GokafkaSchedulesBlocked
        expr: max by (job, topic) (gokafka_schedules_blocked) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Scheduled records of {{ $labels.topic }} cannot be delivered. 'gokafka schedules list' shows the cause and the remedy."
          runbook_url: docs/incidents/queues.md#scheduled-records-are-late
      - alert: GokafkaPrefixNearLimit
        expr: max by (job, prefix) (gokafka_prefix_bytes / gokafka_prefix_max_bytes >= 0.9 or gokafka_prefix_partitions / gokafka_prefix_max_partitions >= 0.9)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The topics {{ $labels.prefix }} use {{ $value | humanizePercentage }} of a limit. Run 'gokafka limits list'."
          runbook_url: docs/incidents/clients.md#a-prefix-is-full
      - alert: GokafkaPrefixFull
        expr: max by (job, prefix) (max_over_time(gokafka_prefix_full[5m]) == 1)
        labels: {severity: critical}
        annotations:
          summary: "The topics {{ $labels.prefix }} refuse new records. Delete records, or raise the limit by 'gokafka limits set'."
          runbook_url: docs/incidents/clients.md#a-prefix-is-full
      - alert: GokafkaClientStateNearLimit
        expr: (min_over_time(gokafka_client_state_used_ratio[5m]) >= 0.75) * on (job, instance, state) group_left (client) gokafka_client_state_source
        labels: {severity: warning}
        annotations:
          summary: "The memory for {{ $labels.state }} on {{ $labels.instance }} is {{ $value | humanizePercentage }} full.{{ if $labels.client }} Client {{ $labels.client }} adds most.{{ end }} {{ if eq $labels.state `schedules` }}Cancel scheduled records,{{ else if eq $labels.state `partitions` }}Delete topics, add brokers,{{ else }}Let applications reuse their group ids, producers and transactional ids,{{ end }} or raise GOKAFKA_HEAP. 'gokafka status' has the steps."
          runbook_url: docs/incidents/clients.md#clients-fill-the-brokers-memory
      - alert: GokafkaMembersKeepTimingOut
        expr: sum by (job) (increase(gokafka_group_member_timeouts_total[5m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Consumers have been timing out for a quarter of an hour. The brokers' logs name their groups."
          runbook_url: docs/incidents/clients.md#consumers-fall-behind
      - alert: GokafkaCertificateExpires
        expr: (gokafka_certificate_expiry_timestamp_seconds - time()) / 86400 < 14
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires within two weeks. Run 'gokafka secure renew'."
          runbook_url: docs/incidents/connections.md#when-certificates-expire
      - alert: GokafkaCaOrClientCertificateExpires
        expr: max_over_time(gokafka_ca_or_client_certificate_expiring[10m]) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The CA of {{ $labels.instance }}, or a client's certificate, expires soon. 'gokafka status' names the certificate."
          runbook_url: docs/incidents/connections.md#when-certificates-expire
