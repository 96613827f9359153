application: compose-eta
title: A release of the worker makes larger thumbnails
outage: none
inject: release worker 1.0.1 "'48'" "'64'"
verify: serves
heal: restore
