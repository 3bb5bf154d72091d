restarts that timer: [timer reset, '! timer running']
heartbeats have stopped: [timer running, '! timer reset']
falls behind: [etcd-0 cell absent, 'etcd-1 terms [1, 2]']
entries that it missed: [etcd-0 cell committed, '! absent', '! uncommitted', '! conflicting']
