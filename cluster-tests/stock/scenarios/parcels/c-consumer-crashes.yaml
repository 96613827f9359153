application: parcels
title: A consumer crashes on each message, and is restarted
outage: partial
guilty: [labeller]
seconds: 90
inject: |
  ship labeller.py '# each message' 'depot = 1 // 0'
  stop labeller
  background supervise labeller 3
heal: |
  ship labeller.py
  stop labeller
  start labeller
