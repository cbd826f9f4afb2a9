# The configuration of the node in /var/lib/bcai-gov, whose config.yaml is a
# link to this file. The service and the command line both read it, and
# "init", "join" and "chain deploy" add their settings at its end.
#
# To set a key, take the # away from its line. "man bcai-govd" has every key.
# Afterwards:
#
#   runuser -u bcai-gov -- bcai-gov config check
#   systemctl restart bcai-govd

# A word for people, in "status" and in each line of the log.
#node_name: library

# Where peers reach this node. Without these two it only dials out.
#listen: 0.0.0.0:7946
#advertise: gov.example.org:7946

# "observer" never validates, whatever the network decides.
#role: auto

# "refuse" lets in only validators and the peers of "bootstrap".
#strangers: allow

# How long blocks are kept: all, or a time like 90d. One node of the network
# should keep all.
#keep: all

# Members of this group may operate the node. Without it they may only read.
#socket_group: bcai-gov

# The log goes to the journal: journalctl -u bcai-govd
#log_level: info
#log_format: text

# Whom the node tells when something is wrong. "bcai-gov monitor test" tries it.
#alerts.webhook: https://chat.example.org/hooks/SECRET
#alerts.ping: https://ping.example.org/SECRET

# Metrics for a Prometheus on this machine.
#metrics.listen: 127.0.0.1:9464

# The web app and the public API, here for a proxy on this machine that does
# TLS. Serve members from observers, not from validators.
#http:
#  listen: 127.0.0.1:8080
#  hosts: [vote.example.org]
#  trusted_proxies: [127.0.0.1]
