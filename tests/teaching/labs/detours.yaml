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
