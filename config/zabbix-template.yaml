# Import into Zabbix and link to the host that the zabbix receiver names. See docs/notifications.md.
zabbix_export:
  version: '6.0'
  groups:
    - uuid: 7df96b18c230490a9a0a9e2307226338
      name: Templates
  templates:
    - uuid: 298be560ba9a46588a1675bcb03055ce
      template: Gossamer
      name: Gossamer
      description: Opens a problem for each Gossamer alert and closes it when the alert resolves.
      groups:
        - name: Templates
      items:
        - uuid: b16570601fd34424bea75cd8e34e83d8
          name: Firing alerts
          key: gossamer.firing
          type: TRAP
          delay: '0'
        - uuid: 14d91b11e1ba4e5baaff79dcfe536cdd
          name: Highest severity (0 none, 1 info, 2 warning, 3 critical)
          key: gossamer.severity
          type: TRAP
          delay: '0'
        - uuid: 010affcec3b04ad99e86be5a78d3e345
          name: Alert messages
          key: gossamer.alert
          type: TRAP
          delay: '0'
          value_type: TEXT
          trends: '0'
          triggers:
            - uuid: 08add1a8ddfc4fd88881c5160e69b26d
              name: 'Gossamer: {{ITEM.VALUE}.regsub("^\w+ \w+ \w+ (.*)", "\1")}'
              priority: HIGH
              type: MULTIPLE
              expression: 'find(/Gossamer/gossamer.alert,,"regexp","^FIRING critical ")=1'
              recovery_mode: RECOVERY_EXPRESSION
              recovery_expression: 'find(/Gossamer/gossamer.alert,,"regexp","^RESOLVED ")=1'
              correlation_mode: TAG_VALUE
              correlation_tag: alert
              manual_close: 'YES'
              tags:
                - tag: alert
                  value: '{{ITEM.VALUE}.regsub("^\w+ \w+ (\w+)", "\1")}'
            - uuid: 74e9ee20ac884387b23b62c81f90e86a
              name: 'Gossamer: {{ITEM.VALUE}.regsub("^\w+ \w+ \w+ (.*)", "\1")}'
              priority: WARNING
              type: MULTIPLE
              expression: 'find(/Gossamer/gossamer.alert,,"regexp","^FIRING warning ")=1'
              recovery_mode: RECOVERY_EXPRESSION
              recovery_expression: 'find(/Gossamer/gossamer.alert,,"regexp","^RESOLVED ")=1'
              correlation_mode: TAG_VALUE
              correlation_tag: alert
              manual_close: 'YES'
              tags:
                - tag: alert
                  value: '{{ITEM.VALUE}.regsub("^\w+ \w+ (\w+)", "\1")}'
            - uuid: 5303d95b801f4f42912fd20d0a022687
              name: 'Gossamer: {{ITEM.VALUE}.regsub("^\w+ \w+ \w+ (.*)", "\1")}'
              priority: INFO
              type: MULTIPLE
              expression: 'find(/Gossamer/gossamer.alert,,"regexp","^FIRING info ")=1'
              recovery_mode: RECOVERY_EXPRESSION
              recovery_expression: 'find(/Gossamer/gossamer.alert,,"regexp","^RESOLVED ")=1'
              correlation_mode: TAG_VALUE
              correlation_tag: alert
              manual_close: 'YES'
              tags:
                - tag: alert
                  value: '{{ITEM.VALUE}.regsub("^\w+ \w+ (\w+)", "\1")}'
