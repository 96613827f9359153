# The first four rules watch Gossamer itself. The others overlap with its own alerts: use them if Prometheus does your paging.
groups:
  - name: gossamer
    rules:
      - alert: GossamerNodeDown
        expr: up{job="gossamer"} == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.node }}"
      - alert: GossamerMeshMissing
        expr: absent(up{job="gossamer"} == 1)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Prometheus cannot scrape any Gossamer node"
      - alert: GossamerNoQuorum
        expr: max(gossamer_raft_quorum) == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The mesh has no Raft quorum; run gossamer raft"
      - alert: GossamerDiskNotWritable
        expr: gossamer_disk_writable == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} cannot write its history"
      - alert: GossamerZoneLoss
        expr: |
          sum by (from_zone, to_zone) (rate(gossamer_zone_probes_lost_total[5m]))
          / sum by (from_zone, to_zone) (rate(gossamer_zone_probes_sent_total[5m])) > 0.02
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Over 2% packet loss from {{ $labels.from_zone }} to {{ $labels.to_zone }}"
      - alert: GossamerTargetDown
        expr: avg by (target) (gossamer_target_up) < 0.5
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Most nodes get no answer from {{ $labels.target }}"
      - alert: GossamerServiceErrors
        expr: |
          sum by (service) (rate(gossamer_service_errors_total[5m]))
          / (sum by (service) (rate(gossamer_service_requests_total[5m])) > 0.1) > 0.05
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Over 5% of the requests to {{ $labels.service }} fail"
