application: invoices
title: The only secondary crashes, and the arbiter cannot acknowledge majority writes
outage: partial
guilty: [mongod, mongodb, mongo, mongod-b]
inject: crash mongod-b
verify: hurt issue
heal: |
  start mongod-b
  settle
