- lab: apps-jobs
  step: fail
  name: the default limit
  do:
    - kubectl create job import --image=busybox:1.37 -- wget -qO- sales
  shows: The Job in the cluster has the default backoffLimit of 6

- lab: apps-jobs
  step: parallel
  name: only parallelism
  do:
    - |
      apply
      apiVersion: batch/v1
      kind: Job
      metadata: {name: resize}
      spec:
        parallelism: 2
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: resize
                image: busybox:1.37
                command: [sleep, "10"]
  shows: Your Job has parallelism, but no completions

- lab: apps-jobs
  step: parallel
  name: completions as rounds
  do:
    - |
      apply
      apiVersion: batch/v1
      kind: Job
      metadata: {name: resize}
      spec:
        completions: 2
        parallelism: 2
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: resize
                image: busybox:1.37
                command: [sleep, "10"]
  shows: Your Job ends after two successful Pods

- lab: apps-jobs
  step: overlap
  name: the policy Replace
  do:
    - |
      kubectl patch cronjob report -p '{"spec": {"concurrencyPolicy": "Replace"}}'
  shows: With Replace, the CronJob deletes a Job that is still running when

- lab: apps-jobs
  step: overlap
  name: the starting deadline
  do:
    - |
      kubectl patch cronjob report -p '{"spec": {"concurrencyPolicy": "Forbid", "startingDeadlineSeconds": 30}}'
  shows: startingDeadlineSeconds limits how late a run may start

- lab: apps-jobs
  step: overlap
  name: old Jobs remain
  do:
    - |
      kubectl patch cronjob report -p '{"spec": {"concurrencyPolicy": "Forbid", "jobTemplate": {"spec": {"activeDeadlineSeconds": 30}}}}'
    - run 60s
  shows: The CronJob skips its runs while an earlier Job is active

- lab: apps-jobs
  step: manual
  name: a Job of its own
  do:
    - kubectl create job trial --image=busybox:1.37 -- wget -qO- sales
  shows: The Job trial does not come from the CronJob, so it does

- lab: apps-jobs
  step: manual
  name: the trial before sales
  do:
    - kubectl create job trial --from=cronjob/report
    - run 40s
    - kubectl scale deployment sales --replicas=1
  shows: The Job trial has failed for good

- lab: apps-jobs
  step: challenge
  name: only parallelism
  do:
    - |
      apply
      apiVersion: batch/v1
      kind: Job
      metadata: {name: invoices}
      spec:
        parallelism: 3
        backoffLimit: 0
        activeDeadlineSeconds: 120
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: invoices
              image: busybox:1.37
              command: [echo, sent]
  shows: Your Job has parallelism, but no completions

- lab: apps-jobs
  step: challenge
  name: a deadline for each Pod
  do:
    - |
      apply
      apiVersion: batch/v1
      kind: Job
      metadata: {name: invoices}
      spec:
        completions: 3
        parallelism: 3
        backoffLimit: 0
        template:
          spec:
            restartPolicy: Never
            activeDeadlineSeconds: 120
            containers:
            - name: invoices
              image: busybox:1.37
              command: [echo, sent]
  shows: Your deadline is in the Pod template, so it limits each Pod

- lab: apps-jobs
  step: challenge
  name: Never as the retry limit
  do:
    - |
      apply
      apiVersion: batch/v1
      kind: Job
      metadata: {name: invoices}
      spec:
        completions: 3
        parallelism: 3
        activeDeadlineSeconds: 120
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: invoices
              image: busybox:1.37
              command: [echo, sent]
  shows: Your Job still allows retries
