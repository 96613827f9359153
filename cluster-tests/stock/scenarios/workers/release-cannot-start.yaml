application: workers
title: A release lacks a library, so it cannot start on either host
outage: total
guilty: [gunicorn, bookshop]
alike: [web-1, web-2]
trigger: [ModuleNotFoundError, No module named]
inject: |
  for host in web-1 web-2; do ship $host bookshop.py 'import flask' 'import vat_rates, flask'; done
  stop gunicorn
  background supervise gunicorn 3
heal: |
  crash gunicorn
  for host in web-1 web-2; do ship $host; done
  start gunicorn
