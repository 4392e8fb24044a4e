# Alerting rules for Prometheus; see docs/guide/monitor.md#alerts.
# ConfabMissesAVoter assumes at least three voters.
groups:
  - name: confab
    rules:
      # Says which cluster a target belongs to.
      - record: instance:confab_info:max
        expr: max by (job, instance, cluster, confab_cluster) (confab_info)
      - alert: ConfabHasNoLeader
        expr: max by (cluster, confab_cluster) (confab_leader_known * on (job, instance) group_left (cluster, confab_cluster) instance:confab_info:max) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Cluster {{ $labels.confab_cluster }} has no leader"
          description: "Writes fail, and reads go on. Run confab status; it names the cause."
      - alert: ConfabMissesAVoter
        expr: |
          max by (cluster, confab_cluster) (confab_voters * on (job, instance) group_left (cluster, confab_cluster) instance:confab_info:max) < 3
            or max by (cluster, confab_cluster) (confab_voters * on (job, instance) group_left (cluster, confab_cluster) instance:confab_info:max)
              < max by (cluster, confab_cluster) (confab_voters_wanted * on (job, instance) group_left (cluster, confab_cluster) instance:confab_info:max)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Cluster {{ $labels.confab_cluster }} has only {{ $value }} living voters"
          description: "It survives fewer failures. Start a node with a data directory; confab status names who is missing."
      - alert: ConfabViewIsOld
        expr: confab_view_age_seconds > 30
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} may have old values"
          description: "If this fires for all nodes, no leader has a majority. If it fires for one, check its network and disk."
      - alert: ConfabIsImpaired
        expr: confab_impaired == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} lacks a resource, or has a stalled or failed thread"
          description: "Run confab status; it names the cause."
      - alert: ConfabDiskFails
        expr: confab_disk_failing == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write to its data directory"
          description: "Run confab status; it names the cause."
      - alert: ConfabBackupsFail
        expr: confab_backup_failing == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Automatic backups fail on {{ $labels.instance }}"
          description: "Run confab status; it names the cause."
      - alert: ConfabValueIsRejected
        expr: confab_rejected_values > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejects a value"
          description: "It keeps the last good one, but may not start again. confab status names the key."
      - alert: ConfabValueCannotBeDecrypted
        expr: confab_undecryptable_values > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot decrypt a sealed value"
          description: "It may not start again. Give it the private key that its log names."
      - alert: ConfabNeedsARestart
        expr: confab_pending_restart_keys > 0
        for: 1h
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.instance }} takes a change only at its next start"
          description: "confab status names the keys."
      - alert: ConfabClientsAreRefused
        expr: sum by (cluster, confab_cluster, reason) (increase(confab_client_refusals_total[2m]) * on (job, instance) group_left (cluster, confab_cluster) instance:confab_info:max) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Cluster {{ $labels.confab_cluster }} refuses clients ({{ $labels.reason }})"
          description: "They get no changes, and cannot start. confab status names their namespaces; check their tokens and grants."
      - alert: ConfabRolloutWasAborted
        expr: max by (cluster, confab_cluster) (increase(confab_rollout_aborts_total[10m]) * on (job, instance) group_left (cluster, confab_cluster) instance:confab_info:max) > 0
        labels: {severity: warning}
        annotations:
          summary: "A rollout in cluster {{ $labels.confab_cluster }} was aborted"
          description: "confab rollout says why."
      - alert: ConfabRolloutIsPaused
        expr: max by (cluster, confab_cluster) (confab_rollouts{phase="paused"} * on (job, instance) group_left (cluster, confab_cluster) instance:confab_info:max) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A rollout in cluster {{ $labels.confab_cluster }} is paused"
          description: "Its holders keep the candidates. confab rollout says why; resume or abort it."
      - alert: ConfabScheduleWasDropped
        expr: max by (cluster, confab_cluster) (increase(confab_dropped_schedules_total[10m]) * on (job, instance) group_left (cluster, confab_cluster) instance:confab_info:max) > 0
        labels: {severity: warning}
        annotations:
          summary: "A scheduled change in cluster {{ $labels.confab_cluster }} was dropped"
          description: "confab history shows it, and with its namespace also the broken rule."
      - alert: ConfabQuotaIsNearlyUsed
        expr: max by (cluster, confab_cluster) (confab_quotas_nearly_used * on (job, instance) group_left (cluster, confab_cluster) instance:confab_info:max) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A quota in cluster {{ $labels.confab_cluster }} is nearly used"
          description: "Beyond it, writes are refused. confab quota names it."
      - alert: ConfabCertificateExpires
        expr: confab_certificate_expiring == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A certificate of {{ $labels.instance }} expires soon"
          description: "Renew it: an expired one allows no new connections."
      - alert: ConfabClientTokenExpires
        expr: confab_client_token_expiry_seconds < 7 * 86400
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A client token in use at {{ $labels.instance }} expires soon"
          description: "Its clients then get no more changes. confab status names it."
      - alert: ConfabCertificateRenewalFails
        expr: confab_certificate_renewal_failing == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use its renewed TLS files"
          description: "A restart would use the bad files. Run confab status; it names the cause."
