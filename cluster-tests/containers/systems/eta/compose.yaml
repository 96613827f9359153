name: SITE
x-base: &base {pull_policy: never, restart: unless-stopped}
x-app: &app {<<: *base, image: "market:1.0.0", user: app, working_dir: /app}
x-settings: &settings
  DATABASE_URL: mysql://market:market@mariadb/market
  NATS_URL: nats:4222
  NODE_ENV: production
  S3_SECRET: market-secret
  S3_URL: http://minio:9000
  SEARCH_KEY: market-search-master-key
  SEARCH_URL: http://meilisearch:7700
services:
  traefik:
    <<: *base
    image: traefik:3.7
    command:
      - traefik
      - --accesslog
      - --entrypoints.web.address=:80
      - --global.checknewversion=false
      - --providers.docker.exposedbydefault=false
      - --providers.docker.constraints=Label(`com.docker.compose.project`,`SITE`)
      - --serverstransport.forwardingtimeouts.dialtimeout=1s
    ports: ["PORT:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
  api:
    <<: *app
    command: node api.js
    environment: *settings
    deploy: {replicas: 2}
    depends_on: [mariadb, meilisearch, minio, nats]
    labels:
      traefik.enable: "true"
      traefik.http.routers.api.rule: PathPrefix(`/api/`)
      traefik.http.routers.api.middlewares: retry
      traefik.http.middlewares.retry.retry.attempts: "2"
      traefik.http.services.api.loadbalancer.server.port: "3000"
  worker:
    <<: *app
    command: node worker.js
    environment: {<<: *settings}
    depends_on: [mariadb, meilisearch, minio, nats]
  tools:
    <<: *app
    environment: *settings
    profiles: [tools]
    restart: "no"
  mariadb:
    <<: *base
    image: mariadb:10.11
    command: mariadbd
    volumes: ["database:/var/lib/mysql"]
    healthcheck: {test: "mariadb -e 'SELECT 1'", interval: 30s}
  meilisearch:
    <<: *base
    image: meilisearch:1.5
    command: meilisearch --db-path /data/data.ms --dump-dir /data/dumps --http-addr 0.0.0.0:7700 --env production --no-analytics
    init: true
    environment: [MEILI_MASTER_KEY=market-search-master-key, MEILI_MAX_INDEXING_MEMORY=64Mb]
    volumes: ["index:/data"]
  minio:
    <<: *base
    image: minio:2025.01
    command: minio server /data
    environment: [MINIO_ROOT_USER=market, MINIO_ROOT_PASSWORD=market-secret, MINIO_BROWSER=off, MINIO_UPDATE=off]
    volumes: ["/srv/SITE-objects:/data"]
    labels:
      traefik.enable: "true"
      traefik.http.routers.thumbnails.rule: PathPrefix(`/thumbnails/`)
      traefik.http.services.thumbnails.loadbalancer.server.port: "9000"
  nats:
    <<: *base
    image: nats:2.9
    command: nats-server --jetstream --store_dir /data
    volumes: ["streams:/data"]
volumes: {database: {}, index: {}, streams: {}}
