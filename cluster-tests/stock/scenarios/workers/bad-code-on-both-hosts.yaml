application: workers
title: The same bug reaches both web hosts
outage: partial
guilty: [gunicorn, bookshop]
alike: [web-1, web-2]
trigger: [ZeroDivisionError]
inject: |
  reload_site '# each request' 'discount = 10 / (book % 2)'
heal: reload_site
