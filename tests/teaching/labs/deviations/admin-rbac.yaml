- lab: admin-rbac
  step: role
  name: a version as the group
  do:
    - |
      apply
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: pod-reader}
      rules:
      - apiGroups: [v1]
        resources: [pods]
        verbs: [list]
  shows: Your rule names an API group that has no Pods, so it

- lab: admin-rbac
  step: role
  name: the verb of kubectl
  do:
    - |
      apply
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: pod-reader}
      rules:
      - apiGroups: ['']
        resources: [pods]
        verbs: [get]
  shows: In RBAC, the verb get reads one object by its name

- lab: admin-rbac
  step: bind
  name: a user instead of the account
  do:
    - kubectl create rolebinding monitor --role=pod-reader --user=monitor
  shows: Your binding names the user monitor

- lab: admin-rbac
  step: group
  name: a test as the administrator
  do:
    - kubectl create clusterrole service-reader --verb=list --resource=services
    - kubectl create rolebinding support -n shop --clusterrole=service-reader --group=support
    - kubectl get services -n shop
  shows: You listed Services with your own credentials

- lab: admin-rbac
  step: revoke
  name: a narrower role
  do:
    - kubectl create rolebinding view-only -n shop --clusterrole=view --group=support
  shows: You wrote a Role or a RoleBinding

- lab: admin-rbac
  step: revoke
  name: the request is deleted
  do:
    - kubectl delete csr trainee
  shows: You deleted a CertificateSigningRequest

- lab: admin-rbac
  step: challenge
  name: one rule for both
  do:
    - kubectl create serviceaccount deployer -n shop
    - kubectl create role release -n shop --verb=get,patch --resource=deployments,configmaps
    - kubectl create rolebinding release -n shop --role=release --serviceaccount=shop:deployer
  shows: Your Role also allows patching ConfigMaps

- lab: admin-rbac
  step: challenge
  name: Deployments in the core group
  do:
    - kubectl create serviceaccount deployer -n shop
    - |
      apply
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: release, namespace: shop}
      rules:
      - apiGroups: ['']
        resources: [deployments]
        verbs: [patch]
  shows: Your rule names Deployments in the core API group, which has none

- lab: admin-rbac
  step: challenge
  name: a user as the identity
  do:
    - kubectl create serviceaccount deployer -n shop
    - kubectl create role release -n shop --verb=patch --resource=deployments
    - kubectl create rolebinding release -n shop --role=release --user=deployer
  shows: Your binding names the user deployer
