application: compose-eta
title: An audit makes the bucket of thumbnails private
outage: partial
guilty: [minio]
trigger: ['403', forbidden, access denied, AccessDenied, policy]
seconds: 90
inject: administer "await market.s3('DELETE', 'thumbnails?policy')"
verify: |
  ends browse 502
  ends search 200
heal: |
  tool node setup.js policy
  recovers
