EXTRA_DIST += contrib/README.md contrib/bcai-govd.service

# Written by `make reference`. The rules link to the runbook in this place.
prometheusdir = $(pkgdatadir)/prometheus
dist_prometheus_DATA = contrib/prometheus/prometheus.yml \
	contrib/prometheus/rules.yml
grafanadir = $(pkgdatadir)/grafana
dist_grafana_DATA = contrib/grafana/board.json
dist_doc_DATA = doc/runbook.md
