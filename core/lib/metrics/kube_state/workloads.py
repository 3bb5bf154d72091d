"""The series of workloads, autoscalers and disruption budgets."""

from core.lib.metrics.kube_state.table import (
    CREATED,
    GENERATION,
    OBSERVED,
    OWNER,
    Metric,
    Table,
    condition_metric,
    listed,
    named,
    status_in,
    time_metric,
)

DESIRED = Metric("spec_replicas", "The desired number of Pods.", "spec.replicas")
EXISTING = Metric("status_replicas", "The number of Pods.", "status.replicas")
REPLICAS = (
    EXISTING,
    Metric("status_replicas_ready", "The number of ready Pods.", "status.readyReplicas"),
    Metric("status_replicas_available", "The number of available Pods.", "status.availableReplicas"),
    Metric("status_replicas_updated", "The number of Pods with the newest template.", "status.updatedReplicas"),
)
CONDITIONS = Metric(
    "status_condition",
    "The object's conditions.",
    status_in("status"),
    listed("status.conditions"),
    {"condition": "type"},
)

DEPLOYMENT = (
    *(CREATED, GENERATION, OBSERVED, DESIRED, *REPLICAS),
    Metric("spec_paused", "Whether the rollout is paused.", "spec.paused"),
    Metric("status_replicas_unavailable", "The number of unavailable Pods.", "status.unavailableReplicas"),
    CONDITIONS._replace(labels={"condition": "type", "reason": "reason"}),
)
REPLICA_SET = (
    *(OWNER, DESIRED, EXISTING),
    Metric("status_ready_replicas", "The number of ready Pods.", "status.readyReplicas"),
)
STATEFUL_SET = (
    *(CREATED, GENERATION, OBSERVED, DESIRED._replace(name="replicas"), *REPLICAS),
    Metric("status_current_revision", "The revision of the older Pods.", labels={"revision": "status.currentRevision"}),
    Metric("status_update_revision", "The revision of the newer Pods.", labels={"revision": "status.updateRevision"}),
)
DAEMON_SET = (
    *(CREATED, GENERATION, OBSERVED),
    Metric("status_desired_number_scheduled", "Nodes that should run the Pod.", "status.desiredNumberScheduled"),
    Metric("status_current_number_scheduled", "Nodes that run the Pod, and should.", "status.currentNumberScheduled"),
    Metric("status_updated_number_scheduled", "Nodes that run the newest template.", "status.updatedNumberScheduled"),
    Metric("status_number_misscheduled", "Nodes that run the Pod, but should not.", "status.numberMisscheduled"),
    Metric("status_number_ready", "Nodes with a ready Pod.", "status.numberReady"),
    Metric("status_number_available", "Nodes with an available Pod.", "status.numberAvailable"),
    Metric("status_number_unavailable", "Nodes that lack an available Pod.", "status.numberUnavailable"),
)
JOB = (
    *(CREATED, OWNER),
    Metric("status_active", "The number of pending and running Pods.", "status.active"),
    Metric("status_succeeded", "The number of Pods that succeeded.", "status.succeeded"),
    time_metric("status_start_time", "When the controller started the Job", "status.startTime"),
    time_metric("status_completion_time", "When the Job was completed", "status.completionTime"),
    condition_metric("complete", "Whether the Job is complete.", "Complete"),
    condition_metric("failed", "Whether the Job has failed.", "Failed"),
)
CRON_JOB = (
    Metric("spec_suspend", "Whether the CronJob is suspended.", "spec.suspend"),
    time_metric("status_last_schedule_time", "When a Job was last scheduled", "status.lastScheduleTime"),
    time_metric("status_last_successful_time", "When a Job last succeeded", "status.lastSuccessfulTime"),
)
AUTOSCALER = (
    Metric("spec_min_replicas", "The lowest number of Pods.", "spec.minReplicas"),
    Metric("spec_max_replicas", "The highest number of Pods.", "spec.maxReplicas"),
    Metric("status_current_replicas", "The current number of Pods.", "status.currentReplicas"),
    Metric("status_desired_replicas", "The number of Pods that the autoscaler chose.", "status.desiredReplicas"),
    CONDITIONS,
)
BUDGET = (
    Metric("status_current_healthy", "The number of healthy Pods.", "status.currentHealthy"),
    Metric("status_desired_healthy", "The lowest allowed number of healthy Pods.", "status.desiredHealthy"),
    Metric("status_expected_pods", "The number of Pods that the budget covers.", "status.expectedPods"),
    Metric("status_pod_disruptions_allowed", "The number of evictions that are allowed.", "status.disruptionsAllowed"),
)

TABLES = (
    Table("deployments.apps", "kube_deployment", named("deployment"), DEPLOYMENT),
    Table("replicasets.apps", "kube_replicaset", named("replicaset"), REPLICA_SET),
    Table("statefulsets.apps", "kube_statefulset", named("statefulset"), STATEFUL_SET),
    Table("daemonsets.apps", "kube_daemonset", named("daemonset"), DAEMON_SET),
    Table("jobs.batch", "kube_job", named("job_name"), JOB),
    Table("cronjobs.batch", "kube_cronjob", named("cronjob"), CRON_JOB),
    Table(
        "horizontalpodautoscalers.autoscaling",
        "kube_horizontalpodautoscaler",
        named("horizontalpodautoscaler"),
        AUTOSCALER,
    ),
    Table("poddisruptionbudgets.policy", "kube_poddisruptionbudget", named("poddisruptionbudget"), BUDGET),
)
