application: compose-eta
title: A release of the API does not return the database connection on one of its paths
outage: partial
guilty: [api]
trigger: [1.1.0]
seconds: 120
inject: |
  release api 1.1.0 "const [[listing]] = await pool.query('SELECT * FROM listings WHERE id = ?', [request.params.id]);" "
    const connection = await pool.getConnection();
    const [[listing]] = await connection.query('SELECT * FROM listings WHERE id = ?', [request.params.id]);
    if (listing?.description) return response.json(listing);
    connection.release();"
verify: |
  sometimes browse 502
  ends search 200
heal: restore
