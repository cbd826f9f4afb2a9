# Configuration of the node in /var/lib/bcai-gov, where config.yaml is a link
# to this file. The service and the command line both read it. The commands
# "init", "join" and "chain deploy" append their settings to it.
#
# To change a setting, uncomment its line. "man bcai-govd" describes every
# setting. Then check the file and restart the node:
#
#   runuser -u bcai-gov -- bcai-gov config check
#   systemctl restart bcai-govd

# Name of this node in "status" and in each log line.
#node_name: library

# Addresses to listen on and to announce to peers. Without them, other machines
# cannot connect to this node; it only makes outgoing connections.
#listen: "[::]:7946"
#advertise: gov.example.org:7946

# With "observer", the node never validates, even if it is in the validator set.
#role: auto

# With "refuse", only validators and the peers in "bootstrap" may connect.
#strangers: allow

# Retention period for blocks: all, or a duration such as 90d. At least one node
# should have all blocks since the genesis and keep them; see "join --full".
#keep: all

# Commands that copy each backup, $1, elsewhere, and list the copies; see
# operations/site.md in the documentation.
#backup_copy: rclone --config site-files/rclone.conf copy "$1" offsite:club
#backup_list: rclone --config site-files/rclone.conf lsf offsite:club || [ $? = 3 ]

# Members of this group may operate the node. If it is not set, they have
# read-only access.
#socket_group: bcai-gov

# The log goes to the journal: journalctl -u bcai-govd
#log_level: info
#log_format: text

# Destinations for alerts and heartbeats. "bcai-gov monitor test" sends a test
# alert.
#alerts.webhook: https://chat.example.org/hooks/SECRET
#alerts.ping: https://ping.example.org/SECRET

# Metrics listener for a Prometheus server on this machine.
#metrics.listen: 127.0.0.1:9464

# The web app and the public API, in this example behind a local proxy that
# terminates TLS. Serve members from observers, not from validators.
#http:
#  listen: 127.0.0.1:8080
#  hosts: [vote.example.org]
#  trusted_proxies: [127.0.0.1]
