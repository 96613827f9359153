application: wordpress
title: A crawler asks for missing files while a plugin logs a warning on every page
outage: none
inject: |
  client crawler 8 GET '/old/{9999}.php' '/admin{99}.php'
  plugin 'trigger_error("This option is deprecated", E_USER_WARNING);'
heal: |
  load 0 crawler
  plugin ''
