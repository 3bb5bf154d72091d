# Both sides have the members etcd-0, etcd-1 and etcd-2, of which etcd-1 leads. One API server uses only etcd-0, as with
# kubeadm. A step names a method of both sides and its arguments. `expect` has what differs from `healthy`.
healthy: {write: ok, read: ok, livez: ok, readyz: ok, member: healthy, exits: none}

faults:
  lost-leader:
    title: The leader is killed
    steps: [kill etcd-1]
  frozen-leader:
    title: The leader is frozen
    steps: [freeze etcd-1]
  lost-quorum:
    title: The other two members are killed
    steps: [kill etcd-1, kill etcd-2]
    expect: &without-etcd
      write: timeout
      read: timeout
      livez: etcd
      readyz: etcd, etcd-readiness
      member: unhealthy
      exits: &both controller-manager, scheduler
  lost-member:
    title: The local member is killed
    steps: [kill etcd-0]
    expect: *without-etcd
  frozen-member:
    title: The local member is frozen
    steps: [freeze etcd-0]
    expect: *without-etcd
  slow-member:
    title: An fsync of the local member takes 500 ms
    steps: [slow_disk etcd-0]
    expect: {write: slow}
  slow-follower:
    title: An fsync of the other follower takes 500 ms
    steps: [slow_disk etcd-2]
  no-space:
    title: The database is full
    steps: [fill]
    expect: {write: no space, member: unhealthy, exits: *both}
    real: {member: healthy}
    because: etcdctl 3.4 ignores alarms, and the simulator follows 3.6
  lost-api-server:
    title: The API server is killed
    steps: [kill apiserver]
    expect: {write: refused, read: refused, livez: refused, readyz: refused, exits: *both}
  frozen-api-server:
    title: The API server is frozen
    steps: [freeze apiserver]
    expect: {write: no handshake, read: no handshake, livez: timeout, readyz: timeout, exits: *both}
  serving-certificate:
    title: The API server's certificate expires
    expires: apiserver
    expect: {write: x509, read: x509}
  etcd-client-certificate:
    title: The API server's client certificate for etcd expires
    expires: apiserver-etcd-client
  peer-certificate:
    title: The local member's peer certificate expires
    expires: etcd-peer
  scheduler-certificate:
    title: The scheduler's certificate expires
    expires: scheduler.conf
    expect: {exits: scheduler}
  webhook-ignore:
    title: A webhook for all resources hangs, with `Ignore`
    steps: [hang_webhook Ignore]
    expect: {write: slow, exits: *both}
  webhook-fail:
    title: A webhook for all resources hangs, with `Fail`
    steps: [hang_webhook Fail]
    expect: {write: webhook error, exits: *both}
  restore:
    title: The ConfigMap is deleted, and one member starts from a snapshot
    steps: [save_snapshot, delete_marker, stop_all, restore snapshot, start_first_node]
  restore-database:
    title: One member starts from a restore of `member/snap/db`
    steps: [stop_all, restore database, start_first_node]
  force-new-cluster:
    title: One member starts with `--force-new-cluster`
    steps: [stop_all, force_new_cluster, start_first_node]
