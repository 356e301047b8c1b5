# Alerts for backups: `rule_files: [etcdbrctl.rules.yaml]`, with one cluster's `etcdbrctl server` or
# `etcdbrctl snapshot --metrics-address` scraped as job "etcdbrctl". The thresholds suit the default periods.
groups:
  - name: etcdbrctl
    rules:
      - alert: EtcdBackupNoWriter
        expr: absent(etcdbr_backup_writer{job="etcdbrctl"} == 1)
        for: 5m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#backups
          summary: "no process is taking backups"
      - alert: EtcdBackupUnhealthy
        expr: etcdbr_backup_healthy{job="etcdbrctl"} == 0 and etcdbr_backup_writer{job="etcdbrctl"} == 1
        for: 10m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#backups
          summary: "the cluster's newest state cannot be restored; the writer's log names the remedy"
      - alert: EtcdBackupTwoClusters
        expr: etcdbr_backup_refused_clusters{job="etcdbrctl"} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#backups
          summary: "two clusters back up to one store, and one is refused or in doubt; run etcdbrctl status"
      - alert: EtcdBackupStale
        # An idle cluster's backup does not age, because idle periods are recorded too.
        expr: etcdbr_backup_age_seconds{job="etcdbrctl"} > 600
        for: 5m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#backups
          summary: "a restore would lose the last {{ $value | humanizeDuration }}"
      - alert: EtcdBackupFullSnapshotOld
        expr: time() - max by (job) (etcdbr_snapshot_latest_timestamp{job="etcdbrctl", kind="Full"}) > 26 * 3600
        for: 30m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#backups
          summary: "no full snapshot for more than a day, so a restore takes longer"
      - alert: EtcdBackupVerificationFailed
        expr: etcdbr_verification_failed{job="etcdbrctl"} == 1 and etcdbr_backup_writer{job="etcdbrctl"} == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          runbook_url: docs/operations/alerts.md#backups
          summary: "the last trial restore failed; run etcdbrctl verify"
      - alert: EtcdBackupUnverified
        expr: time() - max by (job) (etcdbr_verification_latest_timestamp{job="etcdbrctl"}) > 50 * 3600
        for: 1h
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#backups
          summary: "no trial restore has passed for two days, so old backups are piling up"
      - alert: EtcdBackupGap
        expr: increase(etcdbr_errors_total{job="etcdbrctl", class="gap"}[1h]) > 0
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#backups
          summary: "the backed-up history broke off; see etcdbrctl list for what can be restored"
      - alert: EtcdBackupErrors
        expr: increase(etcdbr_errors_total{job="etcdbrctl"}[15m]) > 3
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: docs/operations/alerts.md#backups
          summary: "{{ $labels.instance }} keeps failing: {{ $labels.class }}"
