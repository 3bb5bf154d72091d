- lab: apps-init-containers
  step: init
  name: an ordinary container
  do:
    - |
      apply
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            volumes:
            - {name: site, emptyDir: {}}
            containers:
            - name: nginx
              image: nginx:1.27
              volumeMounts:
              - name: site
                mountPath: /usr/share/nginx/html
            - name: download
              image: busybox:1.37
              command:
              - wget
              - -O
              - /site/index.html
              - http://content:5678
              volumeMounts:
              - {name: site, mountPath: /site}
  shows: You added an ordinary container

- lab: apps-init-containers
  step: init
  name: no mount
  do:
    - |
      apply
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            volumes:
            - {name: site, emptyDir: {}}
            containers:
            - name: nginx
              image: nginx:1.27
              volumeMounts:
              - name: site
                mountPath: /usr/share/nginx/html
            initContainers:
            - name: download
              image: busybox:1.37
              command:
              - wget
              - -O
              - /usr/share/nginx/html/index.html
              - http://content:5678
  shows: Your init container does not mount the volume site

- lab: apps-init-containers
  step: unblock
  name: a Service on port 80
  do:
    - kubectl expose deployment content --port=80 --target-port=5678
  shows: Your Service does not have the port that the URL names

- lab: apps-init-containers
  step: unblock
  name: a Service for the client
  do:
    - kubectl expose deployment web --port=5678
  shows: Your Service selects the Pods of web, which is the client here

- lab: apps-init-containers
  step: sidecar
  name: an ordinary init container
  do:
    - kubectl delete job export
    - |
      apply
      apiVersion: batch/v1
      kind: Job
      metadata: {name: export}
      spec:
        template:
          spec:
            restartPolicy: Never
            terminationGracePeriodSeconds: 3
            volumes: [{name: logs, emptyDir: {}}]
            containers:
              - name: export
                image: busybox:1.37
                command: [sh, -c, "echo exported > /logs/app.log; sleep 5"]
                volumeMounts: [{name: logs, mountPath: /logs}]
            initContainers:
              - name: shipper
                image: busybox:1.37
                command: [tail, -F, /logs/app.log]
                volumeMounts: [{name: logs, mountPath: /logs}]
  shows: shipper is an ordinary init container

- lab: apps-init-containers
  step: sidecar
  name: the restart policy of the Pod
  do:
    - kubectl delete job export
    - |
      apply
      apiVersion: batch/v1
      kind: Job
      metadata: {name: export}
      spec:
        template:
          spec:
            restartPolicy: OnFailure
            terminationGracePeriodSeconds: 3
            volumes: [{name: logs, emptyDir: {}}]
            containers:
              - name: export
                image: busybox:1.37
                command: [sh, -c, "echo exported > /logs/app.log; sleep 5"]
                volumeMounts: [{name: logs, mountPath: /logs}]
              - name: shipper
                image: busybox:1.37
                command: [tail, -F, /logs/app.log]
                volumeMounts: [{name: logs, mountPath: /logs}]
  shows: shipper is still an ordinary container

- lab: apps-init-containers
  step: debug
  name: no target
  do:
    - $ kubectl debug $(kubectl get pods -l app=content -o name) --image=busybox:1.37 --profile=general -i -- ps
  shows: Your ephemeral container has no target, so it sees only its own

- lab: apps-init-containers
  step: challenge
  name: cache as an ordinary container
  do:
    - |
      kubectl patch deployment kiosk --type=json -p '[{"op": "move", "from": "/spec/template/spec/initContainers/1", "path": "/spec/template/spec/containers/0"}]'
  shows: cache is now an ordinary container

- lab: apps-init-containers
  step: challenge
  name: wait as a sidecar
  do:
    - |
      kubectl patch deployment kiosk --type=json -p '[{"op": "add", "path": "/spec/template/spec/initContainers/0/restartPolicy", "value": "Always"}]'
  shows: wait is now a sidecar
