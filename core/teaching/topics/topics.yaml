# The learning path: its topics in teaching order. After a change to `title` or `about`, run `make messages`.
#
#   week           of the 12-week course
#   documentation  a page on kubernetes.io
#   core           the items that Continue follows, in order; the others are further practice
#   added          the labs that its core has gained, each with the release. They are further practice for a learner or a
#                  class that has another core lab in an edition whose `release` is earlier.
#   subjects       what the topic teaches
#     taught       by lab, the ids of the steps in which the learner uses or observes it; a study link opens the first
#     competency   what its exercises test: a key of `drills.curricula.COMPETENCIES`
#     repair       what its drills test in addition
#     terms        what those steps must contain, and what the search matches; a kind also stands for its short names
#   tasks, drills  each with its subjects, the main one first; a subject can belong to an earlier topic

pods:
  title: Pods and kubectl
  about: Run a container, read its logs, and find objects in any namespace.
  week: 1
  documentation: https://kubernetes.io/docs/concepts/workloads/pods/
  core: [basics-pods, basics-namespaces, save-container-logs]
  demos: [crash]
  labs: [intro-how-kubernetes-works, basics-pods, basics-namespaces]
  tasks:
    save-container-logs: [logs, queries]
    report-usage-and-errors: [usage, logs]
  subjects:
    pods:
      taught: {basics-pods: [crash, exec, run]}
      competency: debugging
      terms: [Pod, container, command, CrashLoopBackOff, exec, describe]
    namespaces:
      taught: {basics-namespaces: [find]}
      terms: [Namespace]
    logs:
      taught: {basics-namespaces: [previous, field]}
      competency: logs
      terms: [logs, exit code]
    queries:
      taught: {basics-namespaces: [field, usage]}
      competency: monitoring
      terms: [JSONPath, custom-columns, sort-by, jq]
    usage:
      taught: {basics-namespaces: [usage]}
      competency: monitoring
      terms: [top, metrics]
    image-pulls:
      taught: {basics-namespaces: [repair]}
      competency: debugging
      terms: [Event, ImagePullBackOff, ErrImagePull]

deployments:
  title: Deployments
  about: Keep several replicas running, update them, and roll back.
  week: 1
  documentation: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
  core: [basics-deployments, release-never-arrives]
  demos: [rollout]
  labs: [basics-deployments]
  drills:
    release-never-arrives: [image-pulls, updates]
    container-has-no-log: [pods]
  subjects:
    deployments:
      taught: {basics-deployments: [create, scale]}
      competency: workload-types
      terms: [Deployment, ReplicaSet, replicas, scale]
    updates:
      taught: {basics-deployments: [update, rollback]}
      competency: rollouts
      terms: [rollout, rolling update, rollback]

services:
  title: Services
  about: Give a group of Pods one address and one name.
  week: 2
  documentation: https://kubernetes.io/docs/concepts/services-networking/service/
  core: [basics-services, publish-a-web-server, service-unreachable]
  demos: [packet]
  labs: [basics-services]
  tasks:
    publish-a-web-server: [services, deployments]
  drills:
    service-unreachable: [selectors]
    connections-refused: [services]
    some-answers-are-wrong: [selectors]
  subjects:
    services:
      taught: {basics-services: [expose, manifest]}
      competency: services
      repair: network-troubleshooting
      terms: [Service, ClusterIP, targetPort, expose]
    selectors:
      taught: {basics-services: [repair, label]}
      competency: services
      repair: network-troubleshooting
      terms: [EndpointSlice, Endpoints, label, selector]
    service-names:
      taught: {basics-services: [dns]}
      competency: coredns
      repair: network-troubleshooting
      terms: [DNS, FQDN, nslookup]
    node-ports:
      taught: {basics-services: [node-port]}
      competency: services
      repair: network-troubleshooting
      terms: [Service, NodePort, LoadBalancer, lb]

configuration:
  title: ConfigMaps and Secrets
  about: Pass settings and passwords to a container as variables or files.
  week: 2
  documentation: https://kubernetes.io/docs/concepts/configuration/configmap/
  core: [basics-configuration, configure-with-a-configmap, replacement-does-not-start]
  demos: [config-change]
  labs: [basics-configuration]
  tasks:
    configure-with-a-configmap: [mounted-files, variables]
    move-a-password-to-a-secret: [secrets]
  drills:
    replacement-does-not-start: [variables]
    database-exits: [secrets, logs]
    stuck-in-container-creating: [secrets]
    container-never-starts: [image-pulls, secrets]
    server-misses-its-files: [mounted-files]
    logins-fail-after-rotation: [restarts, secrets]
    edit-never-arrives: [mounted-files]
    correct-password-refused: [secrets]
  subjects:
    variables:
      taught: {basics-configuration: [variable]}
      competency: configmaps
      terms: [ConfigMap, env, environment variable]
    restarts:
      taught: {basics-configuration: [restart]}
      terms: [rollout restart]
    mounted-files:
      taught: {basics-configuration: [mount, sub-path]}
      competency: configmaps
      terms: [ConfigMap, volumeMounts, subPath]
    secrets:
      taught: {basics-configuration: [secret, decode]}
      competency: secrets
      terms: [Secret, base64, defaultMode, immutable]

probes:
  title: Probes and limits
  about: Detect a container that does not work, and limit what it can use.
  week: 3
  documentation: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
  core: [basics-probes, operations-quality-of-service, add-health-probes, running-but-not-ready]
  added: {operations-quality-of-service: 0.6.0}
  demos: [health-checks]
  labs: [basics-probes, operations-quality-of-service]
  tasks:
    add-health-probes: [liveness, readiness]
    report-on-pod-resources: [usage, limits, quality-of-service]
  drills:
    running-but-not-ready: [readiness]
    exit-code-137: [limits]
    never-finishes-starting: [liveness]
    server-keeps-restarting: [pods, liveness]
  subjects:
    readiness:
      taught: {basics-probes: [readiness, unready]}
      competency: probes
      terms: [readinessProbe, probes, health check]
    liveness:
      taught: {basics-probes: [liveness, startup, readiness]}
      competency: probes
      terms: [livenessProbe, startupProbe, probes, health check]
    limits:
      taught: {basics-probes: [limits]}
      competency: resources
      terms: [limits, memory, OOMKilled]
    requests:
      taught: {basics-probes: [requests]}
      competency: resources
      terms: [requests, CPU]
    quality-of-service:
      taught: {operations-quality-of-service: [classes, guaranteed]}
      competency: resources
      terms: [QoS, Guaranteed, Burstable, BestEffort]
    evictions:
      taught: {operations-quality-of-service: [pressure, taint, storage]}
      competency: resources
      terms: [MemoryPressure, DiskPressure, eviction, ephemeral-storage]
    resizing:
      taught: {operations-quality-of-service: [resize]}
      competency: resources
      terms: [resize, in place]

storage:
  title: Storage
  about: Keep data when a Pod is replaced, even on another node.
  week: 3
  documentation: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
  core: [basics-volumes, apps-storage-classes, apps-projected-volumes, expand-a-volume, application-with-storage-waits]
  demos: [moving-data]
  labs: [basics-volumes, apps-storage-classes, apps-projected-volumes]
  tasks:
    expand-a-volume: [expansion, reclaiming]
    change-the-default-storage-class: [storage-classes]
    serve-files-from-a-local-disk: [local-volumes, volumes]
    move-a-volume: [reclaiming]
  drills:
    application-with-storage-waits: [storage-classes]
    data-vanishes: [volumes]
    claim-does-not-bind: [claims]
    update-hangs: [volumes, updates]
    pending-after-scale-down: [claims]
    reinstalled-application-waits: [reclaiming]
    pods-keep-being-replaced: [evictions, limits, volumes]
  subjects:
    volumes:
      taught: {basics-volumes: [mount, restart, replace, claim]}
      competency: volumes
      terms: [volumes, emptyDir, access mode, RWO, RWX]
    claims:
      taught: {basics-volumes: [claim, mount]}
      competency: persistent-volumes
      terms: [PersistentVolumeClaim, PersistentVolume]
    reclaiming:
      taught: {apps-storage-classes: [rebind, retain, release]}
      competency: persistent-volumes
      terms: [PersistentVolume, PersistentVolumeClaim, reclaim policy, Retain]
    local-volumes:
      taught: {apps-storage-classes: [local]}
      competency: persistent-volumes
      terms: [PersistentVolume, nodeAffinity]
    expansion:
      taught: {apps-storage-classes: [expand], basics-volumes: [claim]}
      competency: storage-classes
      terms: [StorageClass, PersistentVolumeClaim, allowVolumeExpansion]
    projected-volumes:
      taught: {apps-projected-volumes: [projected, overfill, memory]}
      competency: volumes
      terms: [projected, downward API, emptyDir]
    image-volumes:
      taught: {apps-projected-volumes: [image-volume]}
      competency: volumes
      terms: [image volume]
    storage-classes:
      taught: {apps-storage-classes: [class], basics-volumes: [claim]}
      competency: storage-classes
      terms: [StorageClass, PersistentVolumeClaim, CSI, provisioner]

controllers:
  title: The API and controllers
  about: Follow a request through the control plane, and write a control loop.
  week: 4
  documentation: https://kubernetes.io/docs/concepts/architecture/controller/
  core: [who-talks-to-etcd, five-wanted, take-an-inventory]
  demos: [apply, by-hand]
  labs: [who-talks-to-etcd, five-wanted, nobody-overwrites-me]
  tasks:
    take-an-inventory: [queries]
  subjects:
    api:
      taught: {who-talks-to-etcd: [The way of an order, One order, "Kill it, and ask"]}
      terms: [API server, kube-apiserver, architecture]
    control-loops:
      taught: {five-wanted: [The loop, Delete one, One that keeps its name]}
      terms: [controller, ReplicaSet, StatefulSet]

releases:
  title: Release strategies
  about: Release a new version without failed requests.
  week: 4
  documentation: https://kubernetes.io/docs/concepts/workloads/management/
  core: [a-rollout-gone-wrong, apps-pod-termination, apps-blue-green, roll-back-and-tune-a-rollout, new-version-is-ignored]
  added: {apps-pod-termination: 0.6.0, apps-blue-green: 0.6.0}
  demos: [canary]
  labs: [a-rollout-gone-wrong, apps-pod-termination, apps-blue-green]
  tasks:
    roll-back-and-tune-a-rollout: [rollouts]
    switch-from-blue-to-green: [parallel-versions, selectors]
    release-a-canary: [parallel-versions, selectors]
  drills:
    new-version-is-ignored: [rollouts]
    pipeline-waits-for-a-rollout: [rollouts, readiness]
    errors-during-each-rollout: [termination, rollouts]
  subjects:
    rollouts:
      taught: {a-rollout-gone-wrong: [Without a gap, Back, pace, pause]}
      competency: rollouts
      terms: [Deployment, rollout, rollback, maxSurge, maxUnavailable]
    termination:
      taught: {apps-pod-termination: [prestop, sigterm, sigkill, grace, endpoint]}
      competency: rollouts
      terms: [preStop, SIGTERM, SIGKILL, terminationGracePeriodSeconds, grace period]
    parallel-versions:
      taught: {apps-blue-green: [switch, canary, green]}
      competency: deployment-strategies
      terms: [canary, blue-green]

scheduling:
  title: Scheduling and DaemonSets
  about: Decide which nodes run a Pod, and find out why it stays Pending.
  week: 5
  documentation: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
  core: [where-does-it-run, apps-daemonsets, run-an-agent-on-every-node, pending-on-idle-nodes]
  demos: [pending]
  labs: [where-does-it-run, apps-daemonsets]
  tasks:
    run-an-agent-on-every-node: [daemonsets]
    dedicate-a-node: [taints, placement]
  drills:
    pending-on-idle-nodes: [taints]
    pending-in-empty-cluster: [requests, placement]
    no-node-fits: [placement]
    pod-stays-pending: [placement, requests]
    rollout-stalls: [affinity, rollouts]
    one-node-takes-the-site-down: [affinity]
  subjects:
    placement:
      taught: {where-does-it-run: ["Wanted, a fast disk", A label]}
      competency: scheduling
      terms: [scheduler, nodeSelector]
    affinity:
      taught: {where-does-it-run: [affinity, spread]}
      competency: scheduling
      terms: [nodeAffinity, podAntiAffinity, topologySpreadConstraints]
    taints:
      taught: {where-does-it-run: [Three ordinary pods, tolerate]}
      competency: scheduling
      terms: [taints, tolerations, NoSchedule]
    daemonsets:
      taught: {apps-daemonsets: [create, tolerate, node-data]}
      competency: workload-types
      terms: [DaemonSet, hostPath, tolerations, downward API]
    host-network:
      taught: {apps-daemonsets: [host-network]}
      competency: pod-connectivity
      terms: [hostNetwork, dnsPolicy]

jobs:
  title: Jobs, sidecars and StatefulSets
  about: Run work to completion, beside another container, or with its own name and disk.
  week: 5
  documentation: https://kubernetes.io/docs/concepts/workloads/controllers/job/
  core: [apps-jobs, apps-init-containers, apps-statefulsets, run-a-parallel-job, stuck-at-init]
  added: {apps-statefulsets: 0.6.0}
  demos: [job-retry]
  labs: [apps-jobs, apps-init-containers, apps-statefulsets]
  tasks:
    run-a-parallel-job: [jobs]
    schedule-a-nightly-report: [cronjobs]
    add-a-logging-sidecar: [sidecars, logs]
    prepare-content-before-start: [init-containers]
    choose-volumes-for-a-pod: [projected-volumes, mounted-files]
  drills:
    stuck-at-init: [init-containers]
    restarts-without-error: [init-containers]
    one-of-two-crashes: [sidecars]
    job-never-completes: [sidecars, jobs]
    scheduled-task-stopped: [cronjobs]
  subjects:
    jobs:
      taught: {apps-jobs: [parallel, fail]}
      competency: workload-types
      terms: [Job, backoffLimit, batch]
    cronjobs:
      taught: {apps-jobs: [cronjob, overlap]}
      competency: workload-types
      terms: [CronJob, schedule]
    init-containers:
      taught: {apps-init-containers: [init]}
      competency: multi-container-pods
      terms: [initContainers]
    sidecars:
      taught: {apps-init-containers: [sidecar, helper]}
      competency: multi-container-pods
      terms: [sidecars, multi-container]
    statefulsets:
      taught: {apps-statefulsets: [create, replace, scale]}
      competency: workload-types
      terms: [StatefulSet, volumeClaimTemplates]
    headless-services:
      taught: {apps-statefulsets: [headless, dns]}
      competency: services
      terms: [headless Service, clusterIP]
    storage-drivers:
      taught: {apps-statefulsets: [csi]}
      competency: extension-interfaces
      terms: [CSI, VolumeAttachment]

images:
  title: Images and containers
  about: Build and push an image, and see how a node turns it into a container.
  week: 6
  documentation: https://kubernetes.io/docs/concepts/containers/images/
  core: [operations-image-builds, from-bind-to-running, build-and-publish-an-image]
  demos: [tags]
  labs: [operations-image-builds, from-bind-to-running]
  tasks:
    build-and-publish-an-image: [builds]
    keep-a-key-out-of-an-image: [layers, multi-stage-builds]
    debug-a-pod-without-a-shell: [debug-containers]
  drills:
    image-cannot-be-pulled: [pull-secrets, registries, secrets]
  subjects:
    builds:
      taught: {operations-image-builds: [build, cache, archive]}
      competency: images
      terms: [Dockerfile, docker, podman, OCI]
    layers:
      taught: {operations-image-builds: [layers, build]}
      competency: images
      terms: [layers, Dockerfile]
    multi-stage-builds:
      taught: {operations-image-builds: [multi-stage]}
      competency: images
      terms: [multi-stage, Dockerfile]
    registries:
      taught: {operations-image-builds: [push]}
      terms: [registry]
    pull-secrets:
      taught: {operations-image-builds: [pull-secret]}
      terms: [imagePullSecrets]
    runtimes:
      taught: {from-bind-to-running: [One container, crictl]}
      competency: extension-interfaces
      terms: [CRI, containerd, crictl]
    debug-containers:
      taught: {apps-init-containers: [debug]}
      competency: debugging
      terms: [debug, ephemeralContainers]

routing:
  title: Service routing and DNS
  about: Follow a connection from a name to a Pod, and find where it fails.
  week: 6
  documentation: https://kubernetes.io/docs/reference/networking/virtual-ips/
  core: [one-packet, publish-a-node-port, backend-not-found]
  demos: [dns-outage]
  labs: [one-packet]
  tasks:
    publish-a-node-port: [node-ports, external-traffic]
    add-names-to-coredns: [coredns]
  drills:
    backend-not-found: [service-names]
    works-only-with-port-forward: [forwarding]
    agent-cannot-report: [host-network, service-names]
    half-of-the-requests-time-out: [external-traffic]
    no-name-resolves: [coredns]
    new-service-fails-for-some: [stale-rules]
  subjects:
    forwarding:
      taught: {one-packet: [The way of a packet, Without a proxy]}
      competency: pod-connectivity
      repair: network-troubleshooting
      terms: [Service, kube-proxy, iptables]
    session-affinity:
      taught: {one-packet: [session-affinity]}
      competency: pod-connectivity
      repair: network-troubleshooting
      terms: [sessionAffinity]
    stale-rules:
      taught: {one-packet: ["New pods, old rules"]}
      competency: pod-connectivity
      repair: network-troubleshooting
      terms: [kube-proxy]
    external-traffic:
      taught: {one-packet: [An address for the world, source-address]}
      competency: services
      repair: network-troubleshooting
      terms: [LoadBalancer, lb, NodePort, externalTrafficPolicy]
    coredns:
      taught: {one-packet: [corefile]}
      competency: coredns
      repair: network-troubleshooting
      terms: [CoreDNS, Corefile, DNS, kube-dns, ndots]

gateways:
  title: Ingress and Gateways
  about: Route HTTP requests by host and path, and serve them over TLS.
  week: 7
  documentation: https://kubernetes.io/docs/concepts/services-networking/gateway/
  core: [apps-ingress, apps-gateways, route-through-a-gateway, new-site-not-found]
  demos: [status-codes]
  labs: [apps-ingress, apps-gateways]
  tasks:
    route-through-a-gateway: [gateways]
    serve-a-site-over-https: [tls, ingress]
    migrate-to-a-gateway: [shared-gateways, gateways, tls]
  drills:
    new-site-not-found: [ingress]
    one-path-is-unavailable: [ingress]
    site-shows-an-error-page: [ingress]
    second-site-is-not-served: [shared-gateways]
    site-fails-after-a-move: [shared-gateways]
  subjects:
    ingress:
      taught: {apps-ingress: [backend, class, write]}
      competency: ingress
      repair: network-troubleshooting
      terms: [Ingress, IngressClass]
    tls:
      taught: {apps-ingress: [tls, certificate]}
      competency: ingress
      terms: [TLS, SSL, HTTPS, openssl]
    gateways:
      taught: {apps-gateways: [gateway, route]}
      competency: gateway-api
      terms: [Gateway, GatewayClass, HTTPRoute, Gateway API, gtw, gw]
    shared-gateways:
      taught: {apps-gateways: [attach, https]}
      competency: gateway-api
      repair: network-troubleshooting
      terms: [Gateway, HTTPRoute, ReferenceGrant, allowedRoutes]

network-policies:
  title: Network policies
  about: Allow only the connections that an application needs.
  week: 7
  documentation: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  core: [apps-network-policies, restrict-incoming-traffic, requests-hang-after-an-audit]
  demos: [first-policy]
  labs: [apps-network-policies]
  tasks:
    restrict-incoming-traffic: [ingress-rules]
    restrict-outgoing-traffic: [egress-rules]
  drills:
    requests-hang-after-an-audit: [egress-rules]
    backend-gives-no-answer: [selectors, ingress-rules]
    allowed-clients-time-out: [ingress-rules]
    client-reports-a-bad-address: [coredns]
  subjects:
    ingress-rules:
      taught: {apps-network-policies: [namespaces, deny, allow]}
      competency: network-policies
      repair: network-troubleshooting
      terms: [NetworkPolicy, np, firewall, namespaceSelector]
    egress-rules:
      taught: {apps-network-policies: [dns, egress]}
      competency: network-policies
      repair: network-troubleshooting
      terms: [NetworkPolicy, np, firewall, egress]

rbac:
  title: Users and RBAC
  about: Give each user and each workload only the permissions that it needs.
  week: 8
  documentation: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
  core: [the-gatekeepers, admin-rbac, authorize-a-pipeline, application-is-forbidden]
  demos: [forbidden]
  labs: [the-gatekeepers, admin-rbac]
  tasks:
    authorize-a-pipeline: [roles, service-accounts]
    authorize-a-group: [cluster-roles, roles]
    give-a-workload-an-identity: [service-accounts, roles]
    add-a-user: [users, roles]
  drills:
    application-is-forbidden: [service-accounts, roles]
    dashboard-gets-status-403: [roles]
  subjects:
    roles:
      taught: {admin-rbac: [role, bind], the-gatekeepers: [Nobody may do that]}
      competency: rbac
      terms: [Role, RoleBinding, RBAC, rb, authorization, authz, can-i]
    cluster-roles:
      taught: {admin-rbac: [group, revoke]}
      competency: rbac
      terms: [ClusterRole, ClusterRoleBinding, RBAC, crb]
    users:
      taught: {admin-rbac: [certificate]}
      competency: rbac
      terms: [CertificateSigningRequest, kubeconfig, context, authentication, authn]
    service-accounts:
      taught: {admin-rbac: [service-account]}
      competency: service-accounts
      terms: [ServiceAccount, token]

admission:
  title: Pod security and quotas
  about: Restrict what a container can do, and what a namespace accepts.
  week: 8
  documentation: https://kubernetes.io/docs/concepts/security/pod-security-admission/
  core: [operations-admission, admin-quotas, restrict-a-container, deployment-has-no-pods]
  demos: [missing-pods]
  labs: [operations-admission, admin-quotas]
  tasks:
    restrict-a-container: [security-contexts]
    prioritize-a-workload: [priorities]
    set-a-namespace-budget: [quotas, default-limits]
    enforce-pod-security: [pod-security, security-contexts]
    write-an-admission-policy: [admission-policies]
  drills:
    deployment-has-no-pods: [quotas]
    container-is-refused: [security-contexts]
    crash-after-hardening: [security-contexts]
    crash-with-new-disk: [volume-ownership, volumes]
    deleted-pods-are-not-replaced: [pod-security]
    deployments-are-denied: [admission-policies]
    no-pod-appears: [quotas, pod-security]
    site-vanishes-at-night: [priorities]
    writes-fail-and-so-does-the-repair: [webhooks]
  subjects:
    security-contexts:
      taught: {operations-admission: [harden, read-only]}
      competency: security-contexts
      terms: [securityContext, capabilities, runAsUser, seccomp]
    volume-ownership:
      taught: {operations-admission: [fs-group]}
      competency: security-contexts
      terms: [fsGroup, securityContext]
    pod-security:
      taught: {operations-admission: [enforce]}
      competency: admission
      terms: [Pod Security, PSA, PSS]
    admission-policies:
      taught: {operations-admission: [bind, policy]}
      competency: admission
      terms: [ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding, VAP, CEL]
    webhooks:
      taught: {operations-admission: [webhook]}
      competency: admission
      terms: [webhook, ValidatingWebhookConfiguration]
    quotas:
      taught: {admin-quotas: [quota, predict-quota, exceed]}
      competency: resources
      terms: [ResourceQuota]
    default-limits:
      taught: {admin-quotas: [defaults]}
      competency: resources
      terms: [LimitRange]
    priorities:
      taught: {admin-quotas: [priority]}
      competency: scheduling
      terms: [PriorityClass, preemption]

autoscaling:
  title: Load and autoscaling
  about: Find the bottleneck of a slow application, and scale it with the load.
  week: 9
  documentation: https://kubernetes.io/docs/concepts/workloads/autoscaling/
  core: [operations-resources, operations-cascading-failures, autoscale-a-deployment, overloaded-despite-autoscaling]
  demos: [autoscaling, retry-storm]
  labs: [operations-resources, operations-cascading-failures]
  game_days: [traffic-spike]
  tasks:
    autoscale-a-deployment: [autoscalers]
  drills:
    overloaded-despite-autoscaling: [autoscalers]
    autoscaler-shows-unknown: [autoscalers]
    slow-on-idle-node: [throttling]
    restarts-at-busy-times: [liveness, bottlenecks]
    timeouts-after-a-restart: [throttling, default-limits]
    slow-without-a-change: [cpu-shares]
    overloaded-with-idle-cpu: [bottlenecks]
    more-replicas-do-not-help: [session-affinity, forwarding]
    restarts-after-cost-cuts: [throttling, liveness]
    outage-outlasts-the-spike: [retries]
    every-page-times-out: [bottlenecks]
    lookups-fail-at-peak-load: [coredns]
    one-replica-does-all-the-work: [forwarding]
  subjects:
    throttling:
      taught: {operations-resources: [evidence, raise-limit]}
      competency: resources
      repair: monitoring
      terms: [CPU, throttling, limits]
    cpu-shares:
      taught: {operations-resources: [protect]}
      competency: resources
      repair: monitoring
      terms: [requests, noisy neighbor]
    autoscalers:
      taught: {operations-resources: [autoscale, predict-replicas, window]}
      competency: autoscaling
      terms: [HorizontalPodAutoscaler, autoscale]
    bottlenecks:
      taught: {operations-cascading-failures: [cause, contain, flood]}
      competency: monitoring
      terms: [timeout, latency, overload]
    retries:
      taught: {operations-cascading-failures: [end-storm]}
      competency: monitoring
      terms: [retry, retries]

packaging:
  title: Helm and Kustomize
  about: Install packaged applications, and adapt manifests to each environment.
  week: 9
  documentation: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
  core: [admin-kustomize, admin-helm, write-a-kustomize-overlay, install-a-helm-chart]
  demos: [overlays]
  labs: [admin-kustomize, admin-helm]
  tasks:
    write-a-kustomize-overlay: [overlays]
    install-a-helm-chart: [charts]
    upgrade-a-helm-release: [helm-upgrades]
    migrate-removed-api-versions: [api-versions]
    generate-configuration-with-kustomize: [generators]
  subjects:
    overlays:
      taught: {admin-kustomize: [overlay]}
      competency: kustomize
      terms: [Kustomize, kustomization, overlay]
    generators:
      taught: {admin-kustomize: [generate, base, patch]}
      competency: kustomize
      terms: [Kustomize, configMapGenerator, patches]
    add-ons:
      taught: {admin-kustomize: [add-on], admin-helm: [add-on]}
      competency: kustomize
      terms: [Kustomize, Helm, add-on]
    charts:
      taught: {admin-helm: [install]}
      competency: helm
      terms: [Helm, chart, values]
    helm-upgrades:
      taught: {admin-helm: [upgrade, repair]}
      competency: helm
      terms: [Helm, chart, values]
    api-versions:
      taught: {apps-blue-green: [migrate, deprecated, removed]}
      competency: api-deprecations
      terms: [apiVersion, deprecation, explain, api-resources]

custom-resources:
  title: Custom resources
  about: Add your own kind to the API, and write its controller.
  week: 10
  documentation: https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/
  core: [operations-custom-resources, define-a-resource, namespace-stays-terminating]
  demos: [operator]
  labs: [operations-custom-resources]
  tasks:
    define-a-resource: [definitions]
  drills:
    namespace-stays-terminating: [finalizers]
  subjects:
    definitions:
      taught: {operations-custom-resources: [define, validate, create]}
      competency: crds
      terms: [CustomResourceDefinition, CR, schema]
    operators:
      taught: {operations-custom-resources: [operator, controller]}
      competency: crds
      terms: [operator]
    finalizers:
      taught: {operations-custom-resources: [finalizer, clean-up]}
      competency: crds
      terms: [finalizers]

control-plane:
  title: The control plane
  about: Repair the components that run as static Pods, and build a cluster with kubeadm.
  week: 10
  documentation: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
  core: [operations-static-pods, admin-cluster-setup, run-a-static-pod, pending-without-events]
  added: {admin-cluster-setup: 0.6.0}
  demos: [bootstrap]
  labs: [operations-static-pods, admin-cluster-setup]
  tasks:
    run-a-static-pod: [static-pods]
  drills:
    pending-without-events: [components]
    kubectl-fails-for-one-user: [users]
    scaling-changes-nothing: [components, component-flags]
    every-command-is-slow: [usage]
    api-refuses-connections: [components, component-flags]
    every-command-fails: [components, component-flags]
  subjects:
    static-pods:
      taught: {operations-static-pods: [create, stop-scheduler]}
      competency: kubeadm
      terms: [static Pod, mirror Pod]
    components:
      taught: {operations-static-pods: [stop-scheduler, start-scheduler, repair]}
      repair: control-plane-troubleshooting
      terms: [kube-apiserver, kube-scheduler, kube-controller-manager, kcm]
    component-flags:
      taught: {operations-static-pods: [admission-plugin, pod-gc]}
      repair: control-plane-troubleshooting
      terms: [kube-apiserver, kube-controller-manager, flag]
    machines:
      taught: {admin-cluster-setup: [runtime]}
      competency: node-preparation
      terms: [swap, sysctl, containerd]
    new-clusters:
      taught: {admin-cluster-setup: [init, kubeconfig, worker]}
      competency: kubeadm
      terms: [kubeadm init, admin.conf, kubeadm join]
    network-plugins:
      taught: {admin-cluster-setup: [network, not-ready, connect]}
      competency: extension-interfaces
      terms: [CNI, network plugin]
    replicated-control-planes:
      taught: {admin-cluster-setup: [control-plane, failure]}
      competency: high-availability
      terms: [high availability, HA, --control-plane]

nodes:
  title: Nodes and upgrades
  about: Survive the loss of a node, drain one safely, and upgrade a cluster with kubeadm.
  week: 11
  documentation: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
  core: [when-a-node-dies, admin-node-maintenance, admin-cluster-upgrades, prepare-a-node-for-maintenance, node-is-not-ready]
  demos: [node, node-autoscaling]
  labs: [when-a-node-dies, admin-node-maintenance, admin-cluster-upgrades, admin-node-autoscaling, blind-drill]
  game_days: [losing-a-node, losing-a-zone]
  tasks:
    prepare-a-node-for-maintenance: [draining]
    upgrade-a-worker: [upgrades]
    join-a-node: [joining]
    upgrade-the-control-plane: [upgrades]
    audit-the-certificates: [certificates]
  drills:
    node-is-not-ready: [kubelets]
    drain-never-ends: [draining]
    node-stays-silent: [kubelets]
    node-runs-no-commands: [runtimes, kubelets]
    node-starts-no-pods: [network-plugins, runtimes, kubelets]
    node-drops-out: [kubelets, network-plugins]
    no-client-can-connect: [certificates]
  subjects:
    kubelets:
      taught: {admin-cluster-upgrades: [kubelet, challenge], when-a-node-dies: [Pull the plug], operations-static-pods: [repair]}
      repair: node-troubleshooting
      terms: [Node, kubelet, NotReady, systemctl, journalctl]
    draining:
      taught: {admin-node-maintenance: [drain, budget, uncordon]}
      competency: cluster-lifecycle
      terms: [PodDisruptionBudget, drain, cordon, uncordon, eviction]
    upgrades:
      taught: {admin-cluster-upgrades: [control-plane, predict-version, worker]}
      competency: cluster-lifecycle
      terms: [kubeadm, upgrade, version skew]
    joining:
      taught: {admin-cluster-upgrades: [join]}
      competency: node-preparation
      terms: [Node, kubeadm, join, bootstrap token]
    certificates:
      taught: {admin-cluster-upgrades: [certificates]}
      competency: kubeadm
      repair: control-plane-troubleshooting
      terms: [kubeadm, certificates, certs, PKI]

etcd:
  title: etcd and backups
  about: See how etcd tolerates failures, and restore a cluster from a snapshot.
  week: 12
  documentation: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  core: [why-three, operations-etcd-backup, back-up-and-restore-etcd]
  demos: [quorum, election, split-vote, minority-log, prevote]
  labs: [why-three, operations-etcd-backup, elections-and-terms, operations-slow-disks]
  game_days: [bad-rollout, your-own-application]
  tasks:
    back-up-and-restore-etcd: [backups]
  drills:
    no-change-is-accepted: [quorum]
    reads-work-writes-fail: [etcd-maintenance]
    restore-brings-nothing-back: [backups]
  subjects:
    quorum:
      taught: {why-three: [One is left, "Kill the leader, and write", One more]}
      competency: high-availability
      repair: control-plane-troubleshooting
      terms: [quorum, Raft, high availability, HA]
    etcd-maintenance:
      taught: {operations-etcd-backup: [maintenance]}
      repair: control-plane-troubleshooting
      terms: [etcdctl, alarm, compact, defrag]
    backups:
      taught: {operations-etcd-backup: [restore, save]}
      competency: cluster-lifecycle
      repair: control-plane-troubleshooting
      terms: [snapshot, backup, restore, etcdctl, etcdutl]
