# An example for Prometheus. Put in your nodes and your Alertmanager.
rule_files:
  - rules.yml

scrape_configs:
  # NodeGone looks for this name; `bcai-gov monitor rules --job` takes another.
  - job_name: bcai-gov
    scrape_interval: 15s
    static_configs:
      # The metrics.listen of each node.
      - targets: ["node1.example.org:9464", "node2.example.org:9464"]

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["localhost:9093"]
