application: compose-eta
title: An export gradually fills the object store's volume, so that uploads fail
outage: partial
guilty: [minio]
trigger: [full, space, disk, XMinioStorageFull, '507']
seconds: 130
inject: |
  printf '%s\n' '#!/bin/sh' "while head -c 8M /dev/zero >>/srv/$site-objects/export.tar; do sleep 1; done" | write node-1 "/srv/$site-export"
  on node-1 chmod +x "/srv/$site-export"
  on node-1 systemd-run --collect --unit "$site-export" "/srv/$site-export"
verify: |
  sometimes sell 502
  ends search 200
heal: |
  on node-1 systemctl stop "$site-export" || true
  on node-1 rm "/srv/$site-objects/export.tar" "/srv/$site-export"
  recovers
