application: wordpress
title: A reload of nginx points it at a socket that does not exist
like: Google Cloud, 2017, where a bad configuration reached a load balancer
outage: total
guilty: [nginx]
trigger: [sites-enabled, no such file]
inject: |
  edit blog-1 /etc/nginx/sites-enabled/default fpm.sock fpm-new.sock
  signal HUP nginx
heal: |
  edit blog-1 /etc/nginx/sites-enabled/default fpm-new.sock fpm.sock
  signal HUP nginx
