application: invoices
title: The courier hangs with its connections open
outage: partial
guilty: [courier]
inject: freeze courier
verify: deliveries_stall
heal: |
  thaw courier
  settle
