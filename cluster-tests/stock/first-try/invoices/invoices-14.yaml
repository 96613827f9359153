application: invoices
title: A migration adds a schema rule that leaves out a status which a worker writes
outage: partial
guilty: [mongod, mongodb, mongo, mongod-a]
inject: |
  mongo 'db.command("collMod", "invoices", validator={"status": {"$in": ["issued", "delivered"]}})'
  mark
verify: deliveries_stall
heal: |
  mongo 'db.command("collMod", "invoices", validator={})'
  settle
