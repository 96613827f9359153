application: invoices
title: Traffic doubles at the end of the month
outage: none
inject: load 6
verify: unharmed
heal: load 3
