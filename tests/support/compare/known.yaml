# A topic of differences.md or comparisons.md → patterns for `KIND REQUEST => ASPECT: peer TEXT | ours TEXT`.
# A step of a sequence begins with `server` or `client`, and `SEED:STEP COMMAND`.
Fields that have no effect:
  - 'warning: peer \(absent\) \| ours .*(no effect in this simulator|cluster-viz limits)'
  - 'warning: peer \(absent\) \| ours cluster-viz: (the simulator passes no requests|only ingress-nginx is simulated|this Secret gets no token)'
Features after 1.34:
  - '(stopSignal|hostnameOverride|restartPolicyRules|fileKeyRef|podCertificate|clusterTrustBundle|terminatingReplicas)'
  - '(\.tolerance|nodeAllocatableUpdatePeriodSeconds|volumes\[0\]\.image|ontainers\[0\]\.restartPolicy=)'
  - '^StatefulSet .* => .*(maxUnavailable|spec\.updateStrategy\.rollingUpdate:)'
  - '^(Service|Ingress) .*a DNS-1035 label'
  - '^ServiceAccount get as a table'
  - '^CustomResourceDefinition get as a table'
  - '^HorizontalPodAutoscaler .*(minReplicas=(0|-1)|[gG]eneration)'
  - 'warning: peer \(absent\) \| ours .*(externalIPs is deprecated|PreferClose|should be less than|TokenInSecrets is unset|but a real API server refuses it)'
  - '^server \S+ get sa .*peer exit 0 NAME  SECRETS'
The peer's own state:
  - '^\w+ (patch|get|update|apply|delete|scale)[^>]* => \.(status|rows\[\]\.cells)'
  - 'deployment\.kubernetes\.io/revision'
  - '^CertificateSigningRequest .*=> \.spec\.uid'
  - '^Service .* => (cause|code): .*nodePort'
A `resourceVersion` on create, an invalid one on watch, or an unknown field in an apply:
  - 'code: peer 500 (.*) \| ours 400 \1$'
  - '^\w+ apply .* => code: peer 500 .*field not declared in schema.*\| ours 400 '
  - '^server .*peer exit 1 Error from server: failed to create typed patch object.*\| ours exit 1 Error from server \(BadRequest'
Protobuf:
  - 'Available representations'
Names of roles and bindings:
  - '\(absent\) \| ours \S+(name|kind|resource|namespace): Invalid value: "a…": must be no more than 253'
A forbidden change to a Pod:
  - 'cause: peer \S+ Forbidden: (pod updates|spec is immutable|spec.persistentvolumesource is immutable)'
  - '^server .*peer (exit [12] .*Forbidden: (pod updates|spec is immutable)[^\n]*)\n.*\| ours \1'
Several errors for one field:
  - '=> (further cause|cause order|warning order)'
Go types and values in messages:
  - 'peer .*cannot unmarshal.*\| ours .*cannot unmarshal'
  - 'peer (\S+: (Invalid|Unsupported|Duplicate) value:) (\{|null|\[).*\| ours \1 '
  - 'no kind "Other" is registered'
  - '^server .*peer exit [12] .*PATCHED: (unrecognized type|cannot restore|cannot convert).*\| ours exit [12] .*PATCHED: json: cannot unmarshal'
  - '^server .*peer (exit [12] [^{]*Invalid value: )\{.*field is immutable \| ours \1\{.*field is immutable$'
Malformed bodies:
  - '^server .*peer exit 1 Error from server: (map: .*merge key: \w+) \| ours exit 1 Error from server \(BadRequest\): \1$'
  - '^\w+ (create|update|apply) from [''"].* => (\.message|code: peer 4.*\| ours 4|code: peer 400 invalid object type)'
  - '^\w+ application/(strategic-merge|json)-patch.* => (\.message|code: peer [45].*\| ours 4)'
  - '^\w+ delete \{"gracePeriodSeconds":"x"\} => code: peer 500 .*\| ours 400 '
Zero values in objects:
  - '=> \.\S+ peer (null|0|\{\}|\{[^ ]*""\}) \| ours (\[\]|\{\}|\(absent\))$'
  - '=> \.details: peer \(absent\) \| ours \{\}'
  - '^server .*=> StatefulSet\S+ \.spec\.serviceName: peer "" \| ours \(absent\)'
Fields that the API server sets:
  - '^server .*=> \S+ \.metadata\.annotations(\.|: peer \{")deprecated\.daemonset\.template\.generation'
  - '^server \S+ diff .*=> output: peer .*\+  deprecated\.daemonset\.template\.generation'
  - '^server .*=> Pod\S+ \.metadata\.labels\.pod-template-generation'
  - '^DaemonSet .*=> \S*\.metadata\.annotations.*deprecated\.daemonset\.template\.generation'
  - '^\w+ [^>]*=> \S*(lastPhaseTransitionTime|metadata\.generation|lastTransitionTime)'
  - '^(VolumeAttributesClass|Pod delete).*=> \S*\.metadata\.(finalizers|deletion)'
  - '^\w+ (create|patch) metadata\.(generation|uid|deletion|generateName)'
  - '^PersistentVolumeClaim \w+ spec\.dataSource'
Fields that are stored without Kubernetes' checks:
  - '^(Pod|PersistentVolume) .*(azureDisk|cephfs|flexVolume|quobyte|rbd|windowsOptions|nodePublishSecretRef|resources\.claims)'
  - '^Node \w+ spec\.(configSource|podCIDR)'
  - '^(Lease|EndpointSlice) \w+ \S*(strategy|preferredHolder|deprecatedTopology|forNodes)'
  - '^Service \w+ spec\.(ipFamil|clusterIP)'
  - '^(Event|Lease) \w+ \S*(eventTime|lastObservedTime|renewTime|acquireTime)='
  - '^server .*=> (Service\S+ \.spec\.ipFamil|output: peer .*not configured for dual-stack)'
The path or wording of a rare error:
  - '^(Cluster)?RoleBinding create (without roleRef|roleRef=\{\}) => cause: peer \(absent\) \| ours roleRef\.apiGroup:'
  - '^ReplicationController create (without spec|(spec|spec.template)=\{\}) => cause: .*spec\.template\S* Required'
  - '^ControllerRevision \w+ data=.wrong type. => (code: peer 422 |cause)'
  - '^EndpointSlice \w+ addressType=.* => cause: .*must be an IPv[46] address'
  - '^Namespace create spec\.finalizers.* => cause: .*spec\.finalizers\S* Invalid value'
  - '^LimitRange \w+ spec\.limits\[0\]\S+ => cause: peer (\S+\.type: Invalid value:).*\| ours \1'
  - '^Job create metadata\.name=.* => cause: peer \(absent\) \| ours metadata\.labels:'
  - '^Pod .* => cause: peer (spec\.dnsConfig\.searches\S+ Invalid value:).*\| ours \1'
  - '^Pod .* => cause: .*metadata\.u(id|ID): Forbidden: cannot be set'
  - '^Pod create spec\.(preemptionPolicy|overhead).* => code: peer (403|422) .*\| ours (403|422) '
  - '^Pod \w+ spec\.\S*matchLabelKeys.* => cause: '
  - '^StatefulSet \w+ spec\.volumeClaimTemplates.* => cause: peer \(absent\) \| ours spec\.template\.spec\.volumes'
  - '^StorageClass \w+ allowedTopologies.* => cause: peer \S+ Duplicate value'
  - '^CSIStorageCapacity get as a table => \.(columnDefinitions|rows)'
  - '^Job delete missing => warning: peer child pods are preserved'
  - '^server .*peer exit [12] The LimitRange .*(\.type: Invalid value:).*\| ours exit [12] .*\1'
  # kubectl quotes the whole stored object in this error.
  - '^(client|server) .*peer exit [12] .*(?P<why>does not contain declared merge key: \w+).* \| ours exit [12] .*(?P=why)$'
Values that only cluster-viz refuses:
  - '^StatefulSet .* => cause: peer \(absent\) \| ours spec\.(template\.spec\.(hostname|subdomain)|revisionHistoryLimit):'
  - '^CSIStorageCapacity .* => cause: peer \(absent\) \| ours maximumVolumeSize:'
  - '^LimitRange create .* => cause: peer \(absent\) \| ours metadata\.name: Required'
  - '^\w+ \w+ fieldSelector== => code: peer 200 \| ours 400 '
Values that only Kubernetes refuses:
  - '=> cause: peer \S*(apiGroup|runtimeClassName|ingressClassName): Invalid value: "": .*\| ours \(absent\)'
  - '^HorizontalPodAutoscaler (patch \S*containerResource|\w+ \S*(policies=\[\]|minReplicas=0)).* => cause: .*\| ours \(absent\)'
  - '^HorizontalPodAutoscaler .*apiVersion must specify API group \| ours \(absent\)'
  - '^Pod \w+ spec\.ephemeralContainers\[0\]\S*=(\{\}|\[\]) => cause: .*\| ours \(absent\)'
  - '^Pod \w+ spec\.\S*image=.a{50}.* => \S+\.imagePullPolicy:'
  - '^ResourceQuota .*VolumeAttributesClass.*unsupported scope applied to resource \| ours \(absent\)'
  - '^StorageClass patch parameters=\{\} => cause: .*\| ours \(absent\)'
  - '^\w+ list application/json;as=PartialObjectMetadata;.* => code: peer 406 '
A patch with another UID:
  - 'metadata.uid: Invalid value.*ours 409'
Validation of a status:
  - '^(Job|Pod|PodDisruptionBudget|PersistentVolumeClaim|CertificateSigningRequest) set status'
  - 'collisionCount: Invalid value: 0: cannot be decremented'
Bookkeeping of endpoints:
  - '=> EndpointSlice\S+ \.metadata\.generation:'
  - '=> Endpoint\S+ \.metadata\.annotations.*last-change-trigger-time'
The field manager of a controller:
  - '^server .*peer exit 1 .*with "kube-controller-manager".*\| ours exit 1 .*with "[\w-]+-controller"'
The annotation of `create KIND --save-config`:
  - '^client \S+ create \w+ \w+ --save-config => \S+ \S+last-applied-configuration:'
The first server-side apply after a client-side one:
  - '^server .*=> intermediate revision:'
A Pod in several disruption budgets:
  - '^server .*=> Event Pod\S+ Warning MultiplePodDisruptionBudgets:'
Undoing to the current revision of a DaemonSet or StatefulSet:
  - '^client \S+ rollout undo .*(ds|sts)/.*rolled back \| ours exit 0 \S+ skipped rollback'
