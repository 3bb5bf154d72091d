- lab: admin-quotas
  step: quota
  name: limits for what is reserved
  do:
    - kubectl create quota budget --hard=limits.cpu=400m,limits.memory=1Gi
  shows: Your quota counts CPU limits, which cap what containers use

- lab: admin-quotas
  step: quota
  name: requests for the most that is used
  do:
    - kubectl create quota budget --hard=cpu=400m,memory=1Gi
  shows: Your quota counts memory requests

- lab: admin-quotas
  step: quota
  name: the total of all teams
  do:
    - kubectl create quota budget --hard=requests.cpu=4000m,limits.memory=10Gi
  shows: Your quota gives this namespace the amount of all ten teams

- lab: admin-quotas
  step: defaults
  name: the whole quota for each container
  do:
    - |
      apply
      apiVersion: v1
      kind: LimitRange
      metadata: {name: defaults}
      spec:
        limits:
        - type: Container
          max: {memory: 256Mi}
          defaultRequest: {cpu: 400m}
          default: {memory: 128Mi}
  shows: With your default, one container uses up the CPU of the quota

- lab: admin-quotas
  step: defaults
  name: memory as a request
  do:
    - |
      apply
      apiVersion: v1
      kind: LimitRange
      metadata: {name: defaults}
      spec:
        limits:
        - type: Container
          max: {memory: 256Mi}
          defaultRequest: {cpu: 100m, memory: 128Mi}
  shows: Your 128Mi is a default request, but the quota counts memory limits

- lab: admin-quotas
  step: exceed
  name: exactly as many as fit
  do:
    - kubectl scale deployment web --replicas=4
  shows: All the replicas of web fit in the quota

- lab: admin-quotas
  step: priority
  name: a lower number as a higher rank
  do:
    - kubectl create priorityclass critical --value=-10
  shows: The class critical does not rank above reports, which has the priority

- lab: admin-quotas
  step: priority
  name: the class on reports
  do:
    - kubectl create priorityclass critical --value=1000
    - |-
      kubectl patch deployment reports -n shop -p '{"spec": {"template": {"spec": {"priorityClassName": "critical"}}}}'
  shows: You gave the class critical to reports

- lab: admin-quotas
  step: priority
  name: a default class
  do:
    - kubectl create priorityclass critical --value=1000 --global-default
  shows: A default class applies only to Pods that are created later, in

- lab: admin-quotas
  step: priority
  name: the class as a label
  do:
    - kubectl create priorityclass critical --value=1000
    - kubectl label deployment checkout -n shop priorityClassName=critical
  shows: You put critical in a label, which has no effect on priority

- lab: admin-quotas
  step: challenge
  name: the quota for each Pod
  do:
    - kubectl set resources deployment index -n search --requests=memory=200Mi
  shows: Three Pods with your memory setting request more than the quota allows

- lab: admin-quotas
  step: challenge
  name: a CPU request
  do:
    - kubectl set resources deployment index -n search --requests=cpu=100m
  shows: You gave the Pods a CPU request, but the quota of this

- lab: admin-quotas
  step: challenge
  name: a second quota
  do:
    - kubectl create quota more -n search --hard=requests.memory=1Gi
  shows: The namespace now has more than one quota
