# Mistakes of beginners, and a part of what the terminal or the lesson must say. test_detour_feedback.py plays them.
- lab: 06-five-wanted
  step: What belongs to it
  name: delete the ReplicaSet
  do:
  - kubectl delete replicaset -l app=web
  shows: the Deployment web created it again
- lab: 06-five-wanted
  step: What belongs to it
  name: orphan
  do:
  - kubectl delete deploy web --cascade=orphan
  shows: that it created still exists
- lab: 06-five-wanted
  step: Delete one
  name: workload as a Pod
  do:
  - kubectl delete pod web
  shows: but that is a Deployment
- lab: 06-five-wanted
  step: Ask for five while it is dead
  name: wrong component
  do:
  - kill scheduler
  - kubectl scale deploy web --replicas=5
  shows: You stopped scheduler
  hides: Start it again
- lab: apps-network-policies
  step: allow
  name: swapped
  do:
  - |
    apply
    {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: api-from-web}, spec: {podSelector: {matchLabels: {app: web}}, ingress: [{from: [{podSelector: {matchLabels: {app: api}}}], ports: [{port: 5678}]}]}}
  shows: admits api to web
- lab: apps-network-policies
  step: namespaces
  name: two peers
  do:
  - |
    apply
    {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: api-from-monitor}, spec: {podSelector: {matchLabels: {app: api}}, ingress: [{from: [{podSelector: {matchLabels: {app: monitor}}}, {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ops}}}]}]}}
  shows: admits ops/debug, ops/monitor to api
- lab: apps-network-policies
  step: egress
  name: policy type
  do:
  - |
    apply
    {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web-to-api}, spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Ingress], egress: [{to: [{podSelector: {matchLabels: {app: api}}}], ports: [{port: 5678}]}]}}
  shows: Its egress rules have no effect
- lab: apps-jobs
  step: manual
  name: sales down
  do:
  - kubectl create job trial --from=cronjob/report
  shows: has failed. Deployment sales is scaled to 0
- lab: apps-jobs
  step: cronjob
  name: hourly
  do:
  - kubectl create cronjob report --image=busybox:1.37 --schedule='1 * * * *' -- date
  shows: means hourly, at minute 1
  hides: metadata
- lab: basics-pods
  step: run
  name: docker
  do:
  - docker run -d --name web nginx:1.27
  shows: You ran docker on the workstation
- lab: basics-pods
  step: exec
  name: kubectl inside
  do:
  - |-
    kubectl exec -it web -- sh
    kubectl get pods
    exit
  shows: this shell runs in a container
- lab: basics-pods
  step: exec
  name: on the workstation
  do:
  - nginx -s stop
  shows: not in a container of the cluster
- lab: basics-pods
  step: manifest
  name: run again
  do:
  - kubectl run db --image=postgres:17 --env=POSTGRES_PASSWORD=a
  shows: already existed
- lab: basics-pods
  step: challenge
  name: no password
  do:
  - kubectl run mysql --image=mysql:8.4
  shows: password option is not specified
  hides: MYSQL_ROOT_PASSWORD is not set
- lab: basics-deployments
  step: create
  name: dry run
  do:
  - kubectl create deployment hello --image=gcr.io/google-samples/hello-app:1.0 --replicas=3 --dry-run=client
  shows: only printed its result
- lab: basics-deployments
  step: scale
  name: not applied
  do:
  - 'sed -i ''s/replicas: .*/replicas: 4/'' hello.yaml'
  - kubectl get pods
  shows: ~/hello.yaml is only in that file
- lab: basics-deployments
  step: scale
  name: unchanged
  do:
  - kubectl apply -f hello.yaml
  shows: applying it changed nothing
- lab: basics-deployments
  step: scale
  name: scale the ReplicaSet
  do:
  - kubectl scale rs -l app=hello --replicas=4
  shows: deployment-controller has changed that to “3”
- lab: basics-deployments
  step: update
  name: edit a Pod
  do:
  - kubectl set image $(kubectl get pods -o name | head -1) hello-app=gcr.io/google-samples/hello-app:2.0
  shows: The template of the Deployment hello is unchanged
- lab: basics-deployments
  step: delete
  name: selector
  do:
  - kubectl delete pod -l name=hello
  shows: has the labels “name=hello”
- lab: basics-configuration
  step: variable
  name: unused ConfigMap
  do:
  - kubectl create configmap settings --from-literal=GREETING=hello
  shows: No Pod uses the ConfigMap settings
- lab: basics-configuration
  step: restart
  name: ConfigMap again
  do:
  - 'kubectl patch configmap settings -p ''{"data": {"GREETING": "salut"}}'''
  shows: still has the old value
- lab: basics-configuration
  step: change-file
  name: edit in the container
  do:
  - kubectl exec deploy/site -- sh -c 'echo We are closed > /usr/share/nginx/html/index.html'
  shows: Your command ran in a container
- lab: basics-configuration
  step: change
  name: set env
  do:
  - kubectl set env deploy/app GREETING=bonjour
  shows: this goal is about the ConfigMap settings
- lab: basics-services
  step: call
  name: curl outside
  do:
  - curl hello
  shows: The workstation is outside the cluster
- lab: basics-namespaces
  step: break
  name: no namespace
  do:
  - kubectl set image pod/web server=nginx:1.72
  shows: looked only in the namespace default
- lab: basics-probes
  step: readiness
  name: wrong port
  do:
  - kubectl patch deploy web --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/readinessProbe","value":{"httpGet":{"port":81},"periodSeconds":3}}]'
  shows: Nothing is listening on port 81
- lab: admin-rbac
  step: role
  name: wrong verb
  do:
  - kubectl create role pod-reader --verb=get --resource=pods
  shows: allows “get pods”
- lab: admin-rbac
  step: bind
  name: user
  do:
  - kubectl create rolebinding monitor --role=pod-reader --user=monitor
  shows: “list pods” for “User monitor”
- lab: admin-rbac
  step: group
  name: cluster-wide
  do:
  - kubectl create clusterrole service-reader --verb=list --resource=services
  - kubectl create clusterrolebinding support --clusterrole=service-reader --group=support
  shows: in all namespaces
- lab: admin-rbac
  step: challenge
  name: unbound
  do:
  - kubectl create sa deployer -n shop
  - kubectl create role release -n shop --verb=patch --resource=deployments
  shows: No binding grants it
- lab: admin-node-maintenance
  step: drain
  name: refused drain
  do:
  - kubectl drain worker-1
  shows: Your drain has not emptied the node worker-1
- lab: admin-node-maintenance
  step: budget
  name: strict budget
  do:
  - kubectl create pdb web --selector=app=web --min-available=2
  shows: evictions that it allows now is 0
- lab: 10-when-a-node-dies
  step: Pull the plug
  name: cordon
  do:
  - kubectl cordon worker-2
  shows: node/worker-2 is still running
- lab: admin-quotas
  step: quota
  name: old Pods stay
  do:
  - kubectl create quota budget --hard=requests.cpu=400m,limits.memory=1Gi
  shows: applies only to new Pods
- lab: apps-daemonsets
  step: tolerate
  name: wrong key
  do:
  - 'kubectl patch daemonset agent -p ''{"spec": {"template": {"spec": {"tolerations": [{"key": "db", "operator": "Exists"}]}}}}'''
  shows: placed on worker-1, and on no other
- lab: 01-who-talks-to-etcd
  step: Kill it, and ask
  name: etcd instead
  do:
  - kill etcd-0
  shows: about another component
- lab: 03-elections-and-terms
  step: Cut it off
  name: one link
  do:
  - partition etcd-0 etcd-1
  shows: etcd-0 ↔ etcd-1
- lab: 05-the-gatekeepers
  step: Nobody may do that
  name: as admin
  do:
  - kubectl create configmap a -n team
  shows: accepted your write to the ConfigMap a
- lab: operations-resources
  step: raise-limit
  name: memory instead
  do:
  - kubectl set resources deploy catalog --limits=memory=512Mi
  shows: throttled at its CPU limit
  hides: No process in the Pod
- lab: operations-static-pods
  step: create
  name: file only
  do:
  - kubectl run web --image=nginx --dry-run=client -o yaml > web.yaml
  - cp web.yaml /etc/kubernetes/manifests/
  shows: not on a node
- lab: operations-static-pods
  step: create
  name: ordinary Pod
  do:
  - kubectl run web --image=nginx
  shows: not a static one
- lab: operations-static-pods
  step: stop-scheduler
  name: mirror Pod
  do:
  - kubectl delete pod -n kube-system kube-scheduler-control-plane-1
  shows: only mirrors a static Pod
  hides: Check the name
- lab: admin-kustomize
  step: patch
  name: target
  do:
  - |
    $ cat >> ~/greeter/prod/kustomization.yaml <<EOF
    patches:
    - target: {kind: Deployment, name: prod-web}
      patch: |
        - {op: replace, path: /spec/template/spec/containers/0/readinessProbe/httpGet/port, value: 9090}
    EOF
  - kubectl apply -k ~/greeter/prod
  shows: 'name: prod-web” matches no object'
- lab: 01-who-talks-to-etcd
  step: challenge
  name: no Pods
  do: [kill controller-manager, kubectl create deployment stuck --image=nginx --replicas=3]
  shows: The Deployment stuck has no Pods
- lab: operations-resources
  step: autoscale
  name: scale by hand
  do: [kubectl scale deploy catalog --replicas=4]
  shows: about another kind of object
- lab: basics-services
  step: node-port
  name: tunnel
  do: [kubectl port-forward service/docs 8080:80 &]
  shows: only opens a tunnel
- lab: apps-storage-classes
  step: release
  name: a step on the way is no mistake
  do: [kubectl scale deployment ledger --replicas=0]
  shows: The volume has outlived
  hides: but this goal
- lab: 01-who-talks-to-etcd
  step: One order
  name: two bare pods
  do:
  - kubectl run hello-1 --image=nginx --labels=app=hello
  - kubectl run hello-2 --image=nginx --labels=app=hello
  - run 12s
  shows: directly, so no controller manages it
- lab: 10-when-a-node-dies
  step: Pull the plug
  name: powered off worker 1
  do:
  - kill node/worker-1
  - run 60s
  - kubectl get nodes
  shows: about node/worker-2
  hides: Start it again
- lab: 10-when-a-node-dies
  step: Wait for the others
  name: dead node pods need deleting
  do:
  - kubectl delete pods -l app=web --field-selector spec.nodeName=worker-2 --wait=false
  - run 20s
  shows: in its place
- lab: 10-when-a-node-dies
  step: delay
  name: tolerates not ready
  do:
  - 'kubectl patch deployment web -p ''{"spec": {"template": {"spec": {"tolerations": [{"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 600}]}}}}'''
  - run 30s
  shows: not when its heartbeats stop
  hides: unreachable
- lab: admin-cluster-upgrades
  step: kubelet
  name: forgot uncordon
  do:
  - kubectl drain control-plane-1 --ignore-daemonsets
  - |
    $ ssh control-plane-1 bash -e <<EOF
    apt-get install -y kubelet=1.38.0-1.1 kubectl=1.38.0-1.1
    apt-mark hold kubeadm kubelet kubectl
    systemctl daemon-reload
    systemctl restart kubelet
    EOF
  - run 10s
  shows: A cordoned node keeps its Pods
- lab: admin-cluster-upgrades
  step: worker
  name: kubeadm upgrades kubelet
  do:
  - kubectl drain worker-1 --ignore-daemonsets
  - |
    $ ssh worker-1 bash -e <<EOF
    sed -i s/v1.37/v1.38/ /etc/apt/sources.list.d/kubernetes.list
    apt-get update
    apt-mark unhold kubeadm kubelet
    apt-get install -y kubeadm=1.38.0-1.1
    kubeadm upgrade node
    systemctl restart kubelet
    EOF
  - kubectl uncordon worker-1
  - run 10s
  - kubectl get nodes
  shows: as its kubeletVersion
  hides: You last set
- lab: admin-kustomize
  step: patch
  name: applied base directory
  do:
  - |
    $ cat >> ~/greeter/prod/kustomization.yaml <<EOF
    patches:
    - target: {kind: Deployment, name: web}
      patch: |
        - op: replace
          path: /spec/template/spec/containers/0/readinessProbe/httpGet/port
          value: 9090
    EOF
  - kubectl apply -k ~/greeter/base
  - run 10s
  shows: outside that path, in ~/greeter/prod/kustomization.yaml
- lab: admin-quotas
  step: challenge
  name: quota applies per pod
  do:
  - kubectl describe quota team -n search
  - kubectl set resources deployment index -n search --requests=memory=200Mi
  - run 15s
  shows: exceeded quota
  hides: must specify
- lab: apps-daemonsets
  step: host-network
  name: dns default is cluster dns
  do:
  - 'kubectl patch daemonset agent -p ''{"spec": {"template": {"spec": {"hostNetwork": true, "dnsPolicy": "Default"}}}}'''
  - run 30s
  shows: its node's resolver
  hides: is placed on
- lab: apps-daemonsets
  step: new-node
  name: node object creates machine
  do:
  - |
    kubectl apply -f -
    apiVersion: v1
    kind: Node
    metadata:
      name: worker-3
  - run 20s
  - kubectl get nodes
  shows: no kubelet has reported
  hides: maximum number
- lab: apps-gateways
  step: match
  name: header match listed first
  do:
  - |
    apply
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: shop}
    spec:
      parentRefs: [{name: public, namespace: infra}]
      hostnames: [shop.example.com]
      rules:
        - matches:
            - headers: [{name: X-Channel, value: beta}]
            - path: {type: PathPrefix, value: /}
          backendRefs: [{name: canary, port: 80}]
        - backendRefs: [{name: shop, port: 80}]
  - run 10s
  shows: if it matches any one of
  hides: weight
- lab: apps-network-policies
  step: allow
  name: policy opens service port
  do:
  - |
    apply
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: api-from-web}
    spec:
      podSelector: {matchLabels: {app: api}}
      policyTypes: [Ingress]
      ingress:
      - from:
        - podSelector:
            matchLabels: {app: web}
        ports: [{protocol: TCP, port: 80}]
  - run 8s
  shows: No process in api listens on such a port
  hides: '5678'
- lab: apps-storage-classes
  step: challenge
  name: class name premuim
  do:
  - |
    kubectl apply -f -
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: premuim}
    provisioner: disk.csi.cluster-viz.dev
    reclaimPolicy: Retain
    allowVolumeExpansion: true
  - run 30s
  shows: No claim names the StorageClass premuim
- lab: basics-configuration
  step: change
  name: export writes to configmap
  do:
  - kubectl exec deployment/app -- sh -c 'export GREETING=bonjour; printenv GREETING'
  - kubectl exec deployment/app -- printenv GREETING
  shows: Your command ran in a container
- lab: basics-deployments
  step: create
  name: manifest never applied
  do:
  - $ kubectl create deployment hello --image=gcr.io/google-samples/hello-app:1.0 --replicas=3 --dry-run=client -o yaml > hello.yaml
  - $ cat hello.yaml
  - kubectl get pods
  shows: is only in that file
- lab: basics-namespaces
  step: save
  name: log spans restarts
  do:
  - $ mkdir -p ~/logs
  - $ kubectl logs orders -n shop -c worker | grep FATAL > ~/logs/crash.log
  - $ cat ~/logs/crash.log
  shows: only the log of its current run
  hides: previous
- lab: basics-services
  step: repair
  name: service label selects pods
  do:
  - kubectl describe service docs
  - kubectl label service docs app=docs --overwrite
  - run 3s
  shows: affect neither its selector
- lab: operations-slow-disks
  step: slow-all
  name: slow majority unseats leader
  do:
  - slow ANOTHER-FOLLOWER 5s
  - run 15s
  shows: still fast on etcd-2
- lab: basics-namespaces
  step: break
  name: another image in a Pod
  do:
  - kubectl set image pod/web -n shop server=nginx:1.73
  shows: needs “nginx:1.72”
  hides: create it again
- lab: basics-namespaces
  step: save
  name: default container
  do:
  - $ mkdir logs; kubectl logs orders -n shop --previous > logs/crash.log
  shows: the log of only one container
- lab: basics-services
  step: label
  name: annotation as a label
  do:
  - kubectl run extra --image=gcr.io/google-samples/hello-app:2.0
  - kubectl annotate pod extra track=preview app=hello
  shows: An annotation is not a label
- lab: 07-a-rollout-gone-wrong
  step: change-cause
  name: label as an annotation
  do:
  - kubectl label deployment web kubernetes.io/change-cause=approved
  shows: this goal reads an annotation
- lab: 08-where-does-it-run
  step: A label
  name: label on the Pod
  do:
  - kubectl label pod fast disk=ssd
  shows: in the Pod fast, but this goal is about another object
- lab: 03-elections-and-terms
  step: Cut it off
  name: kill as a partition
  do:
  - kill LEADER
  shows: No network link is partitioned
- lab: admin-cluster-upgrades
  step: join
  name: token without a join
  do:
  - $ ssh control-plane-1 kubeadm token create --print-join-command
  shows: Creating one adds no node
  hides: Start it again
- lab: admin-node-autoscaling
  step: grow
  name: fixed replicas
  do:
  - kubectl scale deployment photos --replicas=4
  - run 20s
  shows: no HorizontalPodAutoscaler exists
- lab: operations-image-builds
  step: push
  name: pushed during the back-off
  do:
  - run 100s
  - $ docker push -q registry.example.com/site:1
  shows: The last pull failed before
  hides: does not exist
- lab: operations-image-builds
  step: release
  name: not pushed
  do:
  - $ docker tag registry.example.com/site:1 registry.example.com/site:2
  - kubectl run site-new --image=registry.example.com/site:2
  shows: is on the workstation, but not on
- lab: operations-resources
  step: raise-limit
  name: request as a limit
  do:
  - kubectl set resources deployment catalog --requests=cpu=150m
  - run 10s
  shows: does not cap
- lab: operations-static-pods
  step: stop-scheduler
  name: stopped container
  do:
  - $ ssh control-plane-1 'crictl stop $(crictl ps -q --name kube-scheduler)'
  - run 10s
  shows: The kubelet restarts it
- lab: admin-cluster-setup
  step: failure
  name: waiting for a standby
  do:
  - $ ssh control-plane-1 poweroff
  - run 5s
  - kubectl create deployment web --image=nginx:1.27
  shows: control-plane-1 is powered off
  hides: Start it again
- lab: 10-when-a-node-dies
  step: 10
  name: waits for the eviction
  do:
  - >-
    kubectl patch deployment payments -p '{"spec": {"template": {"spec": {"tolerations": [{"key": "node.kubernetes.io/unreachable",
    "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 20}]}}}}'
  - run 8s
  - kill node/worker-3
  shows: "[x] The Pod template allows an eviction"
  hides: lacks a setting
