# One node that watches this host and its containers. docs/docker.md explains it.
#   export DOCKER_GID=$(stat -c %g /run/docker.sock)
#   docker compose -f packaging/compose.host.yaml run --rm agent init
#   docker compose -f packaging/compose.host.yaml up -d
# With `--profile calls` before `up`, it also measures the calls between programs from the host's packets. See docs/calls.md.
name: gossamer-host

x-common: &common
  image: ${GOSSAMER_IMAGE:-gossamer:local}
  restart: unless-stopped
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: { driver: local }

services:
  agent:
    <<: *common
    network_mode: host
    pid: host
    uts: host
    cgroup: host
    stop_grace_period: 30s
    environment:
      GOSSAMER_CONFIG: /var/lib/gossamer/gossamer.yaml
      GOSSAMER_HOST__ROOT: /host/root
      GOSSAMER_HOST__SYSFS: /host/root/sys
      RUNTIME_DIRECTORY: /run/gossamer
    volumes:
      - data:/var/lib/gossamer
      - containers:/var/lib/gossamer-docker:ro
      - options:/run/gossamer
      - calls:/run/gossamer-calls:ro
      - /:/host/root:ro,rslave
    # Covers Docker's socket.
    tmpfs: ["/host/root/run:ro"]

  # Only this one can use the socket. It has no network, and another user than the agent.
  helper:
    <<: *common
    command: docker-helper
    network_mode: none
    read_only: true
    user: "7402:7401"
    group_add: ["${DOCKER_GID:?set it to the number of the group of /run/docker.sock}"]
    volumes:
      - containers:/var/lib/gossamer-docker
      - /run/docker.sock:/run/docker.sock

  # Docker gives capabilities only to root. So setpriv starts as root, and leaves the helper another user than the agent and only NET_RAW.
  calls:
    <<: *common
    profiles: [calls]
    entrypoint: [setpriv, --reuid=7403, --regid=7401, --clear-groups, --inh-caps=+net_raw, --ambient-caps=+net_raw, gossamer]
    command: calls-helper --directory /run/gossamer-calls --options /run/gossamer/calls-options
    network_mode: host
    read_only: true
    user: "0:7401"
    cap_add: [NET_RAW, SETUID, SETGID]
    # Its memory holds other programs' data, which must not reach a disk.
    mem_limit: 192m
    memswap_limit: 192m
    ulimits: { core: 0 }
    volumes:
      - options:/run/gossamer:ro
      - calls:/run/gossamer-calls

volumes:
  data:
  containers:
  options:
    driver_opts: { type: tmpfs, device: tmpfs, o: "size=1m,uid=7401,gid=7401,mode=0750" }
  calls:
    driver_opts: { type: tmpfs, device: tmpfs, o: "size=32m,uid=7403,gid=7401,mode=0750" }
