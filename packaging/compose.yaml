# A mesh of three nodes on one machine. The web UI is at http://localhost:7405/.
#   mvn package -DskipTests
#   echo "MESH_SECRET=$(openssl rand -hex 24)" >packaging/.env
#   docker compose -f packaging/compose.yaml up -d
#   docker compose -f packaging/compose.yaml exec n1 gossamer status --wait
name: gossamer

x-node: &node
  build:
    context: ../node/target/gossamer
    dockerfile: ../../../packaging/Dockerfile
  restart: on-failure:5
  stop_grace_period: 30s
  environment:
    GOSSAMER_NETWORK__SECRET: ${MESH_SECRET:?put it in packaging/.env, as the top of this file shows}
    GOSSAMER_NETWORK__JOIN: n1,n2,n3
    GOSSAMER_RAFT__FOUNDERS: n1,n2,n3
    # Accept traces from Docker's networks.
    GOSSAMER_TRACING__ALLOW_FROM: 172.16.0.0/12,192.168.0.0/16

services:
  n1:
    <<: *node
    hostname: n1
    volumes: ["n1:/var/lib/gossamer"]
    ports: ["127.0.0.1:7405:7405"]
  n2:
    <<: *node
    hostname: n2
    volumes: ["n2:/var/lib/gossamer"]
  n3:
    <<: *node
    hostname: n3
    volumes: ["n3:/var/lib/gossamer"]

volumes:
  n1:
  n2:
  n3:
