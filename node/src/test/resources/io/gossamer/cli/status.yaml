node:
  id: "00000000000000000000000000000d83"
  name: "n1"
version: "0.1.0"
cluster: "gossamer"
meshId: "8d1c5f0c2b7a4e1f9a3b6c7d8e9f0a1b"
zone: "eu/ams/r1"
uptimeSeconds: 3725
verdict: "n3 is unreachable"
problems:
- "n3 is unreachable since 75 s: look at that host, or `gossamer forget n3` if it is gone"
members:
  total: 5
  alive: 4
  suspect: 0
  unreachable: 1
  dead: 0
  stopped: 0
links:
  total: 20
  up: 12
  degraded: 0
  down: 8
  unknown: 0
  oldestAgeSeconds: 9
alertsFiring: 1
alertsPending: 0
raft:
  role: "follower"
  term: "4"
  leader:
    id: "00000000000000000000000000000d84"
    name: "n2"
  voters: 5
  votersAlive: 4
  quorum: true
  problem: ""
self:
  loopLagP99Seconds: 4.0E-4
  localHealth: 0
  isolated: false
  rssBytes: "121000000"
  heapUsedBytes: "23400000"
  diskFreeBytes: "48000000000"
  diskWritable: true
  cpuSeconds: 31.42
  stampMethod: "kernel"
  impairment: ""
  probePeriodSeconds: 0
ports:
  gossip: 7401
  stamp: 7402
  raft: 7403
  grpc: 7404
  http: 7405
address: "10.0.0.1"
complete: true
dataDir: "/var/lib/gossamer"
securityWarnings: []
meshConfig: ""
worstIncident: ""
stopRisk: ""
copies: ""
calls: ""
alertsRecovering: 0
maintenance: ""
