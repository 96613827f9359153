alerts:
- id: "a7f3"
  rule: "node_unreachable"
  state: "FIRING"
  severity: "critical"
  subject: "n3"
  summary: "n3 is unreachable: 3 of 3 needed observers accuse it"
  labels:
    node: "n3"
    zone: "eu/ams/r1"
  pendingAt: "2026-03-01T11:58:40Z"
  firingAt: "2026-03-01T11:58:45Z"
  pendingSeconds: 5.2
  acknowledged: false
  acknowledgedBy: ""
  silenced: false
  inhibited: false
  inhibitedBy: ""
  evidence:
  - reporter:
      id: "00000000000000000000000000000d83"
      name: "n1"
    statement: "15 of 15 probes lost since 11:58:40"
    at: "2026-03-01T11:58:40Z"
    clears: false
  - reporter:
      id: "00000000000000000000000000000d84"
      name: "n2"
    statement: "heard it again"
    at: "2026-03-01T11:59:50Z"
    clears: true
  resolveReason: ""
  notifications:
  - receiver: "oncall"
    transition: "firing"
    outcome: "sent"
    attempts: 1
    error: ""
    sentAt: "2026-03-01T11:58:46Z"
  - receiver: "chat"
    transition: "firing"
    outcome: "failed"
    attempts: 5
    error: "connection refused"
  acknowledgeComment: ""
  causeId: ""
  notes: []
  lapsed: false
  recovering: false
- id: "b001"
  rule: "link_loss"
  state: "PENDING"
  severity: "warning"
  subject: "n1 → n4"
  summary: "loss 18 %, \"more\" than 5 %, for 40 s"
  labels:
    node: "n3"
    zone: "eu/ams/r1"
  pendingAt: "2026-03-01T11:58:40Z"
  firingAt: "2026-03-01T11:58:45Z"
  pendingSeconds: 5.2
  acknowledged: false
  acknowledgedBy: ""
  silenced: true
  inhibited: false
  inhibitedBy: ""
  evidence:
  - reporter:
      id: "00000000000000000000000000000d83"
      name: "n1"
    statement: "15 of 15 probes lost since 11:58:40"
    at: "2026-03-01T11:58:40Z"
    clears: false
  - reporter:
      id: "00000000000000000000000000000d84"
      name: "n2"
    statement: "heard it again"
    at: "2026-03-01T11:59:50Z"
    clears: true
  resolveReason: ""
  notifications:
  - receiver: "oncall"
    transition: "firing"
    outcome: "sent"
    attempts: 1
    error: ""
    sentAt: "2026-03-01T11:58:46Z"
  - receiver: "chat"
    transition: "firing"
    outcome: "failed"
    attempts: 5
    error: "connection refused"
  acknowledgeComment: ""
  causeId: ""
  notes: []
  lapsed: false
  recovering: false
- id: "c9"
  rule: "node_unreachable"
  state: "RESOLVED"
  severity: "critical"
  subject: "n3"
  summary: "n3 is unreachable: 3 of 3 needed observers accuse it"
  labels:
    node: "n3"
    zone: "eu/ams/r1"
  pendingAt: "2026-03-01T11:58:40Z"
  firingAt: "2026-03-01T11:58:45Z"
  resolvedAt: "2026-03-01T10:53:20Z"
  pendingSeconds: 5.2
  acknowledged: true
  acknowledgedBy: "ada"
  silenced: false
  inhibited: false
  inhibitedBy: ""
  evidence:
  - reporter:
      id: "00000000000000000000000000000d83"
      name: "n1"
    statement: "15 of 15 probes lost since 11:58:40"
    at: "2026-03-01T11:58:40Z"
    clears: false
  - reporter:
      id: "00000000000000000000000000000d84"
      name: "n2"
    statement: "heard it again"
    at: "2026-03-01T11:59:50Z"
    clears: true
  resolveReason: "returned"
  notifications:
  - receiver: "oncall"
    transition: "firing"
    outcome: "sent"
    attempts: 1
    error: ""
    sentAt: "2026-03-01T11:58:46Z"
  - receiver: "chat"
    transition: "firing"
    outcome: "failed"
    attempts: 5
    error: "connection refused"
  acknowledgeComment: ""
  causeId: ""
  notes: []
  lapsed: false
  recovering: false
source: "n1"
ageSeconds: 11
unreached: []
