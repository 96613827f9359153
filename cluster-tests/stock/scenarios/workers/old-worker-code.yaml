application: workers
title: The site renames a field of a task, and the Celery workers still run the old code
outage: partial
guilty: [celery, send_receipt]
trigger: [KeyError]
seconds: 90
inject: |
  reload_site 'delay({"order":' 'delay({"order_id":'
verify: on jobs-3 grep -q KeyError /var/log/celery/worker.log
heal: reload_site
