application: invoices
title: A release of the renderer needs a library that is not installed, and restarts in a loop
outage: partial
guilty: [renderer]
inject: |
  edit billing-2 /srv/invoices/renderer 'import pathlib' 'import pathlib, qrbill'
  stop renderer
  background supervise renderer 3
verify: deliveries_stall
heal: |
  edit billing-2 /srv/invoices/renderer 'import pathlib, qrbill' 'import pathlib'
  crash renderer
  start renderer
  settle
