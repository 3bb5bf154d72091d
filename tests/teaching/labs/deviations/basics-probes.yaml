- lab: basics-probes
  step: readiness
  name: another kind of probe
  do:
    - |
      apply
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
            - name: nginx
              image: nginx:1.27
              livenessProbe:
                periodSeconds: 3
                httpGet: {path: /, port: 80}
  shows: The Pod template has a probe, but not a readiness probe

- lab: basics-probes
  step: readiness
  name: a delay instead of a period
  do:
    - |
      apply
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
            - name: nginx
              image: nginx:1.27
              readinessProbe:
                initialDelaySeconds: 3
                httpGet: {path: /, port: 80}
  shows: The kubelet runs your probe every ten seconds

- lab: basics-probes
  step: liveness
  name: a TCP probe
  do:
    - |-
      kubectl patch deployment web -p '{"spec": {"template": {"spec": {"containers": [{"name": "nginx", "livenessProbe": {"tcpSocket": {"port": 80}}}]}}}}'
  shows: Your probe only tests whether the port accepts a connection

- lab: basics-probes
  step: liveness
  name: a stricter readiness probe
  do:
    - |-
      kubectl patch deployment web -p '{"spec": {"template": {"spec": {"containers": [{"name": "nginx", "readinessProbe": {"failureThreshold": 1}}]}}}}'
  shows: You changed the Deployment, but its template has no liveness probe

- lab: basics-probes
  step: startup
  name: the liveness probe is replaced
  do:
    - |
      apply
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: slow}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: slow}
        template:
          metadata:
            labels: {app: slow}
          spec:
            terminationGracePeriodSeconds: 1
            containers:
            - name: nginx
              image: nginx:1.27
              command: [sh, -c, sleep 20; exec nginx -g 'daemon off;']
              startupProbe:
                periodSeconds: 5
                failureThreshold: 12
                httpGet: {path: /, port: 80}
  shows: The template of slow has no liveness probe, so no probe restarts

- lab: basics-probes
  step: startup
  name: a more patient liveness probe
  do:
    - |
      apply
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: slow}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: slow}
        template:
          metadata:
            labels: {app: slow}
          spec:
            terminationGracePeriodSeconds: 1
            containers:
            - name: nginx
              image: nginx:1.27
              command: [sh, -c, sleep 20; exec nginx -g 'daemon off;']
              livenessProbe:
                periodSeconds: 3
                initialDelaySeconds: 60
                httpGet: {path: /, port: 80}
  shows: You gave the liveness probe more time, and slow has no startup

- lab: basics-probes
  step: startup
  name: the threshold as seconds
  do:
    - |
      apply
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: slow}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: slow}
        template:
          metadata:
            labels: {app: slow}
          spec:
            terminationGracePeriodSeconds: 1
            containers:
            - name: nginx
              image: nginx:1.27
              command: [sh, -c, sleep 20; exec nginx -g 'daemon off;']
              livenessProbe:
                periodSeconds: 3
                httpGet: {path: /, port: 80}
              startupProbe:
                periodSeconds: 10
                failureThreshold: 90
                httpGet: {path: /, port: 80}
  shows: Your startup probe allows more than two minutes

- lab: basics-probes
  step: startup
  name: a timeout as the time to start
  do:
    - |
      apply
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: slow}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: slow}
        template:
          metadata:
            labels: {app: slow}
          spec:
            terminationGracePeriodSeconds: 1
            containers:
            - name: nginx
              image: nginx:1.27
              command: [sh, -c, sleep 20; exec nginx -g 'daemon off;']
              livenessProbe:
                periodSeconds: 3
                httpGet: {path: /, port: 80}
              startupProbe:
                periodSeconds: 3
                timeoutSeconds: 90
                httpGet: {path: /, port: 80}
  shows: Your startup probe gives up in less than a minute

- lab: basics-probes
  step: requests
  name: a request instead of a limit
  do:
    - kubectl set resources deployment web --requests=cpu=100m,memory=128Mi
  shows: The Pod template has a memory request, but no memory limit

- lab: basics-probes
  step: requests
  name: the CPUs of both nodes
  do:
    - kubectl set resources deployment web --requests=cpu=6
    - kubectl set resources deployment web --limits=memory=128Mi
  shows: The Pod template still requests more CPU than one node has

- lab: basics-probes
  step: challenge
  name: a liveness probe
  do:
    - |-
      kubectl patch deployment shop -p '{"spec": {"template": {"spec": {"containers": [{"name": "hello-app", "livenessProbe": {"periodSeconds": 5, "httpGet": {"path": "/", "port": 8080}}}]}}}}'
  shows: The template of shop has a liveness probe

- lab: basics-probes
  step: challenge
  name: one failure is enough
  do:
    - |-
      kubectl patch deployment shop -p '{"spec": {"template": {"spec": {"containers": [{"name": "hello-app", "readinessProbe": {"periodSeconds": 15, "httpGet": {"path": "/", "port": 8080}}}]}}}}'
  shows: With your probe, a failing Pod can get requests for more than

- lab: basics-probes
  step: challenge
  name: a request as the maximum
  do:
    - kubectl set resources deployment shop --requests=memory=64Mi
  shows: The Pod template has a memory request, but no memory limit
