application: compose
title: The application is recreated under traffic, and takes ten seconds to start
like: https://github.com/docker/compose/issues/734
outage: none
inject: |
  change 'command: php-fpm' "command: sh -c 'sleep 10; exec php-fpm"
  change php-fpm.conf "php-fpm.conf'"
  apply --no-deps app
verify: serves
heal: restore
