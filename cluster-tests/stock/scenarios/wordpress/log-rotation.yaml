application: wordpress
title: Logs are rotated, and nginx and PHP-FPM reload a changed configuration
outage: none
inject: |
  on blog-1 mv /var/log/nginx/access.log /var/log/nginx/access.log.1
  signal USR1 nginx
  edit blog-1 /etc/nginx/nginx.conf 'worker_connections 768' 'worker_connections 1024'
  signal HUP nginx
  signal USR2 php
