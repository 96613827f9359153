application: compose-eta
title: The object store is restarted, and is back within seconds
outage: none
inject: compose restart minio
verify: serves
