# Unit tests of alerts.yml, for "promtool test rules".
rule_files: [alerts.yml]
evaluation_interval: 5s
tests:
  # A check's alert ignores a brief problem, fires once however many nodes report a lasting one, and then resolves.
  - interval: 10s
    input_series:
      - {series: 'recto_health_problems{job="recto", instance="a", check="nodes", severity="warning"}', values: &lasting "0 1 0 0 1 1 1 1 0 0"}
      - {series: 'recto_health_problems{job="recto", instance="b", check="nodes", severity="warning"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="a", check="nodes", severity="critical"}', values: 0x9}
      - {series: 'recto_health_problems{job="recto", instance="a", check="quorum", severity="critical"}', values: 1x9}
    alert_rule_test:
      - {eval_time: 15s, alertname: RectoNodes}
      - {eval_time: 90s, alertname: RectoNodes}
      - eval_time: 60s
        alertname: RectoNodes
        exp_alerts:
          - exp_labels: {job: recto, check: nodes, severity: warning}
            exp_annotations:
              summary: A node is unreachable, not ready, or has a wrong clock or version
              description: &description Run recto health, or open Needs attention, for the cause and the remedy.
  - interval: 10s
    input_series:
      - {series: 'recto_health_problems{job="recto", instance="a", check="quorum", severity="critical"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="b", check="quorum", severity="critical"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="a", check="quorum", severity="warning"}', values: 0x9}
      - {series: 'recto_health_problems{job="recto", instance="a", check="copies", severity="critical"}', values: 1x9}
    alert_rule_test:
      - {eval_time: 15s, alertname: RectoQuorum}
      - {eval_time: 90s, alertname: RectoQuorum}
      - eval_time: 60s
        alertname: RectoQuorum
        exp_alerts:
          - exp_labels: {job: recto, check: quorum, severity: critical}
            exp_annotations:
              summary: The cluster has lost its quorum, or will with one more failure
              description: *description
  - interval: 10s
    input_series:
      - {series: 'recto_health_problems{job="recto", instance="a", check="copies", severity="warning"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="b", check="copies", severity="warning"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="a", check="copies", severity="critical"}', values: 0x9}
      - {series: 'recto_health_problems{job="recto", instance="a", check="integrity", severity="critical"}', values: 1x9}
    alert_rule_test:
      - {eval_time: 15s, alertname: RectoCopies}
      - {eval_time: 90s, alertname: RectoCopies}
      - eval_time: 60s
        alertname: RectoCopies
        exp_alerts:
          - exp_labels: {job: recto, check: copies, severity: warning}
            exp_annotations:
              summary: Files or the document log lack copies
              description: *description
  - interval: 10s
    input_series:
      - {series: 'recto_health_problems{job="recto", instance="a", check="integrity", severity="critical"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="b", check="integrity", severity="critical"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="a", check="integrity", severity="warning"}', values: 0x9}
      - {series: 'recto_health_problems{job="recto", instance="a", check="disk", severity="critical"}', values: 1x9}
    alert_rule_test:
      - {eval_time: 15s, alertname: RectoIntegrity}
      - {eval_time: 90s, alertname: RectoIntegrity}
      - eval_time: 60s
        alertname: RectoIntegrity
        exp_alerts:
          - exp_labels: {job: recto, check: integrity, severity: critical}
            exp_annotations:
              summary: Stored files are damaged, missing or at risk
              description: *description
  - interval: 10s
    input_series:
      - {series: 'recto_health_problems{job="recto", instance="a", check="disk", severity="critical"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="b", check="disk", severity="critical"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="a", check="disk", severity="warning"}', values: 0x9}
      - {series: 'recto_health_problems{job="recto", instance="a", check="certificates", severity="critical"}', values: 1x9}
    alert_rule_test:
      - {eval_time: 15s, alertname: RectoDisk}
      - {eval_time: 90s, alertname: RectoDisk}
      - eval_time: 60s
        alertname: RectoDisk
        exp_alerts:
          - exp_labels: {job: recto, check: disk, severity: critical}
            exp_annotations:
              summary: The disk of a node is full or nearly full
              description: *description
  - interval: 10s
    input_series:
      - {series: 'recto_health_problems{job="recto", instance="a", check="certificates", severity="warning"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="b", check="certificates", severity="warning"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="a", check="certificates", severity="critical"}', values: 0x9}
      - {series: 'recto_health_problems{job="recto", instance="a", check="backups", severity="critical"}', values: 1x9}
    alert_rule_test:
      - {eval_time: 15s, alertname: RectoCertificate}
      - {eval_time: 90s, alertname: RectoCertificate}
      - eval_time: 60s
        alertname: RectoCertificate
        exp_alerts:
          - exp_labels: {job: recto, check: certificates, severity: warning}
            exp_annotations:
              summary: The certificate of a node has expired or expires within 14 days
              description: *description
  - interval: 10s
    input_series:
      - {series: 'recto_health_problems{job="recto", instance="a", check="backups", severity="critical"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="b", check="backups", severity="critical"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="a", check="backups", severity="warning"}', values: 0x9}
      - {series: 'recto_health_problems{job="recto", instance="a", check="connections", severity="critical"}', values: 1x9}
    alert_rule_test:
      - {eval_time: 15s, alertname: RectoBackup}
      - {eval_time: 90s, alertname: RectoBackup}
      - eval_time: 60s
        alertname: RectoBackup
        exp_alerts:
          - exp_labels: {job: recto, check: backups, severity: critical}
            exp_annotations:
              summary: A scheduled backup has failed or is older than 36 hours
              description: *description
  - interval: 10s
    input_series:
      - {series: 'recto_health_problems{job="recto", instance="a", check="connections", severity="warning"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="b", check="connections", severity="warning"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="a", check="connections", severity="critical"}', values: 0x9}
      - {series: 'recto_health_problems{job="recto", instance="a", check="audit_log", severity="critical"}', values: 1x9}
    alert_rule_test:
      - {eval_time: 15s, alertname: RectoConnection}
      - {eval_time: 90s, alertname: RectoConnection}
      - eval_time: 60s
        alertname: RectoConnection
        exp_alerts:
          - exp_labels: {job: recto, check: connections, severity: warning}
            exp_annotations:
              summary: A connection to an external system is failing
              description: *description
  - interval: 10s
    input_series:
      - {series: 'recto_health_problems{job="recto", instance="a", check="languages", severity="warning"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="a", check="languages", severity="critical"}', values: 0x9}
    alert_rule_test:
      - {eval_time: 15s, alertname: RectoLanguages}
      - {eval_time: 90s, alertname: RectoLanguages}
      - eval_time: 60s
        alertname: RectoLanguages
        exp_alerts:
          - exp_labels: {job: recto, check: languages, severity: warning}
            exp_annotations:
              summary: A node or remote worker cannot read a configured language
              description: *description
  - interval: 10s
    input_series:
      - {series: 'recto_health_problems{job="recto", instance="a", check="audit_log", severity="critical"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="b", check="audit_log", severity="critical"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="a", check="audit_log", severity="warning"}', values: 0x9}
      - {series: 'recto_health_problems{job="recto", instance="a", check="queue", severity="critical"}', values: 1x9}
    alert_rule_test:
      - {eval_time: 15s, alertname: RectoAuditLog}
      - {eval_time: 90s, alertname: RectoAuditLog}
      - eval_time: 60s
        alertname: RectoAuditLog
        exp_alerts:
          - exp_labels: {job: recto, check: audit_log, severity: critical}
            exp_annotations:
              summary: A node cannot write the audit log and refuses changes
              description: *description
  - interval: 10s
    input_series:
      - {series: 'recto_health_problems{job="recto", instance="a", check="queue", severity="critical"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="b", check="queue", severity="critical"}', values: *lasting}
      - {series: 'recto_health_problems{job="recto", instance="a", check="queue", severity="warning"}', values: 0x9}
      - {series: 'recto_health_problems{job="recto", instance="a", check="nodes", severity="critical"}', values: 1x9}
    alert_rule_test:
      - {eval_time: 15s, alertname: RectoQueue}
      - {eval_time: 90s, alertname: RectoQueue}
      - eval_time: 60s
        alertname: RectoQueue
        exp_alerts:
          - exp_labels: {job: recto, check: queue, severity: critical}
            exp_annotations:
              summary: Documents are waiting too long for a worker or a language model, or need reprocessing
              description: *description
  # The rules that are not health checks.
  - interval: 1m
    input_series:
      - {series: 'up{job="recto", instance="a"}', values: 1 0x70}
      - {series: 'up{job="other", instance="x"}', values: 0x70}
      - {series: 'recto_health_status{job="recto", instance="b", check="disk"}', values: 3x70}
      - {series: 'recto_documents_total{job="recto", outcome="failed"}', values: 0+1x70}
      - {series: 'recto_documents_total{job="recto", outcome="done"}', values: 0+2x70}
      - {series: 'recto_documents_total{job="busy", outcome="failed"}', values: 0+1x70}
      - {series: 'recto_documents_total{job="busy", outcome="done"}', values: 0+9x70}
      - {series: 'recto_refused_documents{job="recto", to="postgres"}', values: 2x70}
      - {series: 'recto_postgres_behind{job="recto", unit="seconds"}', values: 0+60x70}
    alert_rule_test:
      - {eval_time: 1m, alertname: RectoDown}
      - eval_time: 2m
        alertname: RectoDown
        exp_alerts:
          - exp_labels: {job: recto, instance: a, severity: critical}
            exp_annotations: {summary: Prometheus cannot scrape the Recto node a}
      - {eval_time: 1m, alertname: RectoHealthUnknown}
      - eval_time: 6m
        alertname: RectoHealthUnknown
        exp_alerts:
          - exp_labels: {job: recto, instance: b, severity: warning}
            exp_annotations: {summary: The health checks on b do not finish}
      - {eval_time: 1m, alertname: RectoFailing}
      - eval_time: 30m
        alertname: RectoFailing
        exp_alerts:
          - exp_labels: {job: recto, severity: warning}
            exp_annotations: {summary: More than one document in five cannot be read}
      - {eval_time: 1m, alertname: RectoRefused}
      - eval_time: 61m
        alertname: RectoRefused
        exp_alerts:
          - exp_labels: {job: recto, to: postgres, severity: warning}
            exp_annotations: {summary: Documents cannot be copied to postgres}
      - {eval_time: 1m, alertname: RectoPostgres}
      - eval_time: 30m
        alertname: RectoPostgres
        exp_alerts:
          - exp_labels: {job: recto, unit: seconds, severity: warning}
            exp_annotations: {summary: The copy in PostgreSQL is more than 15 minutes behind}
