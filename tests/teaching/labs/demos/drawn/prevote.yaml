hears no heartbeats: [etcd-1 timer running, etcd-2 timer reset]
falls behind: [etcd-1 cell absent, '! etcd-2 cell absent']
catches up: [etcd-0 cell committed, '! absent', '! uncommitted', '! conflicting']
