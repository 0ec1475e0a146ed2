# SPDX-License-Identifier: GPL-2.0-or-later
#
# Alerts on the metrics of vxstat --prometheus. Every node reports the state of the whole cluster, so the rules merge
# the reports. They pass over a node without quorum, and one whose metrics are stale.
groups:
  - name: vxha
    rules:
      - record: instance:vxha_current
        expr: (time() - vxha_timestamp_seconds < 60) unless on (instance) vxha_cluster_quorate == 0

      - alert: VxhaMetricsStale
        expr: time() - vxha_timestamp_seconds > 60
        labels: {severity: warning}
        annotations:
          summary: "The vxha metrics of {{ $labels.instance }} are no longer refreshed."
          description: "Run systemctl status vxha-metrics.timer there."

      - alert: VxhaDaemonDown
        expr: vxha_daemon_up == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.daemon }} on {{ $labels.instance }} is stopped or hangs."
          description: "Run vxstatus there."

      - alert: VxhaNoQuorum
        expr: vxha_cluster_quorate == 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no quorum, so I/O in shared groups waits."
          description: "Start the missing nodes, or repair the network."

      - alert: VxhaFrozen
        expr: vxha_cluster_frozen == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "I/O on {{ $labels.instance }} has waited a minute for a reconfiguration."
          description: "vxclustadm -v nodestate says for what. Often a fencing has failed."

      - alert: VxhaNodeOut
        expr: min by (cluster, node) (vxha_node_member and on (instance) instance:vxha_current) == 0
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} is not in cluster {{ $labels.cluster }}."
          description: "Run pcs cluster start on that node."

      - alert: VxhaGroupDisabled
        expr: min by (cluster, group) (vxha_group_enabled and on (instance) instance:vxha_current) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Disk group {{ $labels.group }} is disabled."
          description: "Bring its disks back. vxstatus says why it is disabled."

      - alert: VxhaVolumeFailed
        expr: max by (cluster, group, volume) (vxha_volume_failed and on (instance) instance:vxha_current) == 1
        labels: {severity: critical}
        annotations:
          summary: "Volume {{ $labels.group }}/{{ $labels.volume }} cannot be read."
          description: "Bring its disks back."

      - alert: VxhaVolumeDegraded
        expr: max by (cluster, group, volume) (vxha_volume_degraded and on (instance) instance:vxha_current) == 1
        labels: {severity: warning}
        annotations:
          summary: "Volume {{ $labels.group }}/{{ $labels.volume }} lacks a mirror or a log."
          description: "vxstatus names the repair."

      - alert: VxhaSiteIncomplete
        expr: max by (cluster, group, site) (vxha_site_incomplete and on (instance) instance:vxha_current) == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Site {{ $labels.site }} could not carry disk group {{ $labels.group }} alone."
          description: "vxstatus says what it lacks."

      - alert: VxhaCacheFilling
        expr: >
          max by (cluster, group, cache) ((vxha_cache_full == 1 or vxha_cache_low) and on (instance) instance:vxha_current) == 1
        labels: {severity: warning}
        annotations:
          summary: "Cache {{ $labels.group }}/{{ $labels.cache }} runs out of space, and its oldest snapshot will become invalid."
          description: "Grow it with vxcache, or remove a snapshot."

      - alert: VxhaSnapshotInvalid
        expr: max by (cluster, group, snapshot) (vxha_snapshot_invalid and on (instance) instance:vxha_current) == 1
        labels: {severity: warning}
        annotations:
          summary: "Snapshot {{ $labels.group }}/{{ $labels.snapshot }} has lost its data."
          description: "vxstatus says why. Refresh or remove it."

      - alert: VxhaRestoreFailed
        expr: max by (cluster, group, volume) (vxha_restore_invalid and on (instance) instance:vxha_current) == 1
        labels: {severity: critical}
        annotations:
          summary: "Volume {{ $labels.group }}/{{ $labels.volume }} cannot be read, because its restore has failed."
          description: "vxstatus says why. Restore it again."

      - alert: VxhaTaskStalled
        expr: >
          max by (cluster, group, volume) (changes(vxha_task_progress_ratio[1h])
          and vxha_task_progress_ratio and vxha_task_progress_ratio offset 1h) == 0
        labels: {severity: warning}
        annotations:
          summary: "The resync of {{ $labels.group }}/{{ $labels.volume }} has not advanced by a percent in an hour."
          description: "vxtask -l list says whether it is paused or waits."

      - alert: VxhaDiskFailed
        expr: >
          max by (cluster, group, disk) ((vxha_disk_failed == 1 or vxha_disk_removed) and on (instance) instance:vxha_current) == 1
        labels: {severity: warning}
        annotations:
          summary: "No node can access disk {{ $labels.group }}/{{ $labels.disk }}."
          description: "Bring it back, or replace it."

      - alert: VxhaDiskFailing
        expr: max by (cluster, group, disk) (vxha_disk_failing and on (instance) instance:vxha_current) == 1
        labels: {severity: warning}
        annotations:
          summary: "Disk {{ $labels.group }}/{{ $labels.disk }} is failing."
          description: "vxstatus says why, and vxevac moves its data away."

      - alert: VxhaVolumeUnreadable
        expr: max by (cluster, group, volume) (vxha_volume_unreadable_bytes and on (instance) instance:vxha_current) > 0
        labels: {severity: warning}
        annotations:
          summary: "Volume {{ $labels.group }}/{{ $labels.volume }} has sectors that no mirror could read."
          description: "vxstatus lists them. Restore the files that they belong to."

      - alert: VxhaBackupOld
        expr: time() - max by (cluster, group, volume) (vxha_volume_backup_timestamp_seconds > 0) > 2 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The last backup of volume {{ $labels.group }}/{{ $labels.volume }} is more than two days old."
          description: "Read the journal of vxha-backup@.service, or run vxbackup make."

      - alert: VxhaPathDown
        expr: >
          min by (cluster, group, disk, node) (vxha_disk_path_up and on (instance) instance:vxha_current) == 0
          unless on (cluster, group, disk) vxha_disk_failed == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} cannot access disk {{ $labels.group }}/{{ $labels.disk }}."
          description: "Repair the path, and run vxdisk scandisks on that node."

      - alert: VxhaVolumeErrors
        expr: increase(vxha_volume_errors_total[5m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "Applications on {{ $labels.instance }} get I/O errors from {{ $labels.group }}/{{ $labels.volume }}."
          description: "Run vxstatus, and read the log of vxiod."

      - alert: VxhaDiskSlow
        expr: histogram_quantile(0.99, rate(vxha_disk_write_duration_seconds_bucket[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Writes of {{ $labels.instance }} to disk {{ $labels.group }}/{{ $labels.disk }} take more than a second."
          description: "A mirror is as slow as its slowest disk. Compare the disks with vxstat -dt."
