application: zeta
title: A scanner asks for administration pages that do not exist, and is banned
outage: none
inject: |
  scan() {
    for path in wp-login.php phpmyadmin/index.php pma/index.php roundcube/ mysqladmin/ cgi-bin/test .env .git/config; do
      for _ in 1 2 3 4 5; do
        curl -s -m 2 -o /dev/null --interface 203.0.113.66 --cacert "$state/ca.pem" -A zgrab/0.x "https://10.77.0.1/$path" || true
        sleep 0.3
      done
    done
  }
  background scan
verify: serves
heal: on desk-1 fail2ban-client unban --all
