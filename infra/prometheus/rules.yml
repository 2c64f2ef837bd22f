# Alerts on user-visible symptoms, each with a link to its runbook. docs/monitoring.md describes the metrics.
groups:
  - name: asyndgan
    rules:
      - alert: NoStepForTwoMinutes
        expr: changes(asyndgan_generator_step[2m]) == 0 and on() asyndgan_generator_step > 0
        labels: {severity: page}
        annotations:
          summary: "The generator has taken no step for two minutes."
          action: "docs/deploy.md, No step is taken"
      - alert: TooFewSites
        expr: asyndgan_generator_stalled == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "No step can be taken: too many sites have declined, paused, left or failed."
          action: "docs/troubleshooting.md, ADG-438"
      - alert: RunNotBegun
        expr: asyndgan_generator_step == 0 unless on() asyndgan_generator_site_training == 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "The run has not taken its first step; a site awaits approval or is silent."
          action: "docs/deploy.md, No step is taken"
      - alert: SiteSilent
        expr: asyndgan_generator_site_silence_seconds > 120
        labels: {severity: page}
        annotations:
          summary: "No gradient from site {{ $labels.site }} has been folded for {{ $value | humanizeDuration }}."
          action: "docs/deploy.md, A site is silent"
      - alert: SiteNotActive
        expr: asyndgan_generator_site_active == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "Site {{ $labels.site }} is not participating: it is suspended or revoked, or has paused, left or failed; the generator's /health says which."
          action: "docs/deploy.md, A site is suspended"
      - alert: LossNotFinite
        expr: >
          (asyndgan_generator_adversarial_loss != asyndgan_generator_adversarial_loss)
          or (asyndgan_generator_draft_loss != asyndgan_generator_draft_loss)
          or (asyndgan_site_discriminator_loss != asyndgan_site_discriminator_loss)
          or (asyndgan_segmenter_loss != asyndgan_segmenter_loss)
        labels: {severity: page}
        annotations:
          summary: "A loss of {{ $labels.worker }} is NaN."
          action: "docs/troubleshooting.md, ADG-303"
      - alert: WorkerGone
        expr: up{job="asyndgan"} == 0 and on(instance) max_over_time(up{job="asyndgan"}[10m]) == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.worker }} is not responding; ignore this if the worker has finished."
          action: "docs/deploy.md, A worker is down"
      - alert: GradientsDropped
        expr: >
          sum by (site, reason) (rate(asyndgan_generator_drops_total[10m]))
          / ignoring(reason) group_left sum by (site) (
            rate(asyndgan_generator_drops_total[10m]) or rate(asyndgan_generator_folds_total[10m])
          ) > 0.2
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "More than 20% of the gradients of site {{ $labels.site }} are dropped; reason: {{ $labels.reason }}."
          action: "docs/deploy.md, Gradients are dropped"
      - alert: SiteGradientsLarge
        expr: >
          sum by (site) (rate(asyndgan_generator_gradient_norm_sum[10m])) / sum by (site) (rate(asyndgan_generator_gradient_norm_count[10m]))
          > 5 * scalar(quantile(0.5,
            sum by (site) (rate(asyndgan_generator_gradient_norm_sum[10m])) / sum by (site) (rate(asyndgan_generator_gradient_norm_count[10m]))
          ))
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Gradients of site {{ $labels.site }} have much larger norms than those of the other sites."
          action: "docs/deploy.md, A site's gradients are clipped"
      - alert: DeadLetters
        expr: increase(asyndgan_generator_refused_total[10m]) > 0 or increase(asyndgan_site_refused_total[10m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "Unreadable or rejected records are being sent to the dead-letter topic."
          action: "docs/deploy.md, Dead letters"
      - alert: SnapshotOld
        expr: asyndgan_generator_snapshot_age_seconds > 1800
        labels: {severity: ticket}
        annotations:
          summary: "The latest snapshot is {{ $value | humanizeDuration }} old; that much training would be replayed after a crash."
          action: "docs/deploy.md, No step is taken"
      - alert: SnapshotsFail
        expr: increase(asyndgan_generator_snapshot_failures_total[10m]) > 0 or increase(asyndgan_site_snapshot_failures_total[10m]) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.worker }} cannot write its snapshots; recovery from a crash will take increasingly long."
          action: "docs/deploy.md, The disk is full"
      - alert: ReadingFallsBehind
        expr: asyndgan_kafka_consumer_lag_records > 1000
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.worker }} has a consumer lag of {{ $value }} records."
          action: "docs/deploy.md, A site is silent"
      - alert: DiskAlmostFull
        expr: asyndgan_state_free_bytes < 2e9
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.worker }} has {{ $value | humanize1024 }}B of disk space left for its state."
          action: "docs/deploy.md, The disk is full"
      - alert: MemoryHigh
        expr: asyndgan_process_memory_bytes > 8e9
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.worker }} uses {{ $value | humanize1024 }}B of memory."
          action: "docs/deploy.md, Sizing"
      - alert: CertificateExpires
        expr: asyndgan_certificate_left_days <= 30
        labels: {severity: ticket}
        annotations:
          summary: "The certificate of {{ $labels.worker }} expires in {{ $value | humanize }} days."
          action: "docs/deploy.md, A certificate expires"
