application: compose-eta
title: The worker is deployed with a developer's address for the object store
outage: partial
guilty: [worker]
trigger: [S3_URL, localhost, 127.0.0.1, ECONNREFUSED, refused, configuration]
seconds: 120
inject: |
  change '{<<: *settings}' '{<<: *settings, S3_URL: "http://localhost:9000"}'
  apply
verify: |
  ends sell 504
  ends browse 200
heal: restore
