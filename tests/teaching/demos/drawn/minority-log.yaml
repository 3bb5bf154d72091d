have the same log: &equal [etcd-0 cell committed, '! absent', '! uncommitted', '! conflicting']
No follower receives it: [etcd-0 cell uncommitted, etcd-1 cell absent, etcd-2 cell absent]
the same position: etcd-0 cell conflicting
the cell is hatched: etcd-0 cell conflicting
'**overwrites**': *equal
equal again: *equal
reaches all three logs: *equal
kubectl reports success: *equal
