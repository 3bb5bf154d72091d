- lab: operations-etcd-backup
  step: change
  name: scaling to zero
  do:
    - kubectl scale deployment shop --replicas=0
  shows: Scaling to zero removes only the Pods

- lab: operations-etcd-backup
  step: change
  name: a Deployment
  do:
    - kubectl create deployment late --image=nginx
  shows: You created a Deployment

- lab: operations-etcd-backup
  step: restore
  name: a new Deployment
  do:
    - kubectl create deployment shop --image=nginx --replicas=2
  shows: You created a new Deployment shop, and did not restore

- lab: operations-etcd-backup
  step: restore
  name: the old directory
  do:
    - ssh control-plane-1 etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored
    - ssh control-plane-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/
    - run 5s
    - ssh control-plane-1 mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
    - run 15s
  shows: The control plane has restarted, but etcd has not started

- lab: operations-etcd-backup
  step: challenge
  name: a repair by hand
  do:
    - kubectl create configmap prices --from-literal=tea=3
  shows: You changed a ConfigMap by hand

- lab: operations-etcd-backup
  step: challenge
  name: the restore comes first
  do:
    - ssh control-plane-1 etcdutl snapshot restore /opt/nightly.db --data-dir /var/lib/etcd-nightly
    - 'ssh control-plane-1 "sed -i ''s#path: /var/lib/etcd.*#path: /var/lib/etcd-nightly#'' /etc/kubernetes/manifests/etcd.yaml"'
    - run 20s
  shows: etcd no longer serves the damaged state, and no snapshot

- lab: operations-etcd-backup
  step: save
  name: an export as a snapshot
  do:
    - $ kubectl get all -A -o yaml > backup.db
    - $ scp backup.db control-plane-1:/opt/backup.db
    - $ ssh control-plane-1 etcdutl snapshot status /opt/backup.db -w table
  shows: not an export from kubectl
