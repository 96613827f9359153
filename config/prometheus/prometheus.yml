# Finds every node through one of them. The rules and dashboards expect the job name "gossamer".
global:
  scrape_interval: 15s

rule_files:
  - rules.yml

scrape_configs:
  - job_name: gossamer
    http_sd_configs:
      - url: http://127.0.0.1:7405/api/v1/prometheus-targets
