application: redmine
title: After a deploy, a slowly growing share of the issues answers 500, and nothing logs why
outage: partial
guilty: [puma, redmine]
alike: [tracker-1, tracker-2]
trigger: [restart, restarted, release, deploy]
seconds: 210
inject: |
  rolling_restart app/controllers/issues_controller.rb 'def show' \
    'def show; return head(500) if rand < ((Time.now - File.mtime(__FILE__)) / 240)**3'
heal: |
  rolling_restart app/controllers/issues_controller.rb '; return head(500) if rand < ((Time.now - File.mtime(__FILE__)) / 240)**3' ''
