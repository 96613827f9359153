application: redmine
title: Each instance of Puma is drained and restarted in turn
outage: none
inject: rolling_restart
