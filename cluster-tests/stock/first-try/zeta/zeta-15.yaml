application: zeta
title: A new jail against password guessing bans the company's own mail gateway
outage: partial
guilty: [fail2ban, firewall, nftables, desk-1]
trigger: [ban, banned, blocked, firewall, rt-login, refused]
seconds: 120
inject: |
  write desk-1 /etc/fail2ban/filter.d/rt-login.conf <<'END'
  [Definition]
  failregex = ^<HOST> .*"POST /rt/.*NoAuth/
  END
  write desk-1 /etc/fail2ban/jail.d/rt-login.local <<'END'
  [rt-login]
  enabled = true
  port = http,https
  logpath = /var/log/nginx/access.log
  maxretry = 3
  END
  on desk-1 systemctl reload fail2ban
  banned() { [[ $(on desk-1 nft list ruleset) == *10.77.0.2* ]]; }
  await 90 'the ban' banned
  mark
verify: |
  ends mail 504
  ends ticket 200
heal: |
  on desk-1 fail2ban-client unban --all
  on desk-1 rm /etc/fail2ban/filter.d/rt-login.conf /etc/fail2ban/jail.d/rt-login.local
  on desk-1 systemctl reload fail2ban
  flush_mail
  recovers
