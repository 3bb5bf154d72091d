title: A guestbook on three nodes
about: "The application from the Kubernetes guestbook tutorial: six Pods and three Services."
members: 3
workers: 3
profile: classroom
tries:
  - do: Scale the frontend.
    see: The desired replica count changes. The ReplicaSet creates Pods, the scheduler binds them, and the kubelets start them.
    command: kubectl scale deployment/frontend --replicas=6
  - do: Click a Pod and delete it.
    see: Its ReplicaSet creates a replacement, and the scheduler binds it to the node with the best score.
    command: kubectl delete pod -l tier=frontend --wait=false
  - do: Click the Service frontend and send a packet.
    see: The panel shows the iptables rules that kube-proxy wrote, and the Pod that they picked at random.
---
apiVersion: v1
kind: Service
metadata: {name: redis-leader, labels: {app: redis, role: leader, tier: backend}}
spec:
  ports: [{port: 6379, targetPort: 6379}]
  selector: {app: redis, role: leader, tier: backend}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: redis-leader, labels: {app: redis, role: leader, tier: backend}}
spec:
  replicas: 1
  selector: {matchLabels: {app: redis, role: leader, tier: backend}}
  template:
    metadata: {labels: {app: redis, role: leader, tier: backend}}
    spec:
      containers:
        - name: leader
          image: redis:7.4
          ports: [{containerPort: 6379}]
          resources: {requests: {cpu: 100m, memory: 100Mi}}
---
apiVersion: v1
kind: Service
metadata: {name: redis-follower, labels: {app: redis, role: follower, tier: backend}}
spec:
  ports: [{port: 6379}]
  selector: {app: redis, role: follower, tier: backend}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: redis-follower, labels: {app: redis, role: follower, tier: backend}}
spec:
  replicas: 2
  selector: {matchLabels: {app: redis, role: follower, tier: backend}}
  template:
    metadata: {labels: {app: redis, role: follower, tier: backend}}
    spec:
      containers:
        - name: follower
          image: gcr.io/google-samples/gb-redis-follower:v2
          ports: [{containerPort: 6379}]
          resources: {requests: {cpu: 100m, memory: 100Mi}}
---
apiVersion: v1
kind: Service
metadata: {name: frontend, labels: {app: guestbook, tier: frontend}}
spec:
  type: NodePort
  ports: [{port: 80}]
  selector: {app: guestbook, tier: frontend}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: frontend, labels: {app: guestbook, tier: frontend}}
spec:
  replicas: 3
  selector: {matchLabels: {app: guestbook, tier: frontend}}
  template:
    metadata: {labels: {app: guestbook, tier: frontend}}
    spec:
      containers:
        - name: php
          image: gcr.io/google-samples/gb-frontend:v5
          ports: [{containerPort: 80}]
          resources: {requests: {cpu: 100m, memory: 100Mi}}
