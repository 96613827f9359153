application: node
title: One of two replicas pauses for most of each second, without any change or error
outage: partial
guilty: [catalog]
trigger: [shop-2]
inject: |
  stutter() {
    while :; do
      kill -STOP "$1"
      sleep 0.7
      kill -CONT "$1"
      sleep 0.1
    done
  }
  background stutter "$(pgrep -P "$(<"$state/pid/catalog-b")")"
  mark
heal: thaw catalog-b
