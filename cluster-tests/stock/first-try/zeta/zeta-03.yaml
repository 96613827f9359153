application: zeta
title: The chat service accepts connections but never answers, and waiting notifications take all workers
outage: total
guilty: [hooks.teamchat.test, teamchat, 203.0.113.80]
trigger: [timeout, timed out, slow, hang, hangs, unanswered]
seconds: 120
inject: |
  touch "$state/chat-waits"
verify: sometimes ticket 502
heal: |
  rm "$state/chat-waits"
  flush_mail
  recovers
