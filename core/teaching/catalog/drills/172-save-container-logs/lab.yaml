title: Save container logs
release: 0.3.0
about: Filter one container's log, and recover the log of a container that crashed.
kind: task
domain: observability
difficulty: easy
minutes: 5
workers: 1
variants:
  order1, order2, order3, order4: [1043, 2291, 3378, 4106, 5820, 6614, 7359]
  code: [3, 17, 42, 70]
---
apiVersion: v1
kind: Pod
metadata: {name: {{app}}}
spec:
  volumes: [{name: state, emptyDir: {}}]
  containers:
    - name: worker
      image: busybox:1.36
      command:
        - sh
        - -c
        - if [ -e /state/started ]; then echo INFO recovered; exec sleep infinity; fi; touch /state/started; echo FATAL cannot read order {{order4}}; exit {{code}}
      volumeMounts: [{name: state, mountPath: /state}]
    - name: api
      image: busybox:1.36
      command:
        - sh
        - -c
        - printf '%s order %s\n' INFO {{order1}} ERROR {{order2}} WARN {{order4}} ERROR {{order3}} INFO {{order2}}; exec sleep infinity
