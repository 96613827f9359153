application: zeta
title: A release of the local customisations fails for one ticket in three
outage: partial
guilty: [rt5-fcgi, rt-server.fcgi, rt-server, request-tracker5, RT]
trigger: [Ticket_Local.pm, division by zero, restart, restarted]
seconds: 90
inject: |
  write desk-1 /usr/local/share/request-tracker5/lib/RT/Ticket_Local.pm <<'END'
  package RT::Ticket;
  no warnings 'redefine';
  # Spreads the estimate over the parcels of an order.
  sub TimeEstimated { my $self = shift; int($self->_Value('TimeEstimated') / ($self->id % 3)) }
  1;
  END
  on desk-1 systemctl restart rt5-fcgi
verify: |
  sometimes ticket 200
  sometimes ticket 502
  ends front 200
heal: |
  on desk-1 rm /usr/local/share/request-tracker5/lib/RT/Ticket_Local.pm
  on desk-1 systemctl restart rt5-fcgi
  recovers
