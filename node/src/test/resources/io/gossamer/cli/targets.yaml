targets:
- name: "icmp://192.0.2.1"
  url: "icmp://192.0.2.1"
  from: "all"
  everySeconds: 1
  timeoutSeconds: 1
  expectStatus: ""
  anyCertificate: false
  createdBy: ""
  verdict: "TARGET_UNKNOWN"
  text: "nobody who probes it can tell"
  vantages:
  - node:
      id: "00000000000000000000000000000d83"
      name: "n1"
    zone: ""
    reach: "unknown"
    sent: 0
    lost: 0
    error: "icmp is not permitted on this host (Operation not permitted): give the daemon's group in sysctl net.ipv4.ping_group_range, or the daemon CAP_NET_RAW"
    selfImpaired: false
    phaseSeconds: {}
    certificateSubject: ""
    ageSeconds: 1
    note: ""
  options: {}
  labels: {}
  version: ""
  defaultTimeout: false
- name: "shop"
  url: "https://shop.example.org/"
  from: "3 any"
  everySeconds: 10
  timeoutSeconds: 3
  expectStatus: "200"
  anyCertificate: false
  createdBy: "anna"
  verdict: "TARGET_PARTLY"
  text: "shop cannot be reached from n4, but from 1 other: no answer to the connect"
  vantages:
  - node:
      id: "00000000000000000000000000000d83"
      name: "n1"
    zone: "eu/ams/r1"
    reach: "answers"
    since: "2026-03-01T11:00:00Z"
    sent: 1
    lost: 0
    rttSecondsMin: 0.041
    rttSecondsP50: 0.041
    rttSecondsMax: 0.041
    error: ""
    selfImpaired: false
    phaseSeconds:
      lookup: 2.0E-4
      connect: 0.009
      tls: 0.012
      first_byte: 0.018
      whole: 0.041
    certificateEnds: "2026-03-10T12:00:00Z"
    certificateSubject: "CN=shop.example.org"
    ageSeconds: 4
    note: ""
  - node:
      id: "00000000000000000000000000000d86"
      name: "n4"
    zone: "eu/fra"
    reach: "fails"
    since: "2026-03-01T11:59:18Z"
    sent: 2
    lost: 2
    error: "no answer to the connect"
    selfImpaired: false
    phaseSeconds: {}
    certificateSubject: ""
    ageSeconds: 7.5
    note: ""
  - node:
      id: "00000000000000000000000000000d87"
      name: "n5"
    zone: "eu/fra"
    reach: "unknown"
    sent: 0
    lost: 0
    error: ""
    selfImpaired: false
    phaseSeconds: {}
    certificateSubject: ""
    note: ""
  options: {}
  labels: {}
  version: ""
  defaultTimeout: false
unreached: []
total: 0
answering: 0
