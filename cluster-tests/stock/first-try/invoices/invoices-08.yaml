application: invoices
title: A signature update makes the virus scanner reject every PDF
outage: partial
guilty: [clamd, clamav, clamav-daemon]
inject: |
  signature hotfix Pdf.Exploit.Agent '%PDF-1.'
  mark
  signal USR2 clamd
verify: hurt upload
heal: |
  on billing-1 rm /var/lib/clamav/signatures/hotfix.ndb
  signal USR2 clamd
  settle
