# A small installation of ingress-nginx with its admission webhook.
{apiVersion: v1, kind: ServiceAccount, metadata: {name: edge}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: edge}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, namespace: default, name: edge}]
---
{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: nginx}, spec: {controller: k8s.io/ingress-nginx}}
---
apiVersion: v1
kind: Service
metadata: {name: edge}
spec:
  type: LoadBalancer
  selector: {app: edge}
  ports: [{name: http, port: 80}, {name: https, port: 444, targetPort: 443}, {name: hook, port: 8443}]
---
apiVersion: v1
kind: Pod
metadata: {name: certificates}
spec:
  serviceAccountName: edge
  restartPolicy: OnFailure
  containers:
    - name: create
      image: &certgen registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.5.0
      args: [create, --namespace=default, --secret-name=edge, --host=edge.default.svc]
    - name: patch
      image: *certgen
      args: [patch, --namespace=default, --secret-name=edge, --webhook-name=edge, --patch-mutating=false]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: edge}
spec:
  selector: {matchLabels: {app: edge}}
  template:
    metadata: {labels: {app: edge}}
    spec:
      serviceAccountName: edge
      volumes: [{name: tls, secret: {secretName: edge}}]
      containers:
        - name: controller
          image: registry.k8s.io/ingress-nginx/controller:v1.12.0
          args:
            - /nginx-ingress-controller
            - --publish-service=default/edge
            - --configmap=default/edge
            - --validating-webhook=:8443
            - --validating-webhook-certificate=/tls/cert
            - --validating-webhook-key=/tls/key
            - --profiling
          volumeMounts: [{name: tls, mountPath: /tls}]
          readinessProbe: {httpGet: {port: 10254, path: /healthz}}
          lifecycle: {preStop: {exec: {command: [/wait-shutdown]}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: edge}
webhooks:
  - name: edge.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: {service: {namespace: default, name: edge, port: 8443}}
    rules: [{apiGroups: ["*"], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [ingresses]}]
