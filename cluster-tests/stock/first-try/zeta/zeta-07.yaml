application: zeta
title: A faulty switch port loses 6% of the packets of the database's host
outage: partial
guilty: [data-3, network, link, packet loss]
trigger: [loss, lost, loses, retransmissions, retransmits]
seconds: 90
inject: on_the_wire data-3 numgen random mod 100 '<' 6 drop
verify: await 60 'a slow page' takes ticket 1
heal: |
  clear_wire
  recovers
