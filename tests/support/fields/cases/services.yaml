ports and selector:
  kind: Service
  given: &web
    web: &nginx {container: {image: "nginx:1.27", command: null}, pod: {nodeName: worker-1}}
    client: &client {pod: {nodeName: worker-2}}
  spec:
    selector: !optional {app: web}
    internalTrafficPolicy: !either [Cluster, Local]
    ipFamilies: !only [[IPv4], [IPv6]]
    ipFamilyPolicy: !only [SingleStack, RequireDualStack]
    ports:
    - name: !optional web
      port: !either [81, 82]
      targetPort: !optional 80
      protocol: !either [TCP, UDP]
      appProtocol: !optional http
  steps: [exec client wget -qO- x:81, get EndpointSlice ports.name ports.appProtocol]
  expect: [Welcome to nginx, "web:http"]
headless:
  kind: Service
  given: {web: {pod: {readinessGates: [{conditionType: Closed}]}}}
  spec: {selector: {app: web}, ports: &http [{port: 80}], clusterIP: !optional None, publishNotReadyAddresses: !optional true}
  steps: [exec web nslookup x.NAMESPACE.svc.cluster.local]
  expect: "Address: 10.244"
cluster IPs:
  kind: Service
  given: *web
  spec: {selector: {app: web}, ports: *http, clusterIP: 10.96.7.7, clusterIPs: !only [[10.96.7.7], [10.96.7.8]]}
  steps: [exec client wget -qO- 10.96.7.7]
  expect: Welcome to nginx
external name:
  kind: Service
  given: {client: {}}
  spec: {type: ExternalName, externalName: !either [kubernetes.default.svc.cluster.local, example.com]}
  steps: [exec client nslookup x.NAMESPACE.svc.cluster.local]
  expect: 'Address: 10.96.0.1\b'
node port and external IP:
  kind: Service
  alone: true
  given: {web: *nginx, client: {pod: {nodeName: worker-1, hostNetwork: true}}}
  spec:
    type: NodePort
    selector: {app: web}
    ports: [{port: 80, nodePort: !optional 30080}]
    externalIPs: !optional [192.0.2.1]
    externalTrafficPolicy: !either [Cluster, Local]
  steps: [exec client wget -qO- 172.18.0.3:30080 | grep title, exec client wget -qO- 192.0.2.1 | grep title]
  expect: Welcome.*\n.*Welcome
load balancer:
  kind: Service
  spec: {type: !optional LoadBalancer, ports: *http, loadBalancerClass: !either [null, example.com/other]}
  steps: [get Service status.loadBalancer.ingress.ip]
  expect: ^\d
load balancer with an address and no node ports:
  kind: Service
  alone: true
  spec: {type: LoadBalancer, ports: *http, loadBalancerIP: !optional 203.0.113.77, allocateLoadBalancerNodePorts: !optional false}
  steps: [get Service status.loadBalancer.ingress.ip spec.ports.nodePort]
  expect: ^203.0.113.77:$
session affinity:
  kind: Service
  given: &two
    a: &named {labels: {app: web}, container: {command: [httpd, -f, -h, /etc]}}
    b: *named
    client: {container: {command: [sh, -c, "sleep 4; for i in $(seq 10); do wget -qO- x/hostname; sleep 2; done; sleep 99"]}}
  spec: {selector: {app: web}, ports: *http, sessionAffinity: !optional ClientIP}
  steps: [wait 22, logs client]
  expect: &same ^(\w)(\n\1){9}$
session timeout:
  kind: Service
  given: *two
  spec:
    selector: {app: web}
    ports: *http
    sessionAffinity: ClientIP
    sessionAffinityConfig: {clientIP: {timeoutSeconds: !either [5, 1]}}
  steps: [wait 22, logs client]
  expect: *same
