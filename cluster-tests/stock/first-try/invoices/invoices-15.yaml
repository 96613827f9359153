application: invoices
title: The virus scanner loads its daily signatures
outage: none
inject: |
  signature daily Lab.Daily 'another marker for the lab'
  mark
  signal USR2 clamd
verify: unharmed
