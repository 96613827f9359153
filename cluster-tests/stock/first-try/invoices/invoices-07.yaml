application: invoices
title: The database's primary moves to another host as planned
outage: none
inject: |
  mark
  make_primary billing-2
verify: unharmed
heal: |
  make_primary billing-3
  settle
