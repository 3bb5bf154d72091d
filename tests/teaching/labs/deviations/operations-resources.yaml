- lab: operations-resources
  step: raise-limit
  name: the request
  do:
    - kubectl set resources deployment catalog --requests=cpu=200m
  shows: A CPU request reserves CPU, but does not raise the

- lab: operations-resources
  step: raise-limit
  name: memory
  do:
    - kubectl set resources deployment catalog --limits=memory=512Mi
  shows: Memory and CPU have separate limits

- lab: operations-resources
  step: protect
  name: the limit
  do:
    - kubectl set resources deployment catalog --limits=cpu=2
  shows: A limit only caps what a container may use, and

- lab: operations-resources
  step: autoscale
  name: scaling by hand
  do:
    - kubectl scale deployment catalog --replicas=4
  shows: You set a fixed number of replicas

- lab: operations-resources
  step: autoscale
  name: millicores as a percentage
  do:
    - kubectl autoscale deployment catalog --cpu-percent=200 --min=1 --max=4
  shows: The target is a percentage of each Pod's CPU request

- lab: operations-resources
  step: challenge
  name: the other direction
  do:
    - 'kubectl patch hpa catalog -p ''{"spec": {"behavior": {"scaleUp": {"stabilizationWindowSeconds": 600}}}}'''
  shows: The window for scaleUp delays adding Pods, and not removing

- lab: operations-resources
  step: challenge
  name: scaling by hand
  do:
    - kubectl scale deployment catalog --replicas=7
  shows: You set the replicas by hand

- lab: operations-resources
  step: autoscale
  name: a percentage of one CPU
  do:
    - kubectl autoscale deployment catalog --cpu-percent=20 --min=1 --max=4
  shows: With a request of 400m, 20% is only 80m
