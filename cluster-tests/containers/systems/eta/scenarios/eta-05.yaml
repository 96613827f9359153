application: compose-eta
title: A partner imports its whole stock, and new listings wait behind it in the queue
outage: partial
guilty: [load, worker]
trigger: [load, backlog, queue]
seconds: 100
inject: stream "$site-import" 6 "request 1 GET $(journey post)"
verify: |
  ends sell 504
  ends browse 200
heal: |
  rm "$state/load/$site-import"
  administer "await (await market.manageNats()).streams.purge('LISTINGS')"
  recovers
