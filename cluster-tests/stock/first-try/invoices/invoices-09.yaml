application: invoices
title: An export fills the spool volume
outage: partial
guilty: [/srv/spool, spool, disk, billing-2, export-archive]
inject: |
  job billing-2 export-archive '#!/bin/bash
  for _ in {1..600}; do head -c 40M /dev/zero >>/srv/spool/archive.tar; sleep 1; done'
verify: deliveries_stall
heal: |
  on billing-2 rm /srv/spool/archive.tar
  settle
