# SPDX-License-Identifier: GPL-2.0-or-later
#
# For promtool test rules: each alert of vxha.rules.yml is silent, fires, and clears. The tests ask for ALERTS, so that
# they do not repeat the annotations.
rule_files: [../../packaging/prometheus/vxha.rules.yml]
evaluation_interval: 1m
tests:
  - name: Two nodes report the same failures from minute 2 to minute 5, and each fires once.
    interval: 1m
    input_series:
      - {series: 'vxha_timestamp_seconds{instance="a"}', values: 0+60x20}
      - {series: 'vxha_timestamp_seconds{instance="b"}', values: 0+60x20}
      - {series: 'vxha_node_member{instance="a",node="c"}', values: 1 1 0 0 0 0 1x14}
      - {series: 'vxha_node_member{instance="b",node="c"}', values: 1 1 0 0 0 0 1x14}
      - {series: 'vxha_volume_degraded{instance="a",group="g",volume="v"}', values: 0 0 1 1 1 1 0x14}
      - {series: 'vxha_volume_degraded{instance="b",group="g",volume="v"}', values: 0 0 1 1 1 1 0x14}
      - {series: 'vxha_volume_failed{instance="a",group="g",volume="w"}', values: 0 0 1 1 1 1 0x14}
      - {series: 'vxha_site_incomplete{instance="a",group="g",site="east"}', values: 0 0 1 1 1 1 0x14}
      - {series: 'vxha_cache_full{instance="a",group="g",cache="c1"}', values: 0 0 1 1 1 1 0x14}
      - {series: 'vxha_cache_low{instance="a",group="g",cache="c1"}', values: 0x20}
      - {series: 'vxha_cache_full{instance="a",group="g",cache="c2"}', values: 0x20}
      - {series: 'vxha_cache_low{instance="a",group="g",cache="c2"}', values: 0 0 1 1 1 1 0x14}
      - {series: 'vxha_snapshot_invalid{instance="a",group="g",snapshot="s"}', values: 0 0 1 1 1 1 0x14}
      - {series: 'vxha_restore_invalid{instance="a",group="g",volume="r"}', values: 0 0 1 1 1 1 0x14}
      - {series: 'vxha_group_enabled{instance="a",group="h"}', values: 1 1 0 0 0 0 1x14}
      - {series: 'vxha_disk_failed{instance="a",group="g",disk="d1"}', values: 0 0 1 1 1 1 0x14}
      - {series: 'vxha_disk_failing{instance="a",group="g",disk="d3"}', values: 0 0 1 1 1 1 0x14}
      - {series: 'vxha_volume_unreadable_bytes{instance="a",group="g",volume="v"}', values: 0 0 4096x3 0x14}
      - {series: 'vxha_disk_path_up{instance="a",group="g",disk="d1",node="a"}', values: 1 1 0 0 0 0 1x14}
      - {series: 'vxha_disk_path_up{instance="a",group="g",disk="d2",node="b"}', values: 1 1 0 0 0 0 1x14}
      - {series: 'vxha_daemon_up{instance="a",daemon="vxconfigd"}', values: 1 1 0 0 0 0 1x14}
      - {series: 'vxha_cluster_frozen{instance="a"}', values: 0 0 1 1 1 1 0x14}
      - {series: 'vxha_volume_errors_total{instance="a",group="g",volume="w"}', values: 0 0 3x18}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 1m, exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="VxhaNodeOut"}', value: 1}
          - {labels: '{alertname="VxhaVolumeDegraded"}', value: 1}
          - {labels: '{alertname="VxhaVolumeFailed"}', value: 1}
          - {labels: '{alertname="VxhaSiteIncomplete"}', value: 1}
          - {labels: '{alertname="VxhaCacheFilling"}', value: 2}
          - {labels: '{alertname="VxhaSnapshotInvalid"}', value: 1}
          - {labels: '{alertname="VxhaRestoreFailed"}', value: 1}
          - {labels: '{alertname="VxhaGroupDisabled"}', value: 1}
          - {labels: '{alertname="VxhaDiskFailed"}', value: 1}
          - {labels: '{alertname="VxhaDiskFailing"}', value: 1}
          - {labels: '{alertname="VxhaVolumeUnreadable"}', value: 1}
          - {labels: '{alertname="VxhaPathDown"}', value: 1}
          - {labels: '{alertname="VxhaDaemonDown"}', value: 1}
          - {labels: '{alertname="VxhaFrozen"}', value: 1}
          - {labels: '{alertname="VxhaVolumeErrors"}', value: 1}
      - {expr: ALERTS, eval_time: 12m, exp_samples: []}

  - name: Nobody believes a node without quorum, or one whose metrics are stale.
    interval: 1m
    input_series:
      - {series: 'vxha_timestamp_seconds{instance="a"}', values: 0x10}
      - {series: 'vxha_volume_degraded{instance="a",group="g",volume="v"}', values: 1x10}
      - {series: 'vxha_timestamp_seconds{instance="b"}', values: 0+60x10}
      - {series: 'vxha_cluster_quorate{instance="b"}', values: 0x10}
      - {series: 'vxha_node_member{instance="b",node="a"}', values: 0x10}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS)
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="VxhaMetricsStale"}', value: 1}
          - {labels: '{alertname="VxhaNoQuorum"}', value: 1}

  - name: Only the task that stands still, and only the slow disk, raise an alert.
    interval: 1m
    input_series:
      - {series: 'vxha_task_progress_ratio{group="g",volume="stalled"}', values: 0.5x70}
      - {series: 'vxha_task_progress_ratio{group="g",volume="moving"}', values: 0+0.01x70}
      - {series: 'vxha_disk_write_duration_seconds_bucket{disk="slow",le="0.262144"}', values: 0x70}
      - {series: 'vxha_disk_write_duration_seconds_bucket{disk="slow",le="4.194304"}', values: 0+100x70}
      - {series: 'vxha_disk_write_duration_seconds_bucket{disk="slow",le="+Inf"}', values: 0+100x70}
      - {series: 'vxha_disk_write_duration_seconds_bucket{disk="fast",le="0.262144"}', values: 0+100x70}
      - {series: 'vxha_disk_write_duration_seconds_bucket{disk="fast",le="+Inf"}', values: 0+100x70}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 5m, exp_samples: []}
      - expr: count by (alertname, volume, disk) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples:
          - {labels: '{alertname="VxhaTaskStalled",volume="stalled"}', value: 1}
          - {labels: '{alertname="VxhaDiskSlow",disk="slow"}', value: 1}

  - name: Only a backup that is not renewed raises an alert, and a volume without backups does not.
    interval: 1m
    input_series:
      - {series: 'vxha_volume_backup_timestamp_seconds{group="g",volume="old"}', values: 60x2900}
      - {series: 'vxha_volume_backup_timestamp_seconds{group="g",volume="renewed"}', values: 60+60x2900}
      - {series: 'vxha_volume_backup_timestamp_seconds{group="g",volume="none"}', values: 0x2900}
    promql_expr_test:
      - {expr: 'ALERTS', eval_time: 47h, exp_samples: []}
      - expr: count by (alertname, volume) (ALERTS{alertstate="firing"})
        eval_time: 2890m
        exp_samples:
          - {labels: '{alertname="VxhaBackupOld",volume="old"}', value: 1}
