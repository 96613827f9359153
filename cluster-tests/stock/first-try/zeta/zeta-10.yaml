application: zeta
title: The name server does not start after an edit that lacks a semicolon
outage: partial
guilty: [named, bind, bind9, dns, name server, ns.corp.test]
trigger: [named.conf.local, missing, exit code 1, status=1, failed to start]
seconds: 120
inject: |
  on mail-2 tee -a /etc/bind/named.conf.local <<<'zone "staging.corp.test" { type primary; file "/etc/bind/db.empty" };'
  on mail-2 sudo systemctl restart named || true
verify: if ends mail 200; then exit 1; fi
heal: |
  on mail-2 sed -i /staging/d /etc/bind/named.conf.local
  on mail-2 systemctl reset-failed named
  on mail-2 sudo systemctl restart named
  flush_mail
  recovers
