application: workers
title: A release renames the function of an RQ job that the site still queues
outage: partial
guilty: [rq, count_review]
trigger: [count_review]
seconds: 90
inject: ship jobs-3 reviews.py 'def count_review' 'def add_review'
verify: on jobs-3 grep -q Traceback /var/log/rq/worker.log
heal: ship jobs-3
