# Each case runs after the exercise's first repair. It must fail with `reason`, or pass if it has none.
# `add OBJECT PATH VALUE` applies a JSON patch, and `k` is kubectl in the exercise's namespace.
restrict-outgoing-traffic:
  - run: add netpol/only-dns /spec/egress/0/ports/- '{"port":443}'
    reason: "Extra: the NetworkPolicy $namespace/only-dns allows connections from $namespace/$app2 to * on 443/TCP."
  - run: add netpol/only-dns /spec/egress/0/ports/- '{"port":"undeclared"}'
    reason: "Extra: * to a new Pod in * on undeclared/TCP."
  - run: add netpol/$app /spec/egress/0/to/- '{"ipBlock":{"cidr":"192.0.2.7/32"}}'
    reason: "Extra: * to external addresses (192.0.2.7) on $port/TCP."
  - run: add netpol/only-dns /spec/podSelector '{"matchExpressions":[{"key":"app","operator":"Exists"}]}'
    reason: "Extra: no NetworkPolicy blocks connections from a new Pod in $namespace to * on every port except 53/TCP, 53/UDP."
  - run: add netpol/only-dns /spec/egress/0/to '[{"ipBlock":{"cidr":"0.0.0.0/1"}},{"ipBlock":{"cidr":"128.0.0.0/1"}}]'
restrict-incoming-traffic:
  - run: add netpol/$app /spec/podSelector {}
    reason: "Missing: no ingress rule of $namespace/$app allows connections from *"
  - run: add netpol/$app /spec/ingress/0/ports/- '{"protocol":"SCTP","port":7,"endPort":9}'
    reason: "Extra: * from $namespace/$app2 to $namespace/$app on 7-9/SCTP."
  - run: add netpol/$app /spec/ingress/0/from/- '{"podSelector":{"matchLabels":{"debug":"on"}}}'
    reason: "Extra: * from a new Pod with debug=on in $namespace to *"
  - run: add netpol/$app /spec/ingress/0/from/- '{"namespaceSelector":{"matchLabels":{"team":"next"}}}'
    reason: "Extra: * from a new Pod in a new namespace (*team=next) to *"
  - run: |
      add deploy/$app /spec/template/metadata/labels/tier '"backend"'
      add netpol/$app /spec/podSelector '{"matchLabels":{"tier":"backend"}}'
      k run test --image=nginx --labels=app=$app2
      k create namespace scratch
add-a-user:
  - run: kubectl create rolebinding more -n kube-system --clusterrole=admin --user=$user
    reason: "Extra: the RoleBinding kube-system/more gives the user $user the permission * in the namespace kube-system."
  - run: k create rolebinding view --clusterrole=view --user=$user
    reason: "Extra: the RoleBinding $namespace/view gives the user $user the permission *"
  - run: KUBECONFIG=~/new-user/config:~/.kube/config kubectl config view --raw > merged; mv merged ~/new-user/config
    reason: The kubeconfig also contains other credentials.*
dashboard-gets-status-403:
  - run: add role/$app /rules/0/verbs '["list","patch"]'
    reason: "Extra: the RoleBinding $namespace/$app gives * “patch deployments.apps” in the namespace $namespace."
  - run: |
      k create serviceaccount new
      k set serviceaccount deploy/$app new
      add rolebinding/$app /subjects/0/name '"new"'
authorize-a-pipeline:
  - run: kubectl create rolebinding more -n kube-public --clusterrole=cluster-admin --serviceaccount=$namespace:$account
    reason: "Extra: the RoleBinding kube-public/more gives the ServiceAccount $namespace/$account full access in the namespace kube-public."
  - run: add rolebinding/read /subjects '[{"kind":"Group","name":"system:serviceaccounts:$namespace"}]'
    reason: "Extra: * gives the group system:serviceaccounts:$namespace the permission “get $other” *"
  - run: add clusterrole/system:discovery /rules/0/nonResourceURLs/- '"/metrics"'
    reason: "Extra: the ClusterRoleBinding system:discovery * “get /metrics” in the whole cluster."
  - run: k delete clusterrolebinding system:basic-user
    reason: "Missing: the ClusterRoleBinding system:basic-user no longer gives the group system:authenticated *"
  - run: add role/read /rules/0/resourceNames '["one"]'
    reason: "Missing: no binding gives the ServiceAccount $namespace/$account the permission “get $other” *"
  - run: |
      k create clusterrole sum --verb=get --resource=pods
      add clusterrole/sum /aggregationRule '{"clusterRoleSelectors":[{"matchLabels":{"part":"yes"}}]}'
      k create clusterrole part --verb=create --resource=pods/exec
      k label clusterrole part part=yes
      k create rolebinding sum --clusterrole=sum --user=other
    reason: "Extra: the RoleBinding $namespace/sum gives the user other the permission “create pods/exec” *"
  - run: add role/release /rules/0/apiGroups '["", "apps", "extensions"]'; k create role unused --verb='*' --resource=pods
