the shop has no Pod: ["replicas: 1", no endpoints]
created a ReplicaSet: [Deployment shop, ReplicaSet shop-, Pending]
has no room: [filtered out, Insufficient cpu]
the emptier node wins: [bound to worker-3, passes the filters, free resources]
pulls the image: is being pulled
readiness probe passes: ['readinessProbe: passes', succeeded]
ready endpoint: [EndpointSlice shop-, 1 of 1 ready]
writes iptables rules: [written by kube-proxy, DNAT, Pod on worker-3]
