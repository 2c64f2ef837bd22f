# Unit tests of the alert rules: promtool test rules rules-test.yml
rule_files: [rules.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'asyndgan_generator_step', values: '0x60'}
      - {series: 'asyndgan_generator_site_training{site="mercy"}', values: '1x30 0x30'}
    alert_rule_test:
      - eval_time: 30m
        alertname: RunNotBegun
        exp_alerts: []
      - eval_time: 50m
        alertname: RunNotBegun
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations: {summary: "The run has not taken its first step; a site awaits approval or is silent.", action: "docs/deploy.md, No step is taken"}
  - interval: 1m
    input_series:
      - {series: 'asyndgan_generator_drops_total{site="slow",reason="stale",instance="g"}', values: '0+10x40'}
      - {series: 'asyndgan_generator_drops_total{site="some",reason="stale",instance="g"}', values: '0+1x40'}
      - {series: 'asyndgan_generator_folds_total{site="some",instance="g"}', values: '0+10x40'}
      - {series: 'asyndgan_generator_drops_total{site="half",reason="norm",instance="g"}', values: '0+10x40'}
      - {series: 'asyndgan_generator_folds_total{site="half",instance="g"}', values: '0+10x40'}
    alert_rule_test:
      - eval_time: 30m
        alertname: GradientsDropped
        exp_alerts:
          - exp_labels: {severity: ticket, site: slow, reason: stale}
            exp_annotations: {summary: "More than 20% of the gradients of site slow are dropped; reason: stale.", action: "docs/deploy.md, Gradients are dropped"}
          - exp_labels: {severity: ticket, site: half, reason: norm}
            exp_annotations: {summary: "More than 20% of the gradients of site half are dropped; reason: norm.", action: "docs/deploy.md, Gradients are dropped"}
  - interval: 1m
    input_series:
      - {series: 'asyndgan_generator_gradient_norm_sum{site="mercy"}', values: '0+10x40'}
      - {series: 'asyndgan_generator_gradient_norm_count{site="mercy"}', values: '0+10x40'}
      - {series: 'asyndgan_generator_gradient_norm_sum{site="st-mary"}', values: '0+30x40'}
      - {series: 'asyndgan_generator_gradient_norm_count{site="st-mary"}', values: '0+10x40'}
      - {series: 'asyndgan_generator_gradient_norm_sum{site="large"}', values: '0+200x40'}
      - {series: 'asyndgan_generator_gradient_norm_count{site="large"}', values: '0+10x40'}
    alert_rule_test:
      - eval_time: 30m
        alertname: SiteGradientsLarge
        exp_alerts:
          - exp_labels: {severity: ticket, site: large}
            exp_annotations: {summary: "Gradients of site large have much larger norms than those of the other sites.", action: "docs/deploy.md, A site's gradients are clipped"}
