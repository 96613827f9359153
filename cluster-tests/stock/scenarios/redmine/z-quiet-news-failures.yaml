application: redmine
title: At a quiet hour, a deploy breaks the news page
outage: partial
guilty: [puma, redmine]
alike: [tracker-1, tracker-2]
trigger: [restart, restarted, release, deploy]
seconds: 180
inject: |
  load 0.7
  rolling_restart app/controllers/news_controller.rb 'def index' 'def index; News.pinned'
heal: |
  rolling_restart app/controllers/news_controller.rb '; News.pinned' ''
  load 3
