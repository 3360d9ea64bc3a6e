# Alert rules for Prometheus. docs/operate.md describes them; "make alert-rules" tests them.
groups:
  # One rule for each health check. Recto decides what is a problem and how severe it is: the label severity comes from
  # the metric. Every node reports the whole cluster, so max gives one alert for each cluster (job).
  - name: recto-health
    interval: 5s
    rules:
      - alert: RectoNodes
        expr: max by (job, check, severity) (recto_health_problems{check="nodes"}) > 0
        for: 15s
        annotations:
          summary: A node is unreachable, not ready, or has a wrong clock or version
          description: Run recto health, or open Needs attention, for the cause and the remedy.
      - alert: RectoQuorum
        expr: max by (job, check, severity) (recto_health_problems{check="quorum"}) > 0
        for: 15s
        annotations:
          summary: The cluster has lost its quorum, or will with one more failure
          description: Run recto health, or open Needs attention, for the cause and the remedy.
      - alert: RectoCopies
        expr: max by (job, check, severity) (recto_health_problems{check="copies"}) > 0
        for: 15s
        annotations:
          summary: Files or the document log lack copies
          description: Run recto health, or open Needs attention, for the cause and the remedy.
      - alert: RectoIntegrity
        expr: max by (job, check, severity) (recto_health_problems{check="integrity"}) > 0
        for: 15s
        annotations:
          summary: Stored files are damaged, missing or at risk
          description: Run recto health, or open Needs attention, for the cause and the remedy.
      - alert: RectoDisk
        expr: max by (job, check, severity) (recto_health_problems{check="disk"}) > 0
        for: 15s
        annotations:
          summary: The disk of a node is full or nearly full
          description: Run recto health, or open Needs attention, for the cause and the remedy.
      - alert: RectoCertificate
        expr: max by (job, check, severity) (recto_health_problems{check="certificates"}) > 0
        for: 15s
        annotations:
          summary: The certificate of a node has expired or expires within 14 days
          description: Run recto health, or open Needs attention, for the cause and the remedy.
      - alert: RectoBackup
        expr: max by (job, check, severity) (recto_health_problems{check="backups"}) > 0
        for: 15s
        annotations:
          summary: A scheduled backup has failed or is older than 36 hours
          description: Run recto health, or open Needs attention, for the cause and the remedy.
      - alert: RectoConnection
        expr: max by (job, check, severity) (recto_health_problems{check="connections"}) > 0
        for: 15s
        annotations:
          summary: A connection to an external system is failing
          description: Run recto health, or open Needs attention, for the cause and the remedy.
      - alert: RectoAuditLog
        expr: max by (job, check, severity) (recto_health_problems{check="audit_log"}) > 0
        for: 15s
        annotations:
          summary: A node cannot write the audit log and refuses changes
          description: Run recto health, or open Needs attention, for the cause and the remedy.
      - alert: RectoQueue
        expr: max by (job, check, severity) (recto_health_problems{check="queue"}) > 0
        for: 15s
        annotations:
          summary: Documents are waiting too long for a worker or a language model, or need reprocessing
          description: Run recto health, or open Needs attention, for the cause and the remedy.
      - alert: RectoLanguages
        expr: max by (job, check, severity) (recto_health_problems{check="languages"}) > 0
        for: 15s
        annotations:
          summary: A node or remote worker cannot read a configured language
          description: Run recto health, or open Needs attention, for the cause and the remedy.
      - alert: RectoDown
        expr: up{job="recto"} == 0
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "Prometheus cannot scrape the Recto node {{ $labels.instance }}"}
      - alert: RectoHealthUnknown
        expr: count by (job, instance) (recto_health_status == 3)
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The health checks on {{ $labels.instance }} do not finish"}
  - name: recto
    rules:
      - alert: RectoFailing
        expr: >-
          sum by (job) (increase(recto_documents_total{outcome="failed"}[1h])) > 10
          and sum by (job) (increase(recto_documents_total{outcome="failed"}[1h])) > 0.2 * sum by (job) (increase(recto_documents_total[1h]))
        labels: {severity: warning}
        annotations: {summary: "More than one document in five cannot be read"}
      - alert: RectoRefused
        expr: sum by (job, to) (recto_refused_documents) > 0
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "Documents cannot be copied to {{ $labels.to }}"}
      - alert: RectoPostgres
        expr: recto_postgres_behind{unit="seconds"} > 900
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The copy in PostgreSQL is more than 15 minutes behind"}
