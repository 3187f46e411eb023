# Alert rules for Prometheus.  They expect that the scrape job is called `jotchain`.
# The section "Alerts" of /usr/share/doc/jotchain/OPERATIONS.md says what to do.
groups:
  - name: jotchain
    rules:
      - alert: JotchainDown
        expr: up{job="jotchain"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Prometheus cannot read the metrics of {{ $labels.instance }}."
          description: "Run `systemctl status jotchain` there. If the node runs, the Targets page in Prometheus shows the error."

      - alert: JotchainLoopStuck
        expr: jotchain_loop_step_age_seconds > 10
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has processed nothing for {{ $value | humanizeDuration }}."
          description: "Its disk may not respond. Read `dmesg` and the log of the node, and restart the node."

      - alert: JotchainFinalityStalled
        # The newest checkpoint often lacks votes for a moment, so this rule does not use them.
        expr: jotchain_finality_late == 1 and changes(jotchain_final_height[5m]) == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Blocks do not become final at {{ $labels.instance }}. {{ $value }} blocks are waiting."
          description: "`jotchain status` names the witnesses that do not vote. Start or connect their nodes."

      - alert: JotchainWitnessAbsent
        # The node has already waited for two minutes.
        expr: jotchain_absent_witnesses > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not reach {{ $value }} of the witnesses."
          description: "`jotchain status` names them, and says how many more nodes may fail."

      - alert: JotchainTransactionsWaiting
        expr: jotchain_pending_wait_seconds > 10 * jotchain_block_interval_seconds
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Transactions at {{ $labels.instance }} have waited {{ $value | humanizeDuration }} for a block."
          description: "No miner works, or none is connected. Run `jotchain status` on this node and on the miners."

      - alert: JotchainLeaderFails
        expr: jotchain_distrusted_leaders > 0 or jotchain_leader_late == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} sees a leader that is late or keeps failing."
          description: "`jotchain status` or the log names the miner. Check its node, or let an admin take its role."

      - alert: JotchainDiskLow
        expr: jotchain_disk_low == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} serves only reads, because its disk is full."
          description: "Free space on the disk of the data directory. The node resumes by itself."

      - alert: JotchainDiskFillsUp
        expr: predict_linear(jotchain_disk_free_bytes[6h], 3 * 86400) < 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "At the current rate, the disk of {{ $labels.instance }} is full within three days."
          description: "Find what grows with `du`, or enlarge the disk."

      - alert: JotchainNoPeers
        expr: jotchain_peers == 0 and jotchain_alone == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no peers."
          description: "Check the firewall and the other nodes. `jotchain status` names the port."

      - alert: JotchainBehind
        # A stranger can announce any height, so the rule applies only while members are connected.
        # A leader can add more than 10 blocks per second, so the last block must be old too.
        expr: >-
          jotchain_best_peer_height - jotchain_block_height > 10 and jotchain_member_peers > 0
          and jotchain_time_seconds - jotchain_block_timestamp_seconds > 10
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} blocks behind its peers."
          description: "`jotchain status` says whether the node catches up, or why it refuses blocks."

      - alert: JotchainClockWrong
        # The first part compares the clock with that of Prometheus, the second with those of the miners.
        expr: >-
          abs(jotchain_time_seconds - timestamp(jotchain_time_seconds)) > 30
          or abs(jotchain_clock_error_seconds) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} is wrong by {{ $value | humanizeDuration }}."
          description: "Run `timedatectl` there and on the machine of Prometheus."

      - alert: JotchainCertificateExpires
        expr: jotchain_tls_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires within 14 days."
          description: "Renew the files of --tls-cert and --tls-key. The node needs no restart."

      - alert: JotchainWebhookFails
        expr: jotchain_webhook_failing == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The webhook {{ $labels.name }} of {{ $labels.instance }} delivers nothing."
          description: "Run `jotchain webhook list` there. No change is lost meanwhile."

      - alert: JotchainBackupFails
        # The node repeats a failed backup after an hour.
        expr: jotchain_backup_failing == 1
        for: 3h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no recent good backup."
          description: "Run `jotchain status` and `jotchain backups run` there."
