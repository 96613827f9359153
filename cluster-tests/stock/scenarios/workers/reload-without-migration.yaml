application: workers
title: A reload loads code that reads a column whose migration has not run
outage: partial
guilty: [gunicorn, bookshop]
alike: [web-1, web-2]
trigger: [reload, reloaded, release, bookshop.py]
inject: |
  reload_site 'SELECT title, price' 'SELECT title, subtitle, price'
heal: reload_site
