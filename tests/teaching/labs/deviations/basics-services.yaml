- lab: basics-services
  step: label
  name: a label on the Service
  do:
    - kubectl run extra --image=gcr.io/google-samples/hello-app:2.0
    - kubectl label service hello track=preview
  shows: You added track=preview to a Service, and not to the Pod extra

- lab: basics-services
  step: manifest
  name: labels instead of a selector
  do:
    - |
      apply
      apiVersion: v1
      kind: Service
      metadata:
        name: preview
        labels: {track: preview}
      spec:
        ports:
        - {port: 8000, targetPort: 8080}
  shows: The Service preview has no selector, so Kubernetes gives it no endpoints

- lab: basics-services
  step: manifest
  name: the name of the Pod
  do:
    - |
      apply
      apiVersion: v1
      kind: Service
      metadata: {name: preview}
      spec:
        selector: {name: extra}
        ports:
        - {port: 8000, targetPort: 8080}
  shows: The selector of preview asks for a label that the Pod extra

- lab: basics-services
  step: repair
  name: a label on the Service
  do:
    - kubectl label service docs app=docs
  shows: You labeled the Service itself, and it still has no endpoint

- lab: basics-services
  step: repair
  name: another port
  do:
    - kubectl patch service docs --type=merge -p '{"spec":{"ports":[{"port":5678,"targetPort":5678}]}}'
  shows: You changed the ports or the type of the Service, and it

- lab: basics-services
  step: repair
  name: a restart
  do:
    - kubectl rollout restart deployment/docs
  shows: The Deployment docs has created a new Pod, and the Service still

- lab: basics-services
  step: ingress
  name: a Pod as the backend
  do:
    - kubectl create ingress preview --rule='preview.example.com/*=extra:8080'
  shows: A rule leads to extra, which is a Pod

- lab: basics-services
  step: ingress
  name: the Service hello for both hosts
  do:
    - kubectl create ingress preview --rule='preview.example.com/*=hello:80'
  shows: The rule for preview.example.com leads to the Service hello

- lab: basics-services
  step: ingress
  name: the port of the container
  do:
    - kubectl create ingress hello --rule='hello.example.com/*=hello:80'
    - kubectl create ingress preview --rule='preview.example.com/*=preview:8080'
  shows: A rule names port 8080, on which the container listens

- lab: basics-services
  step: challenge
  name: a container port of 3000
  do:
    - kubectl create deployment shop --image=nginx:1.27 --replicas=2 --port=3000
    - kubectl expose deployment shop --type=NodePort
  shows: The Service forwards to port 3000 of the Pods, but nginx still

- lab: basics-services
  step: challenge
  name: the default type
  do:
    - kubectl create deployment shop --image=nginx:1.27 --replicas=2
    - kubectl expose deployment shop --port=3000 --target-port=80
  shows: The Service shop has the type ClusterIP

- lab: basics-services
  step: call
  name: a request to localhost
  do:
    - $ kubectl run client -i --rm --restart=Never --image=busybox:1.37 -- wget -qO- localhost:80
  shows: In a Pod, localhost is that Pod itself
