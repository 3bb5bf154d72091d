the shop has no Pod: 'controller-manager: has no ReplicaSet yet'
creates the missing Pod: ['(1) watch: ReplicaSet added', (2) create Pod, (3) stored]
waits for the scheduler: 'scheduler: 1 Pod has no node yet'
reports their status: ['(1) watch: Pod added', (2) update status]
created a ReplicaSet: [Deployment shop, ReplicaSet shop-, Pending]
has no room: [filtered out, Insufficient cpu]
the emptier node wins: [bound to worker-3, passes the filters, free resources]
pulls the image: is being pulled
readiness probe passes: ['readinessProbe: passes', succeeded]
ready endpoint: [EndpointSlice shop-, 1 of 1 ready]
writes iptables rules: [Rules that kube-proxy wrote last, Service shop, Pod on this node]
