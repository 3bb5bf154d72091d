# Three tiers behind an Ingress and each type of Service, and a client in a Pod.
apiVersion: apps/v1
kind: Deployment
metadata: {name: storefront}
spec:
  replicas: 3
  selector: {matchLabels: {app: storefront}}
  template:
    metadata: {labels: {app: storefront}}
    spec:
      containers:
        - {name: nginx, image: "nginx:1.27", volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}]}
      volumes: [{name: config, configMap: {name: storefront}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: storefront}
data:
  default.conf: |
    server {
      listen 80;
      location / { root /usr/share/nginx/html; }
      location /api { proxy_pass http://api; }
      location /cart { proxy_pass http://cart/; }
      location /old { return 302 /api; }
      location /loop { return 302 /loop; }
      location /away { return 302 http://elsewhere.example/; }
    }
---
apiVersion: v1
kind: Service
metadata: {name: storefront}
spec: {type: LoadBalancer, selector: {app: storefront}, ports: [{port: 80, nodePort: 30080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api}
spec:
  replicas: 3
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec: {containers: [{name: api, image: "registry.k8s.io/serve_hostname:v1.4"}]}
---
apiVersion: v1
kind: Service
metadata: {name: api}
spec: {selector: {app: api}, ports: [{port: 80, targetPort: 9376}]}
---
apiVersion: v1
kind: Service
metadata: {name: sticky}
spec: {selector: {app: api}, sessionAffinity: ClientIP, type: NodePort, ports: [{port: 8000, targetPort: 9376, nodePort: 30090}]}
---
apiVersion: v1
kind: Pod
metadata: {name: cart, labels: {app: cart}}
spec: {containers: [{name: cart, image: "cluster-viz.dev/shop/cart:1.0"}]}
---
apiVersion: v1
kind: Service
metadata: {name: cart}
spec: {selector: {app: cart}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Pod
metadata: {name: redis, labels: {app: redis}}
spec: {containers: [{name: redis, image: "redis:7"}]}
---
apiVersion: v1
kind: Service
metadata: {name: redis}
spec: {selector: {app: redis}, ports: [{port: 6379}]}
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec: {containers: [{name: client, image: "busybox:1.36", command: [sleep, infinity]}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec:
  tls: [{hosts: [secure.example.com]}]
  rules:
    - host: shop.example.com
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: storefront, port: {number: 80}}}}
          - {path: /gone, pathType: Prefix, backend: {service: {name: gone, port: {number: 80}}}}
    - host: secure.example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: api, port: {number: 80}}}}]}
