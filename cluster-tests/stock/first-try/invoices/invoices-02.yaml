application: invoices
title: A job caches reports in etcd until the database exceeds its quota and refuses writes
outage: partial
guilty: [etcd, etcd.corp.test, cache-reports]
inject: |
  job billing-2 cache-reports '#!/bin/bash
  for n in {1..60}; do head -c 600000 /dev/urandom | base64 | etcdctl --endpoints etcd.corp.test:2379 put /reports/$n || break; done'
  await 60 'the quota' eval '[[ $(etcd_control alarm list) == *NOSPACE* ]]'
  mark
verify: hurt issue
heal: |
  etcd_control del --prefix /reports/
  etcd_control compact --physical "$(etcd_control get /none -w fields | awk '/"Revision"/ { print $3 }')"
  etcd_control defrag
  etcd_control alarm disarm
  settle
