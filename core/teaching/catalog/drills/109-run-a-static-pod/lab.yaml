title: Run a static Pod
release: 0.3.0
about: Let a kubelet run a Pod without the scheduler or a controller.
kind: task
domain: architecture
difficulty: easy
minutes: 5
workers: 2
variants:
  directory: [/etc/kubelet.d, /etc/kubernetes/static, /opt/static-pods]
  image: ["nginx:1.27", "httpd:2.4"]
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}}
spec:
  selector: {page: {{app}}}
  ports: [{port: 80}]
