application: wordpress
title: At a quiet hour, a deploy makes searches and the feed answer 500, and nothing logs why
outage: partial
guilty: [php, wordpress]
trigger: [reload, reloaded, release, deploy]
seconds: 180
inject: |
  load 0.8
  plugin 'add_action("wp", function () { if (is_search() || is_feed()) { status_header(500); exit; } });'
  signal USR2 php
heal: |
  plugin ''
  load 4
