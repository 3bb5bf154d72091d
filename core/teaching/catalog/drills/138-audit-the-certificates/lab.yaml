title: Audit the certificates
release: 0.3.0
about: Find a certificate that expires soon, renew it, and give the API server another name.
kind: task
domain: troubleshooting
difficulty: hard
minutes: 10
cluster_layout: kubeadm
workers: 1
variants:
  name, file, ca:
    - [apiserver-kubelet-client, apiserver-kubelet-client, ca]
    - [apiserver-etcd-client, apiserver-etcd-client, etcd/ca]
    - [front-proxy-client, front-proxy-client, front-proxy-ca]
    - [etcd-server, etcd/server, etcd/ca]
    - [etcd-peer, etcd/peer, etcd/ca]
  hours: [200, 300, 450]
