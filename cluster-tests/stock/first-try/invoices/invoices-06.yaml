application: invoices
title: A clean-up of the DNS zone removes a record that is still in use
outage: partial
guilty: [nsd, dns]
inject: |
  edit billing-3 $zone tax-gateway ';tax-gateway'
  mark
  signal HUP nsd
verify: deliveries_stall
heal: |
  edit billing-3 $zone ';tax-gateway' tax-gateway
  signal HUP nsd
  settle
