application: compose
title: After an update, PHP-FPM cannot load its configuration
like: https://github.com/elabftw/elabftw/issues/4751
outage: total
guilty: [app]
trigger: [exit code 78, FPM initialization failed]
inject: |
  change php-fpm.conf missing.conf
  apply --no-deps app
verify: fails
heal: restore
