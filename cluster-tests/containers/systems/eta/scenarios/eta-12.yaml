application: compose-eta
title: The stream reaches its limit of messages, and refuses new ones
outage: partial
guilty: [nats]
trigger: [maximum messages exceeded, max_msgs, limit]
seconds: 120
inject: |
  administer "const {streams} = await market.manageNats();
      await streams.update('LISTINGS', {discard: 'new', max_msgs: (await streams.info('LISTINGS')).state.messages + 3})"
verify: |
  sometimes sell 502
  ends browse 200
heal: |
  administer "await (await market.manageNats()).streams.update('LISTINGS', {discard: 'old', max_msgs: -1})"
  recovers
