# The cases use the variables of a Service, so the cluster needs no DNS.
service-variables:
  objects: [{kind: Service, metadata: {name: my-web}, spec: {ports: [{name: http, port: 80}, {name: dns-udp, port: 53, protocol: UDP}]}}]
  script: env | grep ^MY_WEB | sort
service-links-are-off:
  objects: [&own {kind: Service, metadata: {name: web}, spec: {selector: {app: case}, ports: [{port: 80, targetPort: 8080}]}}]
  script: env | grep _SERVICE_ | sort
  spec: {enableServiceLinks: false}
another-pod:
  objects:
    - &web {kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}]}}
    - {kind: Service, metadata: {name: wrong}, spec: {selector: {app: web}, ports: [port: 80]}}
    - kind: Pod
      metadata: {name: server, labels: {app: web}}
      spec: {containers: [{name: web, script: hostname > /tmp/index.html; httpd -f -p 8080 -h /tmp, ports: [{name: http, containerPort: 8080}]}]}
  script: exec 2>&1; sleep 10; wget -qO- $WEB_SERVICE_HOST; wget -qO- $WEB_SERVICE_HOST/absent; wget -qO- $WRONG_SERVICE_HOST
no-endpoints: {objects: [*web], script: sleep 10; wget -qO- $WEB_SERVICE_HOST}
hairpin:
  objects: [*own]
  script: &call-self exec 2>&1; hostname > /tmp/index.html; httpd -p 8080 -h /tmp; sleep 30; wget -qO- $WEB_SERVICE_HOST; echo status $?; sleep 999
  steps: &called [log: status]
unready-endpoint: {objects: [*own], script: *call-self, spec: &unready {readinessGates: [conditionType: example.com/open]}, steps: *called}
unready-endpoint-is-published:
  objects: [{<<: *own, spec: {selector: {app: case}, publishNotReadyAddresses: true, ports: [{port: 80, targetPort: 8080}]}}]
  script: *call-self
  spec: *unready
  steps: *called
unknown-port-name: {objects: [*web], metadata: {labels: {app: web}}, script: *call-self, steps: *called}
terminating-endpoint-still-serves:
  objects: [*own]
  script: hostname > /tmp/index.html; httpd -p 8080 -h /tmp; trap 'sleep 10; wget -qO- $WEB_SERVICE_HOST; echo status $?; sleep 99' TERM; echo up; sleep 999 & wait
  spec: {terminationGracePeriodSeconds: 60}
  steps: [log: up, delete: {}, log: status]
headless:
  objects: [{<<: *own, spec: {selector: {app: case}, clusterIP: None}}]
  script: env | grep -c ^WEB_; hostname -f; sleep 999
  spec: {hostname: one, subdomain: web}
  steps: [log: one]
label-is-removed:
  objects: [*own]
  script: sleep 999
  steps: [ready: true, patch: {kind: Pod, metadata: {name: case, labels: {app: other}}}, sleep: 3]
containers-share-ports:
  script: exec 2>&1; sleep 5; wget -qO- 127.0.0.1:8080; nc 127.0.0.1 81; echo $?; httpd -f -p 8080
  spec:
    terminationGracePeriodSeconds: 2
    initContainers: [{name: sidecar, restartPolicy: Always, script: echo sidecar > /tmp/index.html; httpd -f -p 8080 -h /tmp}]
client-uses-the-wrong-address:
  objects:
    - {kind: Service, metadata: {name: api}, spec: {selector: {app: api}, ports: [{port: 80, targetPort: 8080}]}}
    - {kind: Pod, metadata: {name: api, labels: {app: api}}, spec: {containers: [{name: api, script: echo hello > /tmp/index.html; httpd -f -p 8080 -h /tmp}]}}
  script: exec 2>&1; sleep 10; wget -qO- http://localhost:8080; wget -qO- $API_PORT; wget -qO- http://$API_SERVICE_HOST:$API_SERVICE_PORT
service-is-created-after-the-pod:
  script: sleep 15; echo "host is ${DB_SERVICE_HOST:-unset}"; sleep 3600
  steps:
    - ready: true
    - create: {kind: Service, metadata: {name: db}, spec: {selector: {app: case}, ports: [port: 5432]}}
    - log: host is
init-container-waits-for-a-corrected-selector:
  objects:
    - {kind: Service, metadata: {name: web}, spec: {selector: {app: nginx}, ports: [port: 80]}}
    - {kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: nginx, image: "nginx:1.27"}]}}
  script: wget -qO- $WEB_SERVICE_HOST | grep '<title>'
  spec:
    initContainers: [{name: wait, script: echo waiting; until wget -q --spider $WEB_SERVICE_HOST 2>/dev/null; do sleep 3; done; echo reachable}]
  steps:
    - log: waiting
    - patch: {kind: Service, metadata: {name: web}, spec: {selector: {app: web}}}
    - finished: true
service-of-a-loopback-server:
  objects: [{kind: Service, metadata: {name: web}, spec: {selector: {app: case}, ports: [{port: 80, targetPort: 3000}]}}]
  script: exec 2>&1; echo hello > /tmp/index.html; httpd -p 127.0.0.1:3000 -h /tmp; sleep 20; wget -qO- 127.0.0.1:3000; wget -qO- $WEB_SERVICE_HOST; echo status $?; sleep 3600
  steps: [log: status]
service-variable-replaces-a-default:
  objects: [{kind: Service, metadata: {name: redis}, spec: {selector: {app: redis}, ports: [port: 6379]}}]
  script: exec 2>&1; port=${REDIS_PORT:-6379}; echo "using $port at $URL"; [ "$port" -gt 0 ]
  container: {env: [{name: URL, value: "redis://$(REDIS_SERVICE_HOST):$(REDIS_SERVICE_PORT)/0"}]}
node-port-with-two-ports:
  objects:
    - {kind: Service, metadata: {name: shop}, spec: {type: NodePort, selector: {app: shop}, ports: [{name: http, port: 8080, targetPort: 80}, {name: metrics, port: 9113}]}}
    - {kind: Pod, metadata: {name: shop, labels: {app: shop}}, spec: {containers: [{name: nginx, image: "nginx:1.27", ports: [containerPort: 8080]}]}}
  script: exec 2>&1; sleep 10; wget --spider $SHOP_SERVICE_HOST:$SHOP_SERVICE_PORT_HTTP; wget -qO- --post-data a=1 $SHOP_SERVICE_HOST:8080/; wget -O- $SHOP_SERVICE_HOST:$SHOP_SERVICE_PORT_METRICS/metrics
