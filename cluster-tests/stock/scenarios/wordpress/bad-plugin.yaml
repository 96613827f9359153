application: wordpress
title: A deploy makes a fifth of all pages answer 500, while the front page works
outage: partial
guilty: [php, wordpress]
trigger: [related_posts]
inject: |
  plugin 'add_action("wp", function () { if (is_single() && get_the_ID() % 3 == 0) related_posts(); });'
heal: |
  plugin ''
