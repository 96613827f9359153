# Gossamer's configuration: every key, with its default. A key that is left out keeps its default, also across
# upgrades, so set only what should differ. A wrong or unknown key is an error that names its line.
#
#   gossamer config check FILE     is it right?
#   gossamer config dump           what is in force, and where each value comes from
#
# Flags win over the environment, the environment over this file. The variable of network.ports.http is
# GOSSAMER_NETWORK__PORTS__HTTP: two underscores between levels; lists are written a,b and mappings k=v,k=v.
# Durations: 200ms 10s 5m 72h 30d. Sizes: 512KiB 200MiB 1GiB. Shares: 0.05 or 5%.

node:
  # Unique in the mesh. Left out: this host's name without its domain.
  # name:                               # a name of 1 to 64 letters, digits, '.', '_' or '-'
  # Spreads voters and probes; set it as soon as there are two sites.
  # zone: ""                            # region/site/rack, one to three levels, or nothing
  # At most 16; alerts about this node carry them as labels: {role: db, owner: storage}.
  # tags: {}                            # a mapping, each value at most 64 characters
  # Left out: /var/lib/gossamer as a service, else ~/.local/share/gossamer/NAME. Never a network file system.
  # data_dir:                           # a directory

network:
  # Meshes of another name are refused; name staging and production apart.
  # cluster: gossamer                   # a name of 1 to 64 letters, digits, '.', '_' or '-'
  # The same on every node: datagrams are sealed with it. Best given as GOSSAMER_NETWORK__SECRET.
  # secret: ""                          # nothing, or 16 to 256 characters
  # Read network.secret from this file instead.
  # secret_file:                        # a path
  # Listen on this address only; "" is all of them.
  # bind: ""                            # an IP address or a host name, without a port
  # What others are told; set it behind NAT or with several addresses.
  # advertise: ""                       # an IP address or a host name, without a port
  # Seeds, HOST[:PORT]; the same list everywhere is fine. [] starts a mesh of one that others join.
  # join: []                            # a list, each HOST or HOST:PORT (IPv6: [ADDRESS]:PORT)
  ports:
    # UDP and TCP: membership. 0 (any of these): the system chooses.
    # gossip: 7401                      # a whole number from 0 to 65535
    # UDP: the STAMP reflector (RFC 8762).
    # stamp: 7402                       # a whole number from 0 to 65535
    # TCP: Raft between voters.
    # raft: 7403                        # a whole number from 0 to 65535
    # TCP: the command line and peers.
    # grpc: 7404                        # a whole number from 0 to 65535
    # TCP: JSON, /metrics, health.
    # http: 7405                        # a whole number from 0 to 65535

membership:
  # How often each observer calls; the same on every node.
  # probe_period: 1s                    # a duration from 100ms to 1m
  # A suspect that enough others suspect too is unreachable after this.
  # suspicion_min: 2s                   # a duration from 500ms to 5m
  # A suspect that few others suspect, after this.
  # suspicion_max: 12s                  # a duration from 500ms to 30m
  # Then it loses its place in the overlay; the alert stays.
  # unreachable_to_dead: 15s            # a duration from 1s to 24h
  # News spreads in a few of these; rounded up to eighths of probe_period.
  # gossip_period: 125ms                # a duration from 50ms to 10s
  # Repairs what gossip missed, with one peer at a time.
  # anti_entropy_period: 10s            # a duration from 1s to 10m
  # A node stopped by SIGTERM alerts only after this: longer than your slowest reboot.
  # stop_grace: 5m                      # a duration from 0s to 24h
  # The dead are still called this long, so that halves find each other.
  # forget_dead_after: 72h              # a duration from 1h to 30d

probe:
  # One STAMP packet a link, less often where many links would cost over 180 kbit/s: docs/operating.md.
  # period: 1s                          # a duration from 100ms to 5s
  # A later reply counts as late, not as received; where 8 x the usual RTT is longer, that holds.
  # timeout: 1s                         # a duration from 50ms to 10s
  # Up to so many nodes everybody probes everybody; the same on every node.
  # full_mesh_max: 64                   # a whole number from 2 to 128
  # Above that, links a node.
  # degree_max: 32                      # a whole number from 4 to 128
  # A link that loses this share (0.05 or 5%) is degraded.
  # degraded_loss_ratio: 0.05           # a share from 0.001 to 1, also written as 100%
  # A summary is made of so much; the grain of history and alerts.
  # window: 10s                         # a duration from 1s to 10s
  # The kernel's receive times, where it is Linux; false: this process's own, which say how busy the host is.
  # kernel_stamps: true                 # true or false
  # The class that probes travel in (RFC 2474), with kernel stamps; 46 is voice. 0 is what most traffic has.
  # dscp: 0                             # a whole number from 0 to 63
  # Other classes that each link is tried with now and then, with kernel stamps: do they arrive, and unchanged?
  # classes: ef                         # a list, each ef, af11 to af43, cs1 to cs7, le, voice-admit or a DSCP from 0 to 63
  authentication:
    # Goes through the mesh word by word, each on all nodes before the next; see docs/security.md.
    # stage: off                        # one of off, accept, prefer, require
    # Shared with routers that probe too; "": made from network.secret. Best given as GOSSAMER_PROBE__AUTHENTICATION__KEY.
    # key: ""                           # nothing, or 16 to 128 characters
    # Read probe.authentication.key from this file instead.
    # key_file:                         # a path

bandwidth:
  # Every 10 s, what the kernel knows of TCP connections to members' hosts: sends nothing, opens none.
  # passive: true                       # true or false
  # UDP and TCP, open only while this node receives a capacity or throughput test. 0: the system chooses.
  # port: 7406                          # a whole number from 0 to 65535
  # true: `gossamer throughput` may fill the path to and from this node, 10 s at a time, 1 % of a day.
  # throughput: false                   # true or false

history:
  # About 15 MB a link in 30 days, dropped six hours at a time; last month is what people compare with.
  # retention: 30d                      # a duration from 6h to 3650d
  # A killed daemon loses at most this much history.
  # flush_period: 2s                    # a duration from 100ms to 1m
  # With less free than this, history pauses and says so; measuring goes on.
  # disk_free_min: 256MiB               # a size from 0B to 1TiB
  # Summaries wait this long for a leader, who shows the last 80 seconds.
  # spool_retention: 2m                 # a duration from 1m to 24h

raft:
  # Node names that found the group together, the same list on each; [] unless all hosts are made at once.
  # founders: []                        # a list, each a name of 1 to 64 letters, digits, '.', '_' or '-'
  # Above ten round trips and any pause of a busy host; two heartbeats are sent in this time.
  # election_timeout_min: 2s            # a duration from 200ms to 1m
  # At least a quarter above the minimum. After one to two timeouts a silent leader is replaced, a dead one sooner.
  # election_timeout_max: 3s            # a duration from 300ms to 2m
  # A dead voter is replaced after so long a silence.
  # voter_replace_after: 1m             # a duration from 10s to 24h

alerting:
  # Overrides by name: {link_loss: {hold_for: 1m, severity: critical, parameters: {loss_ratio: 5%}}}.
  # rules: {}                           # a mapping from rule names to {enabled, hold_for, keep_firing_for, severity, parameters}
  # [{name: ops, url: "https://…", headers: {}, timeout: 5s, send_resolved: true}], or URLs alone.
  # webhooks: []                        # a list, each a URL, or a mapping of {name, url, headers, timeout, send_resolved}
  # What still fires is sent again after this.
  # repeat_after: 4h                    # a duration from 1m to 30d

api:
  # true: leave, forget, ack … also from other hosts; anybody who reaches the port may.
  # allow_remote_changes: false         # true or false
  # How long a node waits for others when it answers for them.
  # fanout_timeout: 2s                  # a duration from 100ms to 1m
  # Web pages of these origins may call the JSON face from a browser.
  # allowed_origins: []                 # a list, each an origin like https://host:port
  # true: /metrics has series for each link that this node measures: state, loss, median round trip.
  # link_metrics: false                 # true or false

log:
  # trace, debug, info, warn, error or off.
  # level: info                         # one of trace, debug, info, warn, error, off
  # Single loggers: {io.gossamer.consensus: debug}.
  # levels: {}                          # a mapping, each value one of trace, debug, info, warn, error, off

debug:
  # Memory for membership's latest inputs, for `gossamer debug dump`: minutes of them. 400 B a member at least, or it stops. 0B: off.
  # flight_recorder: 1MiB               # a size from 0B to 64MiB

config:
  # Replace ${NAME} and ${NAME:-default} in this file's values with environment variables. $${ is a literal ${.
  # expand_env: false                   # true or false

plugins:
  # Directory of plug-in JARs, loaded at startup. Unset: no plug-ins.
  # directory:                          # a path
