with only a warning: ['hostNetwork: true', baseline, 0 of 2 ready]
limits this namespace: [2/3]
the third fits: [3/3, 3 of 5 ready]
never stops a running Pod: [5/3]
chess server: 'Pod Security enforce: baseline'
they do not exist: 'current: 0'
three Pods are healthy: 3 of 5 ready
gets the same error: ['ReplicaFailure: FailedCreate']
Again, the reason: ['ReplicaFailure: FailedCreate']
After the tournament: [5 of 5 ready]
