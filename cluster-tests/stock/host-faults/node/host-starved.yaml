application: node
title: Batch jobs fill a small host
outage: partial
guilty: [shop-3]
trigger: [CPU, overloaded]
inject: |
  confine shop-3
  # The daemon needs some samples from before the fault.
  sleep 20
  # With much less, the daemon also stops answering, which is a page of its own.
  limit_cpu shop-3 30
  for _ in 1 2 3 4; do burn_cpu shop-3; done
heal: limit_cpu shop-3 0
