application: invoices
title: A backup locks the primary for a snapshot and never unlocks it, so waiting writes take all the API's threads
outage: total
guilty: [mongod, mongodb, mongo, mongod-a]
inject: |
  mongo 'admin.command("fsync", lock=True)' billing-3
  mark
verify: hurt browse
heal: |
  mongo 'admin.command("fsyncUnlock")' billing-3
  settle
