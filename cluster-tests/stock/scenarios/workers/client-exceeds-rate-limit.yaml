application: workers
title: One client exceeds its rate limit, which nginx answers with 503
outage: none
inject: client scraper 8 GET '/books/{100}'
verify: on web-1 grep -q 'limiting requests' /var/log/nginx/error.log
heal: load 0 scraper
