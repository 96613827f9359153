application: invoices
title: A working release of the renderer is deployed
outage: none
inject: |
  edit billing-2 /srv/invoices/renderer '.sp 2' '.sp 3'
  stop renderer
  start renderer
verify: unharmed
