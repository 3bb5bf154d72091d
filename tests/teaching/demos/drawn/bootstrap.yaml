CoreDNS has a Deployment: [Deployment coredns, DaemonSet kube-proxy, "! kube-apiserver"]
existing iptables rules: [DNAT, requests]
a third Pod starts: 3 of 3 ready
