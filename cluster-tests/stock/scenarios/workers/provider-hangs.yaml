application: workers
title: The payment provider accepts requests and never answers
outage: total
guilty: [api.payments.test]
trigger: [timed out, does not answer, does not return]
inject: on outside-5 touch /run/hang
heal: on outside-5 rm /run/hang
