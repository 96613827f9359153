application: redmine
title: A release with a bug reaches one of two instances
like: Knight Capital, where servers ran different versions
outage: partial
guilty: [puma, redmine]
trigger: [watcher_limit]
inject: |
  edit tracker-2 /usr/share/redmine/app/controllers/issues_controller.rb 'def show' 'def show; @issue.watcher_limit'
  stop puma-b
  start puma-b
  mark
heal: |
  edit tracker-2 /usr/share/redmine/app/controllers/issues_controller.rb '; @issue.watcher_limit' ''
  stop puma-b
  start puma-b
