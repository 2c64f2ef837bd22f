# Scrapes the stack in docker-compose.yml. Prometheus only displays alerts; to deliver them, add an Alertmanager.
global:
  scrape_interval: 5s
  evaluation_interval: 15s
rule_files: [rules.yml]
scrape_configs:
  - job_name: asyndgan
    metrics_path: /prometheus
    static_configs:
      - targets: ["generator:8080"]
        labels: {worker: generator}
      - targets: ["site-cytology:8080"]
        labels: {worker: site-cytology}
      - targets: ["site-fluorescence-a:8080"]
        labels: {worker: site-fluorescence-a}
      - targets: ["site-fluorescence-b:8080"]
        labels: {worker: site-fluorescence-b}
      - targets: ["site-tissue:8080"]
        labels: {worker: site-tissue}
      - targets: ["segmenter:8080"]
        labels: {worker: segmenter}
