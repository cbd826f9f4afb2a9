# Alert rules for bcai-gov nodes, as `bcai-gov monitor rules` prints them.
# A rule that looks for itself firing does not begin while a graver one applies.
groups:
  - name: bcai-gov
    interval: 5s
    rules:
      - alert: NetworkHalted
        expr: |-
          bcai_finality_overdue_seconds > 30 unless on (job, instance) bcai_sync_behind_blocks > 2
          unless on (job, instance) (
            bcai_peers_connected < 1 unless on (job, instance) bcai_validators_may_fail > -1
            unless on (job, instance) ALERTS{alertname="NetworkHalted", alertstate="firing"})
        for: 5s
        labels:
          severity: critical
        annotations:
          summary: "A final block has been overdue for {{ $value | humanizeDuration }}."
          description: "No ballot becomes final, and no vote opens or ends. Nothing that was final is lost."
          first_command: "bcai-gov health"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#networkhalted"

      - alert: QuorumAtRisk
        expr: |-
          bcai_validator_offline_longest_seconds > 30 unless on (job, instance) bcai_validators_may_fail > 0
          unless on (job, instance) (
            bcai_peers_connected < 1 unless on (job, instance) bcai_validators_may_fail > -1
            unless on (job, instance) ALERTS{alertname="QuorumAtRisk", alertstate="firing"})
        for: 5s
        labels:
          severity: critical
        annotations:
          summary: "A validator has been offline for {{ $value | humanizeDuration }}, and the network has none to spare."
          description: "Nothing yet, unless NetworkHalted fires too. One more failure can stop all voting."
          first_command: "bcai-gov validators"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#quorumatrisk"

      - alert: ValidatorDown
        expr: |-
          bcai_validator_offline_longest_seconds > 30
          unless on (job, instance) (
            bcai_validator_offline_longest_seconds > 30 unless on (job, instance) bcai_validators_may_fail > 0
            unless on (job, instance) ALERTS{alertname="ValidatorDown", alertstate="firing"})
        for: 5s
        labels:
          severity: warning
        annotations:
          summary: "A validator has been offline for {{ $value | humanizeDuration }}."
          description: "Ballots take a little longer whenever it would lead. Another validator may still fail."
          first_command: "bcai-gov validators"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#validatordown"

      - alert: FinalitySlow
        expr: |-
          bcai_finality_recent_seconds > 2 unless on (job, instance) bcai_clock_error_seconds > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Blocks take {{ $value | humanizeDuration }} to become final."
          description: "They wait seconds for a ballot to be confirmed."
          first_command: "bcai-gov peers"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#finalityslow"

      - alert: DoubleSign
        expr: |-
          increase(bcai_equivocations_total[1h]) > 0
          or (bcai_equivocations_total > 0 and on (job, instance) abs(time() - bcai_up_since_timestamp_seconds) < 3600)
        for: 0s
        labels:
          severity: critical
        annotations:
          summary: "There is new proof that a validator signed what it must not."
          description: "Results stay safe while less than a third of the weight does so. The validator loses its seat once the others can go on without it."
          first_command: "bcai-gov evidence"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#doublesign"

      - alert: StateDiffers
        expr: |-
          increase(bcai_state_root_mismatches_total[1h]) > 0
          or (bcai_state_root_mismatches_total > 0 and on (job, instance) abs(time() - bcai_up_since_timestamp_seconds) < 3600)
        for: 0s
        labels:
          severity: critical
        annotations:
          summary: "A validator signed another state than this node computed."
          description: "One of the two nodes counts wrongly. What a quorum has certified stands."
          first_command: "bcai-gov checkpoint"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#statediffers"

      - alert: NodeIsolated
        expr: |-
          bcai_peers_connected < 1 unless on (job, instance) bcai_validators_may_fail > -1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "This node reaches no peer."
          description: "Those who use this node see old results, and their ballots wait. This node cannot tell how the network is."
          first_command: "bcai-gov peers"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#nodeisolated"

      - alert: NodeBehind
        expr: |-
          bcai_sync_behind_blocks > 2
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "This node is {{ $value }} blocks behind its peers."
          description: "This node shows old results. A validator does not vote until it has caught up."
          first_command: "bcai-gov status"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#nodebehind"

      - alert: SigningRefused
        expr: |-
          bcai_signing_enabled < 1
          unless on (job, instance) (
            bcai_peers_connected < 1 unless on (job, instance) bcai_validators_may_fail > -1
            unless on (job, instance) ALERTS{alertname="SigningRefused", alertstate="firing"})
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "This validator does not sign: it cannot rule out signing twice."
          description: "The network has one validator less."
          first_command: "bcai-gov health"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#signingrefused"

      - alert: ValidatorNotSigning
        expr: |-
          bcai_validator_missed_consecutive > 9 unless on (job, instance) bcai_syncing > 0
          unless on (job, instance) (
            bcai_signing_enabled < 1
            unless on (job, instance) ALERTS{alertname="ValidatorNotSigning", alertstate="firing"})
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "This validator has missed {{ $value }} blocks in a row."
          description: "The network has one validator less."
          first_command: "bcai-gov validator status"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#validatornotsigning"

      - alert: UpgradeNeeded
        expr: |-
          bcai_upgrade_needed > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The network has decided on a protocol version that this program lacks."
          description: "Nothing yet. This node stops when the version begins."
          first_command: "bcai-gov status"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#upgradeneeded"

      - alert: ClockOff
        expr: |-
          bcai_clock_error_seconds > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "This machine's clock is {{ $value | humanizeDuration }} off the validators' median."
          description: "One wrong clock harms no vote. Transactions that take their time from this node may be refused as expired."
          first_command: "bcai-gov health"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#clockoff"

      - alert: DiskAlmostFull
        expr: |-
          bcai_disk_free_bytes < 536870912
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The disk has {{ $value | humanize1024 }}B left."
          description: "This node stops when the disk is full. Nothing that it acknowledged is lost."
          first_command: "bcai-gov db stats"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#diskalmostfull"

      - alert: DiskFilling
        expr: |-
          bcai_disk_full_in_seconds < 345600
          unless on (job, instance) (
            bcai_disk_free_bytes < 536870912
            unless on (job, instance) ALERTS{alertname="DiskFilling", alertstate="firing"})
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The store will fill its disk in {{ $value | humanizeDuration }}."
          description: "Nothing yet."
          first_command: "bcai-gov db stats"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#diskfilling"

      - alert: DiskSlow
        expr: |-
          bcai_disk_sync_recent_seconds > 0.25
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "A write to the disk takes {{ $value | humanizeDuration }}."
          description: "This node confirms ballots late. A validator writes each vote before it sends it, so its votes are late too."
          first_command: "bcai-gov db stats"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#diskslow"

      - alert: BackupOld
        expr: |-
          bcai_backup_age_seconds > 172800 unless on (job, instance) bcai_is_validator < 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "This validator has had no backup for {{ $value | humanizeDuration }}."
          description: "Nothing, unless every node is lost."
          first_command: "bcai-gov backup create FILE"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#backupold"

      - alert: CertificateExpiring
        expr: |-
          bcai_tls_certificate_expires_in_seconds < 604800
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The TLS certificate has expired, or will within a week."
          description: "Once it has expired, browsers refuse this node's pages."
          first_command: "bcai-gov config show"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#certificateexpiring"

      - alert: ExecutionStuck
        expr: |-
          bcai_governance_execution_overdue_seconds > 3600
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "A decision has been due for {{ $value | humanizeDuration }} and is not executed."
          description: "What they decided has not happened. It expires when `execution.window_ms` is over."
          first_command: "bcai-gov execution list"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#executionstuck"

      - alert: ChainUnreachable
        expr: |-
          bcai_chain_reachable < 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "No end point of chain {{ $labels.chain }} answers."
          description: "Voting goes on. Payments, deposits and anchors wait if a third of the validators cannot see the chain."
          first_command: "bcai-gov chain status"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#chainunreachable"

      - alert: ChainUnusable
        expr: |-
          bcai_chain_problem > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Chain {{ $labels.chain }} answers, and this node has a problem with it."
          description: "Voting goes on. Payments, deposits and anchors may wait."
          first_command: "bcai-gov chain status"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#chainunusable"

      - alert: PayerPoor
        expr: |-
          bcai_chain_payer_low > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The payer on chain {{ $labels.chain }} has too few coins for fees."
          description: "Nothing while another validator can pay. When none can, decided payments and anchors wait."
          first_command: "bcai-gov chain status"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#payerpoor"

      - alert: ChainAlarm
        expr: |-
          increase(bcai_chain_alerts_total{kind!="batch-held"}[1h]) > 0
          or (bcai_chain_alerts_total{kind!="batch-held"} > 0 and on (job, instance) abs(time() - bcai_up_since_timestamp_seconds) < 3600)
        for: 0s
        labels:
          severity: critical
        annotations:
          summary: "Something happened on a chain that the network did not decide: {{ $labels.kind }}."
          description: "The treasury or their stake may be in danger."
          first_command: "bcai-gov chain status"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#chainalarm"

      - alert: DetectorAlert
        expr: |-
          increase(bcai_detector_alerts_total[1h]) > 0
          or (bcai_detector_alerts_total > 0 and on (job, instance) abs(time() - bcai_up_since_timestamp_seconds) < 3600)
        for: 0s
        labels:
          severity: info
        annotations:
          summary: "A detector has found something: {{ $labels.kind }}."
          description: "Something about a vote or a validator is unusual. It is no verdict, and nobody loses a ballot by it."
          first_command: "bcai-gov alerts"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#detectoralert"

      - alert: NodeGone
        expr: |-
          (up{job="bcai-gov"} == 0 or bcai_readings_age_seconds > 30)
          unless on (job, instance) (last_over_time(bcai_is_validator[1h]) == 0 or ALERTS{alertname="ObserverGone"})
          or absent(up{job="bcai-gov"})
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The node cannot be scraped, or its loop stands still."
          description: "Those who use this node get no answer. If it is a validator, the others report that too."
          first_command: "bcai-gov doctor"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#nodegone"

      - alert: ObserverGone
        expr: |-
          (up{job="bcai-gov"} == 0 or bcai_readings_age_seconds > 30)
          and on (job, instance) (last_over_time(bcai_is_validator[1h]) == 0 or ALERTS{alertname="ObserverGone"})
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The observer cannot be scraped, or its loop stands still."
          description: "Those who use this node get no answer. Voting goes on at the others."
          first_command: "bcai-gov doctor"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#observergone"

      - alert: Watchdog
        expr: |-
          vector(1)
        for: 0s
        labels:
          severity: none
        annotations:
          summary: "This alert always fires, to show that alerts arrive."
          description: "Nothing. Route it to a service elsewhere that raises the alarm when it stops coming."
          first_command: "bcai-gov monitor alerts"
          runbook_url: "file:///usr/share/doc/bcai-gov/runbook.md#watchdog"
