completions:
  kind: Job
  container: {command: !either [[sleep, "3"], ["true"]]}
  spec:
    parallelism: !optional 2
    completions: !either [3, 2]
    completionMode: !optional Indexed
    suspend: !either [false, true]
    managedBy: !either [null, example.com/other]
    ttlSecondsAfterFinished: !optional 10
  steps: [get Job status.active, wait 9, get Job status.completedIndexes, wait 10, get Job metadata.name]
  expect: ^2\n0-2\n\Z
deadline:
  kind: Job
  spec: {activeDeadlineSeconds: !optional 3}
  steps: &result [wait 5, &reasons get Job status.conditions.reason]
  expect: DeadlineExceeded
back-off limit:
  kind: Job
  container: &failing {command: [sh, -c, exit 42]}
  spec: {backoffLimit: !optional 0}
  steps: *result
  expect: BackoffLimitExceeded
failed indexes:
  kind: Job
  container: *failing
  spec: {completionMode: Indexed, completions: 2, backoffLimitPerIndex: !either [0, 5], maxFailedIndexes: !optional 0}
  steps: *result
  expect: MaxFailedIndexesExceeded
manual selector:
  kind: Job
  labels: {app: x, tier: web}
  spec: {manualSelector: !only [true, false], selector: {matchLabels: {app: x, tier: !optional web}}}
  steps: [relabel tier, wait 3, get Pod metadata.ownerReferences.controller]
  expect: ^ True$
failure policy for exit codes:
  kind: Job
  container: *failing
  pod: {initContainers: [{name: i, image: "busybox:1.36"}]}
  spec:
    podFailurePolicy:
      rules:
      - action: !either [FailJob, Count]
        onExitCodes: {containerName: !either [c, i], operator: !either [In, NotIn], values: !either [[42], [1]]}
  steps: *result
  expect: PodFailurePolicy
failure policy for conditions:
  kind: Job
  spec:
    podFailurePolicy:
      rules: [{action: FailJob, onPodConditions: [{type: !either [DisruptionTarget, Other], status: !either ["True", "False"]}]}]
  steps: [evict x, wait 5, *reasons]
  expect: PodFailurePolicy
replacement policy:
  kind: Job
  pod: {terminationGracePeriodSeconds: 30}
  spec: {podReplacementPolicy: !optional Failed}
  steps: [evict x, wait 15, get Pod status.phase]
  expect: ^Running$
success policy:
  kind: Job
  container: {command: [sh, -c, sleep $((JOB_COMPLETION_INDEX * 99))]}
  spec:
    completionMode: Indexed
    completions: 2
    successPolicy: {rules: [{succeededIndexes: !either [0-1, "1"], succeededCount: !optional 1}]}
  steps: *result
  expect: SuccessPolicy
schedule:
  kind: CronJob
  jobTemplate: {metadata: !optional {labels: {copied: label}}}
  spec:
    schedule: !either ["* 9 * * *", "* 8 * * *"]
    timeZone: !optional Asia/Tokyo
    suspend: !either [false, true]
    concurrencyPolicy: !optional Forbid
  steps: [wait 120, get Job metadata.labels.copied]
  expect: ^label$
starting deadline:
  kind: CronJob
  spec: {suspend: true, startingDeadlineSeconds: !either [30, 10]}
  steps: [wait 75, "patch KIND/x spec: {suspend: false}", wait 2, get Job status.active]
  expect: ^1$
history of successes:
  kind: CronJob
  container: {command: !either [["true"], [sleep, "999"]]}
  spec: {successfulJobsHistoryLimit: !optional 1}
  steps: [wait 125, get Job status.succeeded]
  expect: ^1$
history of failures:
  kind: CronJob
  jobTemplate:
    spec:
      backoffLimit: 0
      template: {spec: {restartPolicy: Never, containers: [{name: c, image: "busybox:1.36", command: ["false"]}]}}
  spec: {failedJobsHistoryLimit: !optional 2}
  steps: [wait 125, get Job status.failed]
  expect: ^1 1$
