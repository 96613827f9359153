application: compose-eta
title: The search server's volume is restored from a snapshot of an older version, which it cannot open
outage: partial
guilty: [meilisearch]
trigger: [incompatible, version, exit code 1]
seconds: 90
inject: |
  compose stop meilisearch
  on node-1 sh -c "printf 1.2.0 >$(volume index)/data.ms/VERSION"
  compose start meilisearch
verify: |
  ends search 502
  ends browse 200
heal: |
  on node-1 sh -c "printf 1.5.1 >$(volume index)/data.ms/VERSION"
  compose restart meilisearch
  recovers
