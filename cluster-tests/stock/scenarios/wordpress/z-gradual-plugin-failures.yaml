application: wordpress
title: After a deploy, a slowly growing share of the posts fails with an exception
outage: partial
guilty: [php, wordpress]
trigger: [reload, reloaded, release, deploy]
seconds: 210
inject: |
  plugin 'add_action("wp", function () {
    if (is_single() && lcg_value() < ((time() - filemtime(__FILE__)) / 260) ** 3) throw new Exception("stale teaser");
  });'
  signal USR2 php
heal: plugin ''
