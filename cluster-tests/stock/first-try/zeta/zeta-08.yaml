application: zeta
title: A copy of old mailboxes gradually fills the volume of the mail queue, and Exim turns mail away
like: https://status.niner.net/2025/07
outage: partial
guilty: [/var/spool/exim4, spool, disk, mail-2, mailbox-export, exim4, exim]
trigger: [full, space, mailbox-export]
seconds: 150
inject: |
  write mail-2 /usr/local/bin/mailbox-export <<'END'
  #!/bin/sh -e
  mkdir -p /var/spool/exim4/export
  for number in $(seq 100); do
      head -c 4M /dev/zero >/var/spool/exim4/export/part-$number.mbox
      sleep 1
  done
  END
  on mail-2 chmod +x /usr/local/bin/mailbox-export
  on mail-2 systemd-run --collect --unit mailbox-export mailbox-export
verify: |
  sometimes mail 503
  ends ticket 200
heal: |
  on mail-2 systemctl stop mailbox-export || true
  on mail-2 rm -r /var/spool/exim4/export /usr/local/bin/mailbox-export
  flush_mail
  recovers
