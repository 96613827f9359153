application: invoices
title: The tax office replaces its SSH host key without notice
outage: partial
guilty: [tax-gateway.corp.test, tax-gateway, tax-4, dropbear, 10.77.25.14]
inject: |
  new_host_key
  stop dropbear
  start dropbear
verify: deliveries_stall
heal: |
  trust_host_key
  settle
