# promtool test rules rules-test.yml
# Each fault begins after 20 minutes.
rule_files:
  - rules.yml
tests:
  - interval: 1m
    input_series:
      - series: 'up{job="gossamer",node="n1"}'
        values: '1x20 0x40'
    alert_rule_test:
      - {alertname: GossamerNodeDown, eval_time: 22m, exp_alerts: []}
      - alertname: GossamerNodeDown
        eval_time: 40m
        exp_alerts:
          - exp_labels: {job: gossamer, node: n1, severity: warning}
            exp_annotations: {summary: "Prometheus cannot scrape n1"}
  - interval: 1m
    input_series:
      - series: 'up{job="gossamer",node="n1"}'
        values: '1x20 0x40'
    alert_rule_test:
      - {alertname: GossamerMeshMissing, eval_time: 22m, exp_alerts: []}
      - alertname: GossamerMeshMissing
        eval_time: 40m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "Prometheus cannot scrape any Gossamer node"}
  - interval: 1m
    input_series:
      - series: 'gossamer_raft_quorum{node="n1"}'
        values: '0x60'
      - series: 'gossamer_raft_quorum{node="n2"}'
        values: '1x20 0x40'
    alert_rule_test:
      - {alertname: GossamerNoQuorum, eval_time: 22m, exp_alerts: []}
      - alertname: GossamerNoQuorum
        eval_time: 40m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "The mesh has no Raft quorum; run gossamer raft"}
  - interval: 1m
    input_series:
      - series: 'gossamer_disk_writable{node="n1"}'
        values: '1x20 0x40'
    alert_rule_test:
      - {alertname: GossamerDiskNotWritable, eval_time: 22m, exp_alerts: []}
      - alertname: GossamerDiskNotWritable
        eval_time: 40m
        exp_alerts:
          - exp_labels: {node: n1, severity: warning}
            exp_annotations: {summary: "n1 cannot write its history"}
  - interval: 1m
    input_series:
      - series: 'gossamer_zone_probes_sent_total{from_zone="eu",to_zone="us"}'
        values: '0+100x60'
      - series: 'gossamer_zone_probes_lost_total{from_zone="eu",to_zone="us"}'
        values: '0+1x20 25+5x40'
    alert_rule_test:
      - {alertname: GossamerZoneLoss, eval_time: 22m, exp_alerts: []}
      - alertname: GossamerZoneLoss
        eval_time: 40m
        exp_alerts:
          - exp_labels: {from_zone: eu, to_zone: us, severity: warning}
            exp_annotations: {summary: "Over 2% packet loss from eu to us"}
  - interval: 1m
    input_series:
      - series: 'gossamer_target_up{node="n1",target="shop"}'
        values: '0x60'
      - series: 'gossamer_target_up{node="n2",target="shop"}'
        values: '1x20 0x40'
      - series: 'gossamer_target_up{node="n3",target="shop"}'
        values: '1x60'
    alert_rule_test:
      - {alertname: GossamerTargetDown, eval_time: 22m, exp_alerts: []}
      - alertname: GossamerTargetDown
        eval_time: 40m
        exp_alerts:
          - exp_labels: {target: shop, severity: critical}
            exp_annotations: {summary: "Most nodes get no answer from shop"}
  - interval: 1m
    input_series:
      - series: 'gossamer_service_requests_total{service="cart"}'
        values: '0+100x60'
      - series: 'gossamer_service_errors_total{service="cart"}'
        values: '0+1x20 30+10x40'
      - series: 'gossamer_service_requests_total{service="rare"}'
        values: '0+1x60'
      - series: 'gossamer_service_errors_total{service="rare"}'
        values: '0+1x60'
    alert_rule_test:
      - {alertname: GossamerServiceErrors, eval_time: 22m, exp_alerts: []}
      - alertname: GossamerServiceErrors
        eval_time: 40m
        exp_alerts:
          - exp_labels: {service: cart, severity: warning}
            exp_annotations: {summary: "Over 5% of the requests to cart fail"}
