# Alerts for members of Binnacle or etcd: `rule_files: [etcd.rules.yaml]`, with the members scraped as job "etcd".
groups:
  - name: etcd
    rules:
      - alert: EtcdMemberDown
        expr: up{job="etcd"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#members
          summary: "{{ $labels.instance }} cannot be scraped"
      - alert: EtcdQuorumAtRisk
        # Quorum is floor(N / 2) + 1. With this many members down, there are none to spare.
        expr: count by (job) (up{job="etcd"} == 0) >= floor((count by (job) (up{job="etcd"}) - 1) / 2)
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#members
          summary: "members down: {{ $value }}; quorum is lost, or will be with one more failure"
      - alert: EtcdNoLeader
        expr: etcd_server_has_leader{job="etcd"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#members
          summary: "{{ $labels.instance }} has no leader"
      - alert: EtcdLeaderChanges
        expr: increase(etcd_server_leader_changes_seen_total{job="etcd"}[15m]) >= 4
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#load-and-network
          summary: "{{ $value }} leader changes in 15 minutes"
      - alert: EtcdProposalsFail
        expr: rate(etcd_server_proposals_failed_total{job="etcd"}[15m]) > 0.1
        for: 15m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#load-and-network
          summary: "{{ $labels.instance }} has failing proposals"
      - alert: EtcdApplyLags
        expr: etcd_server_proposals_committed_total{job="etcd"} - etcd_server_proposals_applied_total{job="etcd"} > 1000
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#load-and-network
          summary: "{{ $labels.instance }} has {{ $value }} entries committed and not applied"
      - alert: EtcdHeartbeatsLate
        expr: rate(etcd_server_heartbeat_send_failures_total{job="etcd"}[10m]) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#load-and-network
          summary: "{{ $labels.instance }} is sending heartbeats late; check its disk and CPU"
      - alert: EtcdLogSyncsSlow
        expr: histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd"}[5m])) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#disks
          summary: "99% of WAL syncs on {{ $labels.instance }} take up to {{ $value }} s; every write waits for one"
      - alert: EtcdDatabaseCommitsSlow
        expr: histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket{job="etcd"}[5m])) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#disks
          summary: "database commits on {{ $labels.instance }} take up to {{ $value }} s"
      - alert: EtcdDiskDoesNotKeepUp
        expr: binnacle_backend_uncommitted_bytes{job="etcd"} > 48e6
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#disks
          summary: "{{ $labels.instance }} has a backlog of database writes; writes pause at 64 MiB"
      - alert: EtcdPeersSlow
        expr: >-
          histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket{job="etcd"}[5m])) > 0.15
          unless on (To) standby:peer
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#load-and-network
          summary: "{{ $labels.instance }} reaches {{ $labels.To }} in {{ $value }} s"
      - alert: EtcdMessagesDropped
        expr: >-
          rate(etcd_network_peer_sent_failures_total{job="etcd"}[5m]) > 1
          unless on (To) standby:peer
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#load-and-network
          summary: "{{ $labels.instance }} cannot send to {{ $labels.To }}"
      - alert: EtcdQuotaLow
        # Binnacle's quota counts pages in use; etcd's counts all pages (etcd_mvcc_db_total_size_in_bytes).
        expr: etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd"} / (etcd_server_quota_backend_bytes{job="etcd"} > 0) > 0.9
        for: 10m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#space-and-memory
          summary: "the database of {{ $labels.instance }} is near its quota; run binnacle doctor to see what fills it"
      - alert: EtcdDamagedPage
        expr: binnacle_damaged_page{job="etcd"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#wrong-data
          summary: "{{ $labels.instance }} has a damaged page and will not start again; read its log before you restart it"
      - alert: EtcdMemoryLow
        expr: binnacle_memory_used_ratio{job="etcd"} >= 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#space-and-memory
          summary: "{{ $labels.instance }} has used {{ $value | humanizePercentage }} of its memory for keys and leases; puts stop at 88%"
      - alert: EtcdMemoryFull
        # Each expiry makes room for a moment, which must not restart the wait.
        expr: avg_over_time(binnacle_memory_full{job="etcd"}[1m]) > 0.5
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#space-and-memory
          summary: "{{ $labels.instance }} refuses puts and leases; compact, delete keys, revoke leases or raise the memory limit"
      - alert: EtcdPrefixRefused
        expr: binnacle_prefix_refused{job="etcd"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#space-and-memory
          summary: "{{ $labels.instance }} refuses new keys under '{{ $labels.prefix }}'; stop their writer, delete them and compact"
      - alert: EtcdMemberWaiting
        expr: binnacle_waiting{job="etcd"} == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#members
          summary: "{{ $labels.instance }} serves no client: {{ $labels.reason }}"
      - alert: EtcdMemberNotServing
        expr: binnacle_serving{job="etcd"} == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#members
          summary: "{{ $labels.instance }} runs, but takes no clients"
      - alert: EtcdMemberOutvoted
        expr: binnacle_hash_outvoted{job="etcd"} == 1 unless binnacle_damaged == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#wrong-data
          summary: "{{ $labels.instance }} has other data than the majority, and serves it"
      - alert: EtcdHashesDiffer
        # After a repair, the other members learn only in their next comparison that the difference is gone.
        expr: binnacle_hash_mismatch{job="etcd"} == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#wrong-data
          summary: "{{ $labels.instance }} has found that the members' data differ; run binnacle doctor"
      - alert: EtcdDatabaseDamaged
        expr: binnacle_damaged{job=~"etcd(-standby)?"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#wrong-data
          summary: "{{ $labels.instance }} refuses clients until its database is repaired"
      - alert: EtcdDiskStalled
        expr: binnacle_disk_stalled{job="etcd"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#disks
          summary: "a write or sync on {{ $labels.instance }} does not end"
      - alert: EtcdVolumeLow
        expr: binnacle_disk_free_bytes{job=~"etcd(-standby)?"} < 2 * 1024 ^ 3 < binnacle_disk_size_bytes / 10
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#disks
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B left on its volume, and exits when that is full"
      - alert: EtcdUnexpectedErrors
        expr: binnacle_unexpected_errors_recent{job=~"etcd(-standby)?"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#members
          summary: "{{ $labels.instance }} has met an unexpected error in the last hour; read its log"
      - alert: EtcdJoinsNeedRoot
        expr: binnacle_joins_need_root{job="etcd"} == 1 and on (job) count by (job) (up{job="etcd"}) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#members
          summary: "{{ $labels.instance }} would not admit a pod that has lost its volume"
      - alert: EtcdWorthDefragmenting
        # The autopilot does this after its patience, so it fires for etcd members and with the autopilot off.
        expr: >-
          etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd"} / etcd_mvcc_db_total_size_in_bytes{job="etcd"} < 0.5
          and etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd"} > 104857600
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#space-and-memory
          summary: "less than half of the database of {{ $labels.instance }} is in use"
      - alert: EtcdAlarmRaised
        # The first series stays above 0 if an alarm was raised twice before it was cleared.
        expr: etcd_debugging_server_alarms{job="etcd"} > 0 unless on (instance) binnacle_alarms{job="etcd"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#wrong-data
          summary: "alarm {{ $labels.alarm_type }} of member {{ $labels.server_id }}"
      - alert: EtcdCallsFail
        expr: >-
          sum by (instance, grpc_method) (rate(grpc_server_handled_total{job="etcd",
          grpc_code=~"Unknown|ResourceExhausted|Internal|Unavailable|DataLoss|DeadlineExceeded"}[5m]))
          / sum by (instance, grpc_method) (rate(grpc_server_handled_total{job="etcd"}[5m])) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#load-and-network
          summary: "{{ $value | humanizePercentage }} of {{ $labels.grpc_method }} fail on {{ $labels.instance }}"
      - alert: EtcdDescriptorsLow
        expr: process_open_fds{job="etcd"} / process_max_fds{job="etcd"} > 0.9
        for: 10m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#load-and-network
          summary: "{{ $labels.instance }} has few file descriptors left"
      - alert: EtcdClientLimitReached
        # Leaked connections stop at their share of the descriptors, below the threshold of the alert above.
        expr: increase(binnacle_limit_reached_total{job="etcd"}[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#load-and-network
          summary: "Clients of {{ $labels.instance }} keep reaching the limit of {{ $labels.limit }}"
      - alert: EtcdCertificateExpiresSoon
        # Less than 30 days and less than a fifth of its lifetime are left, so automatic renewal has had its turn.
        expr: >-
          binnacle_certificate_not_after_seconds{job="etcd"} - time() > 0 < 30 * 86400
          < (binnacle_certificate_not_after_seconds - binnacle_certificate_not_before_seconds) / 5
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#certificates
          summary: "{{ $labels.subject }} in {{ $labels.file }} on {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
      - alert: EtcdCertificateExpired
        expr: binnacle_certificate_not_after_seconds{job="etcd"} <= time()
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#certificates
          summary: "{{ $labels.subject }} in {{ $labels.file }} on {{ $labels.instance }} has expired; renew or remove it"
      - alert: EtcdCaFileUnusable
        expr: binnacle_ca_file_stale{job=~"etcd(-standby)?"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#certificates
          summary: "{{ $labels.instance }} cannot reload {{ $labels.file }}; mend it before the next restart"
      - alert: EtcdAuditRecordsDropped
        expr: increase(binnacle_audit_dropped_total{job=~"etcd(-standby)?"}[10m]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#load-and-network
          summary: "{{ $labels.instance }} drops audit records; check the disk or the reader of its audit log"
  # Scrape standbys as job "etcd-standby", so that the alerts above do not count them as voters.
  - name: etcd-standby
    rules:
      - record: standby:peer
        expr: label_replace(last_over_time(etcd_server_id{job="etcd-standby"}[7d]), "To", "$1", "server_id", "(.*)")
      - alert: EtcdStandbyDown
        expr: up{job="etcd-standby"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#a-standby
          summary: "the standby {{ $labels.instance }} cannot be scraped"
      - alert: EtcdStandbyHoldsVoter
        # etcd keeps a read open while it sends. Binnacle, which has a disk metric, gives up a transfer that harms it.
        expr: >-
          etcd_network_snapshot_send_inflights_total{job="etcd"} > 0
          and on (To) standby:peer
          unless on (instance) binnacle_disk_stalled
        for: 15s
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#a-standby
          summary: >-
            {{ $labels.instance }} is sending its database to a standby; do not defragment it, and if this lasts, run
            binnacle member remove-standby {{ $labels.To }}
      - alert: EtcdStandbyQuotaLow
        expr: >-
          etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd-standby"}
          / (etcd_server_quota_backend_bytes{job="etcd-standby"} > 0) > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#a-standby
          summary: "the standby {{ $labels.instance }} is near its quota, and would refuse writes after a take-over"
      - alert: EtcdStandbyLags
        expr: binnacle_standby_lag_seconds{job="etcd-standby"} > 60
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#a-standby
          summary: "the standby {{ $labels.instance }} was last current {{ $value | humanizeDuration }} ago"
      - alert: EtcdStandbyDiffers
        expr: >-
          binnacle_standby_differing_revision{job="etcd-standby"} > 0
          or binnacle_hash_mismatch{job="etcd-standby"} == 1 or binnacle_hash_outvoted{job="etcd-standby"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#a-standby
          summary: "the standby {{ $labels.instance }} has other keys than a voter; do not rely on it"
