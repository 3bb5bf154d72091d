the followers copy it: [etcd-0 cell committed, '! absent', '! uncommitted', '! conflicting']
still succeeds: [etcd-1 cell absent, '! etcd-2 cell absent', '! uncommitted']
no follower confirms it: etcd-0 cell uncommitted
the new majority committed it: [etcd-1 cell committed, '! uncommitted']
has all the data: [etcd-0 cell committed, '! etcd-0 cell absent']
