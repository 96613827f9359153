# Gossamer configuration reference: every key with its default. Set only the keys you want to change.
# An unknown key or invalid value is an error that names its line.
#
#   gossamer config check FILE     validate a file
#   gossamer config dump           show the effective values and where each comes from
#
# Flags override environment variables, which override this file. The variable for network.ports.http is
# GOSSAMER_NETWORK__PORTS__HTTP (two underscores between levels). There, write lists as a,b and mappings as
# k=v,k=v, or use inline YAML.
# Durations: 200ms 10s 1h30m 2w. Sizes: 512KiB 1.5GiB 10GB. Ratios: 0.05 or 5%.

node:
  # Must be unique in the mesh. Default: the host name without its domain.
  # name:                               # a name of 1 to 64 letters, digits, '.', '_' or '-'
  # Location, used to spread voters and probes. Set it when you have more than one site.
  # zone: ""                            # region/site/rack, one to three levels, or empty
  # Up to 16 tags, added as labels to alerts about this node: {role: db, owner: storage}.
  # tags: {}                            # a mapping, each value at most 64 characters
  # Default: /var/lib/gossamer for a service, else ~/.local/share/gossamer/NAME. Must be on a local file system.
  # data_dir:                           # a directory
  # The mesh forgets this node automatically when it goes away. Implies raft.never_vote.
  # ephemeral: false                    # true or false

network:
  # Mesh name. Nodes with a different name are rejected, which keeps staging and production apart.
  # cluster: gossamer                   # a name of 1 to 64 letters, digits, '.', '_' or '-'
  # Shared key that encrypts and authenticates gossip; the same on every node. Prefer secret_file.
  # secret: ""                          # empty, or 16 to 256 characters
  # Read network.secret from this file instead.
  # secret_file:                        # a path
  # Address to listen on. Empty: all addresses, or 127.0.0.1 without a secret.
  # bind: ""                            # an IP address or a host name, without a port
  # Address that other nodes connect to. Set it behind NAT or on a host with several addresses.
  # advertise: ""                       # an IP address or a host name, without a port
  # Seed nodes; every node can use the same list. Empty: start a new mesh.
  # join: []                            # a list, each HOST or HOST:PORT (IPv6: [ADDRESS]:PORT)
  ports:
    # Membership (UDP and TCP). For any of these ports, 0 picks a free one.
    # gossip: 7401                      # a whole number from 0 to 65535
    # STAMP reflector, RFC 8762 (UDP).
    # stamp: 7402                       # a whole number from 0 to 65535
    # Raft between voters (TCP).
    # raft: 7403                        # a whole number from 0 to 65535
    # gRPC API for commands and other nodes (TCP).
    # grpc: 7404                        # a whole number from 0 to 65535
    # Web UI, JSON API, metrics and health checks (TCP).
    # http: 7405                        # a whole number from 0 to 65535
  # Further source addresses of members that connect without TLS, such as a NAT gateway.
  # peer_sources: []                    # a list, each an IP address or CIDR range
  # Without a secret, listen beyond loopback, where any host can join and read. Also lets a node drop its secret.
  # allow_no_secret: false              # true or false

membership:
  # Interval between liveness checks. Must be the same on every node.
  # probe_period: 1s                    # a duration from 100ms to 1m
  # Time until a suspect node is marked unreachable when enough observers agree.
  # suspicion_min: 2s                   # a duration from 500ms to 5m
  # Time until a suspect node is marked unreachable when few observers agree.
  # suspicion_max: 12s                  # a duration from 500ms to 30m
  # Time until an unreachable node is marked dead and leaves the overlay. Its alert keeps firing.
  # unreachable_to_dead: 15s            # a duration from 1s to 24h
  # Interval between gossip rounds, rounded up to a multiple of probe_period / 8.
  # gossip_period: 125ms                # a duration from 50ms to 10s
  # Interval between state exchanges with one peer, which repair missed gossip.
  # anti_entropy_period: 10s            # a duration from 1s to 10m
  # Delay before alerting on a node stopped by SIGTERM. Set it above your slowest reboot.
  # stop_grace: 5m                      # a duration from 0s to 24h
  # How long dead nodes are retried, so that a partitioned mesh can heal.
  # forget_dead_after: 72h              # a duration from 1h to 30d
  # How long an ephemeral node may be stopped or unreachable. The leader's value applies.
  # forget_ephemeral_after: 1m          # a duration from 1s to 1h

probe:
  # Interval between probes on each link. Lengthened automatically to stay within budget_kbps.
  # period: 1s                          # a duration from 100ms to 5s
  # Replies after this count as late. Extended to 8 times the usual RTT on slow links.
  # timeout: 1s                         # a duration from 50ms to 10s
  # Largest mesh in which every node probes every other. Must be the same on every node.
  # full_mesh_max: 64                   # a whole number from 2 to 128
  # Links probed per node in larger meshes.
  # degree_max: 32                      # a whole number from 4 to 128
  # Packet loss at which a link is marked degraded.
  # degraded_loss_ratio: 0.05           # a ratio from 0.001 to 1, or a percentage
  # Length of one measurement window: the resolution of history and alerts.
  # window: 10s                         # a duration from 1s to 10s
  # Use kernel receive timestamps (Linux). Without them, host load inflates round-trip times.
  # kernel_stamps: true                 # true or false
  # DSCP of probes (RFC 2474): 0 is best effort, 46 is voice. Requires kernel_stamps.
  # dscp: 0                             # a whole number from 0 to 63
  # Other traffic classes to check periodically for loss and re-marking. Requires kernel_stamps.
  # classes: ef                         # a list, each ef, af11 to af43, cs1 to cs7, le, voice-admit or a DSCP from 0 to 63
  authentication:
    # STAMP authentication. Roll out each stage to all nodes before the next; see docs/security.md.
    # stage: off                        # one of off, accept, prefer, require
    # Key shared with outside STAMP senders. Empty: derived from network.secret. Prefer key_file.
    # key: ""                           # empty, or 16 to 128 characters
    # Read probe.authentication.key from this file instead.
    # key_file:                         # a path
  # Probe traffic in kbit/s, in and out. Half is for this node's own probes; peers pace theirs by their own budget.
  # budget_kbps: 180                    # a whole number from 10 to 10000
  reflector:
    # Sources that get a full 44-byte reply to a shorter TWAMP Light request. Others never get more bytes than they sent.
    # trusted_senders: []               # a list, each an IP address or subnet

bandwidth:
  # Read kernel statistics of existing TCP connections to members every 10 s. Sends no traffic.
  # passive: true                       # true or false
  # Open only while this node receives a capacity or throughput test (UDP and TCP). 0 picks a free port.
  # port: 7406                          # a whole number from 0 to 65535
  # Allow `gossamer throughput` to saturate paths to and from this node: 10 s per test, 1% of a day.
  # throughput: false                   # true or false

history:
  # How long 10-second rows are kept. 30 days take about 15 MB per link.
  # retention: 30d                      # a duration from 6h to 3650d
  # Interval between disk writes: the most history that a crash can lose.
  # flush_period: 2s                    # a duration from 100ms to 1m
  # Pause history, with a warning, when free disk space is below this. Probing continues.
  # disk_free_min: 256MiB               # a size from 0B to 1TiB
  # How long link summaries are queued while no leader is reachable.
  # spool_retention: 2m                 # a duration from 1m to 24h
  # How long minute and hour rollups, events and incidents are kept (13 months).
  # rollup_retention: 397d              # a duration from 1d to 3650d
  # How long a voter keeps rollups of other nodes' links.
  # replica_retention: 7d               # a duration from 1d to 90d
  # Disk budget; the finest, oldest data goes first. Unset: 4GiB plus twice the history found on upgrade.
  # disk_max:                           # a size from 16MiB to 16TiB

raft:
  # Nodes that form the first Raft group; the same list on each. Needed only if all hosts start at once.
  # founders: []                        # a list, each a name of 1 to 64 letters, digits, '.', '_' or '-'
  # Keep above ten round trips and the longest pause of a busy host. Two heartbeats are sent in this time.
  # election_timeout_min: 2s            # a duration from 200ms to 1m
  # At least 25% above the minimum. A silent leader is replaced after one to two timeouts.
  # election_timeout_max: 3s            # a duration from 300ms to 2m
  # Time until a dead voter is replaced.
  # voter_replace_after: 1m             # a duration from 10s to 24h
  # Keep this node out of the voters. Requires network.join.
  # never_vote: false                   # true or false

alerting:
  # Overrides by name: {link_loss: {hold_for: 1m, severity: critical, parameters: {loss_ratio: 5%}}}.
  # rules: {}                           # a mapping from rule names to {enabled, hold_for, keep_firing_for, severity, parameters}
  # [{name: ops, url: "https://…", headers: {}, timeout: 5s, send_resolved: true}], or URLs alone.
  # webhooks: []                        # a list, each a URL, or a mapping of {name, url, headers, timeout, send_resolved}
  # Interval between repeat notifications for an alert that is still firing.
  # repeat_after: 4h                    # a duration from 1m to 30d
  # E-mail, SMS, chat, pagers, monitoring systems and heartbeats: see docs/notifications.md. Share them with `gossamer config apply`.
  # receivers: []                       # a list, each a mapping of {name, type, ...}
  # Routing tree in Alertmanager's format. Empty: every receiver gets every alert.
  # route: {}                           # a mapping of {receiver, matchers, match, match_re, continue, group_by, group_wait, group_interval, repeat_interval, mute_time_intervals, active_time_intervals, escalate, routes}
  # Named times during which routes are muted or active.
  # time_intervals: []                  # a list, each a mapping of {name, time_intervals}
  # Alerts that mute others while they fire, in Alertmanager's format.
  # inhibit_rules: []                   # a list, each a mapping of {name, source_matchers, source_match, source_match_re, target_matchers, target_match, target_match_re, equal}
  # Your own rules, such as {name: atlantic, from: eu, to: us, rtt_above: 120ms, for: 2m}.
  # thresholds: []                      # a list, each a mapping of {name, rtt_above, loss_above, from, to, target, severity, for, keep_firing_for, labels}
  # How long a receiver may fail before the other receivers are alerted.
  # receiver_failing_after: 2m          # a duration from 0s to 24h
  # Address of the web UI, for links in messages and for single sign-on. Unset: that of the sending node.
  # external_url:                       # a URL
  opinion:
    # An OpenAI-compatible endpoint that is asked for a second opinion on each incident, such as http://localhost:11434/v1.
    # url:                              # a URL
    # Read alerting.opinion.url from this file instead.
    # url_file:                         # a path
    # The model to ask there.
    # model:                            # a model's name, of up to 100 characters
    # The endpoint's API key.
    # bearer_token:                     # text on one line
    # Read alerting.opinion.bearer_token from this file instead.
    # bearer_token_file:                # a path
    # Further incidents get no opinion.
    # requests_per_hour: 20             # a whole number from 1 to 1000
    # How long the model may take. No page waits for it.
    # timeout: 2m                       # a duration from 1s to 10m

api:
  # With authentication off, accept changes (leave, forget, ack …) from anyone who can reach the port.
  # allow_remote_changes: false         # true or false
  # How long a query waits for other nodes.
  # fanout_timeout: 2s                  # a duration from 100ms to 1m
  # Origins that may use the API from a browser. Include the public URL of a reverse proxy.
  # allowed_origins: []                 # a list, each an origin such as https://host:port
  # Export per-link series (state, loss, RTT) at /metrics.
  # link_metrics: false                 # true or false
  # Require TLS and a token on gRPC, HTTP, ingest and the web UI. Needs network.secret.
  # authentication: false               # true or false
  # Accept telemetry without a token or TLS from this host (local), or also from tracing.allow_from.
  # anonymous_ingest: off               # one of off, local, allow_from
  # Without authentication, let requests forwarded by a proxy on this host make changes.
  # trust_proxy: false                  # true or false
  # Write the local CLI's admin credential here, readable by the file's group, instead of in the data directory.
  # credential_file:                    # a path
  # Single sign-on to the web UI by OpenID Connect; see docs/sign-in.md.
  # oidc:                               # a mapping of {issuer, client_id, client_secret, roles, groups_claim, name_claim, scopes, trusted_audiences, label, session_lifetime, ca, ca_file}

log:
  # Default log level.
  # level: info                         # one of trace, debug, info, warn, error, off
  # Levels of individual loggers: {io.gossamer.control.raft: debug}.
  # levels: {}                          # a mapping, each value one of trace, debug, info, warn, error, off

debug:
  # Memory for recent membership inputs (`gossamer debug dump`). Needs 400 B per member. 0B disables it.
  # flight_recorder: 1MiB               # a size from 0B to 64MiB

config:
  # Replace ${NAME} and ${NAME:-default} in this file's values with environment variables. $${ is a literal ${.
  # expand_env: false                   # true or false
  # Directory of the files that the mesh-wide configuration may name, as in password_file. Unset: it may name none.
  # files_dir:                          # a path

plugins:
  # Directory of plug-in JARs, loaded at startup. Unset: no plug-ins.
  # directory:                          # a path

tracing:
  # Accept spans, logs and metrics from applications, and copies of kept traces from other nodes.
  # enabled: true                       # true or false
  # Also listen on 4317 (OTLP/gRPC), 4318 (OTLP/HTTP) and 9411 (Zipkin), where SDKs send by default.
  # standard_ports: false               # true or false
  # Networks that may send telemetry, such as a container bridge. This host always may.
  # allow_from: []                      # a list, each an address or network such as 172.17.0.0/16
  # Largest request after decompression. gRPC accepts at most 16MiB.
  # body_max: 16MiB                     # a size from 64KiB to 32MiB
  # When the write-ahead log is forced to the device: every second, or before each acknowledgement.
  # sync: interval                      # one of interval, always
  # How long spans and logs are stored after they arrive.
  # retention: 3d                       # a duration from 10s to 3650d
  # Disk budget of the trace store. The oldest data is deleted first.
  # disk_max: 2GiB                      # a size from 128MiB to 32GiB
  # Most OTLP metric series on this node that received a point in the last hour.
  # metric_series_max: 100000           # a whole number from 0 to 100000
  # Mesh size from which a lookup asks only the nodes that hold a trace. Use one value on all nodes.
  # directory_from_nodes: 32            # a whole number from 2 to 100000
  redact:
    # Mask passwords, tokens, cookies and keys before they are stored.
    # credentials: true                 # true or false
    # Attribute keys whose values are masked; * matches anything.
    # mask: []                          # a list, each text on one line
    # Attribute keys that are removed; * matches anything.
    # drop: []                          # a list, each text on one line
    # Regular expressions whose matches are masked in names, values and log text.
    # patterns: []                      # a list, each a regular expression
  keep:
    # How long traces that failed, were slow or crossed a faulty link are stored.
    # retention: 30d                    # a duration from 10s to 3650d
    # Most traces this node selects per minute for each of those reasons; 0 keeps only pinned traces.
    # per_minute: 600                   # a whole number from 0 to 10000
  forward:
    # Also send spans here, such as http://tempo:4318/v1/traces or http://zipkin:9411/api/v2/spans.
    # url:                              # a URL
    # With auto, a URL that ends in /spans gets Zipkin JSON and any other gets OTLP/HTTP.
    # format: auto                      # one of auto, otlp, zipkin
    # Forward every span, or only those of kept traces.
    # spans: all                        # one of all, kept
    # Headers of forwarded requests, such as Authorization.
    # headers: {}                       # a mapping, each value up to 4096 characters of printable ASCII
    # PEM certificates to trust for the forwarding URL.
    # ca_file:                          # a path
  # Attributes whose values Zipkin clients offer for completion.
  # autocomplete_keys: []               # a list, each text on one line
  # Measure a link's capacity (1.1 MB) when it could explain slow calls with large payloads.
  # measure_capacity: true              # true or false
  # Label sets of traces_spanmetrics_* and of traces_service_graph_* in /metrics; 0 turns both off.
  # span_metrics_max: 500               # a whole number from 0 to 5000
  alerts:
    # Raise service_errors, service_latency and service_absent alerts.
    # enabled: true                     # true or false
    # Six intervals form the window. Keep it above the exporters' batch delay, and the same on every node.
    # interval: 10s                     # a duration from 1s to 5m
    # How long a condition must hold to fire, and be over to resolve. Unset, it fires by the evidence and resolves after 1m.
    # for:                              # a duration from 0s to 24h
    # Severity of service alerts. Unset, it follows what users lose.
    # severity:                         # one of info, warning, critical
    # A service with fewer requests in the window raises no alert. Unset, it does once the evidence is enough.
    # requests_min:                     # a whole number from 1 to 1000000
    # Alert when more than this share of requests fails. Unset, that is 5%, or a smaller share that is far above the usual one.
    # error_ratio:                      # a ratio from 0 to 1, or a percentage
    # Alert when more than this share of requests is slow. Unset, that is 10%, or a smaller share that is very slow.
    # slow_ratio:                       # a ratio from 0 to 1, or a percentage
    # A longer request is slow. 0s: twice its operation's usual p95, and at least 50 ms above it.
    # latency: 0s                       # a duration from 0s to 24h
    # Thresholds per service: {checkout: {latency: 300ms, error_ratio: 1%}}.
    # services: {}                      # a mapping, each value a mapping of {error_ratio, slow_ratio, latency}
    # Send one notification for the service alerts of one incident.
    # group_by_cause: true              # true or false
    # The longest that a firing service alert waits for an analysis before its incident is sent without a cause.
    # cause_wait: 30s                   # a duration from 0s to 5m

tls:
  # Further names and addresses for this node's automatic certificate.
  # names: []                           # a list, each a DNS name or IP address
  api:
    # PEM certificate chain shown to API clients and browsers, instead of the automatic one.
    # cert_file:                        # a path
    # PEM private key of tls.api.cert_file.
    # key_file:                         # a path
  peer:
    # auto: refuse plaintext peers if there is a secret; required: the same, and do not start without one; optional: accept them.
    # mode: auto                        # one of auto, required, optional
    # PEM certificates of your own CA for peers.
    # ca_file:                          # a path
    # PEM certificate chain shown to peers, with the URI name urn:gossamer:node:ID.
    # cert_file:                        # a path
    # PEM private key of tls.peer.cert_file.
    # key_file:                         # a path
    # Accept peers with automatic certificates. Turn off once every node has a certificate of your CA.
    # trust_secret: true                # true or false

analysis:
  # How suspects are ranked; see docs/analysis.md.
  # localiser: statistical              # one of statistical, neural
  # A new RTT or jitter level that is steady for this long becomes the baseline.
  # adopt_after: 1h                     # a duration from 1m to 30d
  # Score each window with a random cut forest.
  # anomaly_scores: true                # true or false
  # Trace each probe flow in the background, so that alerts can name a router.
  # route_survey: true                  # true or false

host:
  # Sample this host's CPU, memory, disks and TCP every 10 s.
  # enabled: true                       # true or false
  # Where the host's /proc is mounted.
  # procfs: /proc                       # a path
  # Where the host's /sys is mounted, with its control groups.
  # sysfs: /sys                         # a path
  # The control group that stands for this host, where several hosts share a kernel.
  # cgroup: machine                     # machine, or a path such as /lxc/web
  # Discover this host's programs, changes and journal, and alert on its trouble. Turn it off on a second daemon.
  # watch: true                         # true or false
  # Where the host's root directory is mounted, with the file systems below it.
  # root: /                             # a path
  # Mount points that raise no alert: [/scratch, /mnt/*].
  # ignored_mounts: []                  # a list, each a name, where * stands for any text
  programs:
    # A server alerts once it has been listening for this long and has had clients.
    # established_after: 5m             # a duration from 6s to 24h
    # Programs that must run on this host, by name, command, unit or port: [nginx, cron.service, ":5432"].
    # expected: []                      # a list, each a name, where * stands for any text
    # Programs that raise no alert, named in the same way.
    # ignored: []                       # a list, each a name, where * stands for any text
  logs:
    # Follow the standard log files of this host's programs. `gossamer init` turns it on.
    # discover: false                   # true or false
    # Follow the systemd journal. auto: if this user may read it and host.watch is on.
    # journal: auto                     # one of auto, always, never
    # Log files to follow: [{path: /var/log/nginx/*.log, service: nginx}].
    # files: []                         # a list, each a mapping of {path, service, first_line, format, timezone, encoding}
    # Accept syslog over UDP and TCP here, from this host and tracing.allow_from.
    # syslog:                           # HOST or HOST:PORT (IPv6: [ADDRESS]:PORT)
    # The share of one core that reading and storing files, the journal and syslog may use over time.
    # cpu_percent: 25                   # a whole number from 1 to 100
    # Lines that match one of these LogQL queries are not stored. Their requests still count.
    # drop: []                          # a list, each a LogQL log query

docker:
  # Where the Docker helper writes. If it exists when the daemon starts, this host's containers are watched.
  # directory: /var/lib/gossamer-docker  # a path
  # Store the containers' logs.
  # logs: true                          # true or false
  # Workloads that raise no alert: [staging/*, default/buildkit].
  # ignored: []                         # a list, each PROJECT/SERVICE or default/CONTAINER, where * stands for any text

kubernetes:
  # The Kubernetes node that this daemon runs on. Unset: no cluster is watched. The Helm chart sets it.
  # node:                               # a node's name
  # Follow the containers' logs in this directory, usually /var/log/pods.
  # logs:                               # a path
  # Read the containers' metrics and the use of volumes from this node's kubelet.
  # kubelet: true                       # true or false
  # Scrape the pods and services that have the annotation prometheus.io/scrape.
  # annotations: true                   # true or false
  # Workloads that raise no alert: [ci/*, shop/load-test].
  # ignored: []                         # a list, each NAMESPACE/NAME, where * stands for any text

reports:
  # Availability objective for all links and targets.
  # availability: 0.999                 # a ratio from 0 to 1, or a percentage
  # An objective counts as met only if this share of the period was measured.
  # min_coverage: 0.95                  # a ratio from 0 to 1, or a percentage
  # Further objectives, for selected links or targets; see docs/history.md.
  # objectives: []                      # a list, each a mapping of {name, from, to, target, availability}
  # Reports sent through an e-mail receiver after each day, week or month.
  # schedules: []                       # a list, each a mapping of {name, every, receiver, format, from, to}
  # TrueType files for scripts that the bundled PDF font lacks.
  # fonts: []                           # a list, each a path

status_page:
  # Where this host serves the public status page, such as 127.0.0.1:7480. Unset: it serves none.
  # listen:                             # HOST or HOST:PORT (IPv6: [ADDRESS]:PORT)
  # The heading of the page.
  # title: Status                       # a name of up to 100 characters
  # The time zone of the page's days.
  # time_zone: UTC                      # a time zone such as Europe/Berlin
  # The targets that the page shows, each under a public name.
  # sites: []                           # a list, each a mapping of {name, target}
  # Plain text that is shown above the sites.
  # note:                               # text of at most 2000 characters

scale:
  # Largest mesh without relays and compact summaries. Use the same value on every node.
  # direct_max: 128                     # a whole number from 4 to 1000
  # Open gRPC connections that this node accepts, and calls that it serves at once.
  # connections_max: 2048               # a whole number from 64 to 65536

metrics:
  # How long every sample of a series is stored.
  # retention: 15d                      # a duration from 2h to 3650d
  # How long a few samples per series and hour are stored.
  # rollup_retention: 397d              # a duration from 2h to 3650d
  # Disk budget of the series store. The oldest samples are rolled up first.
  # disk_max: 4GiB                      # a size from 128MiB to 1024GiB
  # Most series on this node that received a sample in the last hour.
  # series_max: 200000                  # a whole number from 0 to 10000000
  # Most of those series that have the same job label.
  # series_per_job_max: 150000          # a whole number from 0 to 10000000
  # Longest time that a PromQL query may take.
  # query_timeout: 30s                  # a duration from 1s to 10m
  # Most samples that a query may hold in this node's memory. Samples that are only aggregated do not count.
  # query_samples_max: 4000000          # a whole number from 1000 to 1000000000
  # Stores that get every sample too, in the form of Prometheus' remote_write.
  # remote_write: []                    # a list, each a mapping of {name, url, remote_timeout, headers, send_native_histograms, write_relabel_configs, basic_auth, authorization, bearer_token, bearer_token_file, tls_config, proxy_url, no_proxy, proxy_from_environment}
  # How often this node records its own /metrics for PromQL, from its first span, call, sample or query on; 0s for never.
  # own_interval: 15s                   # a duration from 0s to 2m
  # Defaults of the scrape jobs, as in Prometheus' global section.
  # global:                             # a mapping of {scrape_interval, scrape_timeout, sample_limit, evaluation_interval, external_labels}
  # Programs to scrape, in the form of Prometheus' scrape_configs.
  # scrape_configs: []                  # a list, each a mapping of {job_name, nodes, scrape_interval, scrape_timeout, scheme, metrics_path, params, honor_labels, honor_timestamps, follow_redirects, sample_limit, basic_auth, authorization, bearer_token, bearer_token_file, tls_config, proxy_url, no_proxy, proxy_from_environment, static_configs, relabel_configs, metric_relabel_configs, dns_sd_configs, http_sd_configs, file_sd_configs, kubernetes_sd_configs}
  # The groups of Prometheus rule files, which `gossamer config apply` also takes as they are.
  # rule_groups: []                     # a list, each a mapping of {name, interval, query_offset, limit, labels, rules}
  # Service objectives, such as {service: checkout, target: 99.9%}.
  # objectives: []                      # a list, each a mapping of {service, target, latency, period, labels, annotations}

mirror:
  # Copy this node's series, host samples, changes, programs and last 15 minutes of logs to a partner.
  # enabled: true                       # true or false
  # Copy all logs and spans too.
  # everything: false                   # true or false
  # Disk budget of the copies that this node holds for others; 0B to hold none.
  # disk_max: 4GiB                      # a size from 0B to 1024GiB
  # Most traffic to the partner.
  # bytes_per_second_max: 4MiB          # a size from 16KiB to 1GiB
  # How long the partner may be away before another is chosen.
  # replace_after: 1m                   # a duration from 1s to 1d
  # How long a node may be away before its copy becomes this node's own data.
  # adopt_after: 1h                     # a duration from 5s to 30d

calls:
  # Start the helper that measures calls from this host's packets. It needs CAP_NET_RAW. The service, the chart and the Compose file start it separately.
  # observe: false                      # true or false
  # Where that helper writes its reports. With calls.observe, the default is calls in node.data_dir.
  # directory: /run/gossamer-calls      # a path
  # Ports whose packets are never read: [22, 8200]. The mesh's own ports are always excluded.
  # exclude_ports: []                   # a list, each a whole number from 1 to 65535
  # Packets a second that the helper reads. Above that it samples, and its figures are estimates.
  # budget: 25000                       # a whole number from 100 to 10000000
