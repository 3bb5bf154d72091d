have a gap: ['etcd-1 terms [1, 3]', 'etcd-2 terms [1, 3]']
