# Example Prometheus configuration. Fill in your nodes and your Alertmanager.
rule_files:
  - rules.yml

scrape_configs:
  # NodeGone depends on this job name; to change it, use `bcai-gov monitor rules --job`.
  - job_name: bcai-gov
    scrape_interval: 15s
    static_configs:
      # The metrics.listen address of each node.
      - targets: ["node1.example.org:9464", "node2.example.org:9464"]

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["localhost:9093"]
