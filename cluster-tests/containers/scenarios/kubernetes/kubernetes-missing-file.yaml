application: kubernetes
title: After a rollout, PHP-FPM cannot load its configuration
like: https://github.com/elabftw/elabftw/issues/4751
outage: total
guilty: [app]
trigger: [exit code 78, FPM initialization failed]
inject: |
  change php-fpm.conf missing.conf
  apply
verify: fails
heal: restore
