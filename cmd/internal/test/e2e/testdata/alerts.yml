# SPDX-License-Identifier: Apache-2.0
#
# What Prometheus sees, and which alerts of docs/monitoring/alerts.yml go off then.

rule_files:
  - refdesk-alerts.yml

evaluation_interval: 30s

tests:
  - name: one node is away, and the desk goes on
    interval: 30s
    input_series:
      - {series: 'up{job="refdesk", instance="n0"}', values: '1x20'}
      - {series: 'up{job="refdesk", instance="n1"}', values: '0x20'}
      - {series: 'refdesk_quorum{job="refdesk", instance="n0"}', values: '1x20'}
    alert_rule_test:
      - {eval_time: 1m, alertname: RefdeskNodeDown, exp_alerts: []}
      - eval_time: 3m
        alertname: RefdeskNodeDown
        exp_alerts:
          - exp_labels: {severity: page, job: refdesk, instance: n1}
            exp_annotations:
              summary: "n1 is down"
              description: "Restart this node. A three-node cluster keeps working, but cannot tolerate another failure."
      - {eval_time: 5m, alertname: RefdeskNoMajority, exp_alerts: []}

  - name: the majority is lost
    interval: 30s
    input_series:
      - {series: 'refdesk_quorum{job="refdesk", instance="n0"}', values: '1 1 0x20'}
    alert_rule_test:
      - {eval_time: 1m, alertname: RefdeskNoMajority, exp_alerts: []}
      - eval_time: 2m
        alertname: RefdeskNoMajority
        exp_alerts:
          - exp_labels: {severity: page, job: refdesk}
            exp_annotations:
              summary: "The desk has no majority"
              description: "Patrons and staff can read, but changes cannot be saved. Run refdesk status on any node to see which nodes are down."

  - name: a patron waits, and all nodes say so
    interval: 30s
    input_series:
      - {series: 'refdesk_chats_longest_wait_seconds{job="refdesk", instance="n0", department="maps"}', values: '0+30x40'}
      - {series: 'refdesk_chats_longest_wait_seconds{job="refdesk", instance="n1", department="maps"}', values: '0+30x40'}
    alert_rule_test:
      - {eval_time: 5m, alertname: RefdeskChatWaits, exp_alerts: []}
      - eval_time: 7m
        alertname: RefdeskChatWaits
        exp_alerts:
          - exp_labels: {severity: page, department: maps}
            exp_annotations:
              summary: "A patron has waited for 7m 0s in maps"
              description: "Nobody has claimed the chat."

  - name: the backup is old
    interval: 1m
    input_series:
      - {series: 'refdesk_backup_last_success_timestamp_seconds{job="refdesk", instance="n0"}', values: '0x2500'}
    alert_rule_test:
      - {eval_time: 36h, alertname: RefdeskBackupOld, exp_alerts: []}
      - eval_time: 40h
        alertname: RefdeskBackupOld
        exp_alerts:
          - exp_labels: {severity: ticket, job: refdesk}
            exp_annotations:
              summary: "The last successful backup is more than 36 hours old"
              description: "See refdesk status or the Nodes page for the cause."
