application: keycloak
title: A client tries wrong passwords
outage: none
inject: |
  stream guesses 2 "header Content-Type: application/x-www-form-urlencoded" \
    "request 1 POST $target/protocol/openid-connect/token grant_type=password&client_id=web&username=user&password={9999}"
heal: |
  load 0 guesses
