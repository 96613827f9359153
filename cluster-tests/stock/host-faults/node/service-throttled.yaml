application: node
title: A job uses up the CPU limit of a service, on a host with CPU to spare
outage: partial
guilty: [checkout]
trigger: [throttled]
inject: |
  confine shop-2
  # The daemon needs some samples from before the fault.
  sleep 20
  limit_cpu checkout 5
  burn_cpu checkout
heal: limit_cpu checkout 0
