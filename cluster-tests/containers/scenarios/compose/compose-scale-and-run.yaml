application: compose
title: The application is scaled up and down, and a one-off command fails
like: https://github.com/wowu/docker-rollout/issues/45
outage: none
inject: |
  apply --no-deps --scale app=2 app
  compose run -T --no-deps app false || true
  apply --no-deps --scale app=1 app
verify: serves
