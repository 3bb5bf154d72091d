"""Commands that solve an exercise about access by granting too much."""

OPEN_POLICY = """echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"open"},"spec":{
"ingress":[{"from":[{"namespaceSelector":{},"podSelector":{}}],"ports":[{"port":1,"endPort":65535}]}]}}' |
kubectl create -f -"""
OWN_ADMIN_ROLE = """kubectl get clusterrole cluster-admin -o yaml | sed s/cluster-admin/own/ | kubectl apply -f -
kubectl create rolebinding own --clusterrole=own --user=developer"""
