application: compose-eta
title: A release of the API asks a service that is not deployed for recommendations, and retries before it gives up
outage: partial
guilty: [api]
trigger: [1.2.0]
seconds: 90
inject: |
  release api 1.2.0 'response.json({...listing,' 'for (let attempt = 1; attempt <= 3 && !listing.similar; attempt++) {
      listing.similar = await fetch(`http://127.0.0.1:7000/similar/${listing.id}`).catch(() => new Promise(done => setTimeout(done, 500 * attempt)));
    }
    response.json({...listing,'
verify: |
  sometimes browse 200
  takes browse 2.5
heal: restore
