- lab: basics-deployments
  step: delete
  name: scaled down
  do:
    - kubectl scale deployment hello --replicas=2
  shows: You made the Deployment ask for fewer replicas

- lab: basics-deployments
  step: scale
  name: only the cluster
  do:
    - kubectl scale deployment hello --replicas=4
  shows: You changed the Deployment directly in the cluster

- lab: basics-deployments
  step: scale
  name: a Pod of its own
  do:
    - kubectl run hello-4 --image=gcr.io/google-samples/hello-app:1.0 --labels=app=hello
  shows: You created a Pod directly

- lab: basics-deployments
  step: apply
  name: the file is edited too
  do:
    - kubectl scale deployment hello --replicas=2
    - |-
      $ sed -i 's/replicas: .*/replicas: 2/' hello.yaml
    - $ kubectl apply -f hello.yaml
  shows: The manifest that you last applied asks for two replicas

- lab: basics-deployments
  step: apply
  name: scaled back
  do:
    - kubectl scale deployment hello --replicas=2
    - kubectl scale deployment hello --replicas=4
  shows: You scaled the Deployment back to four yourself

- lab: basics-deployments
  step: update
  name: a second Deployment
  do:
    - kubectl create deployment hello-v2 --image=gcr.io/google-samples/hello-app:2.0
  shows: You created a second Deployment for version 2.0

- lab: basics-deployments
  step: update
  name: deleted and created again
  do:
    - kubectl delete deployment hello
    - run 5s
    - kubectl create deployment hello --image=gcr.io/google-samples/hello-app:2.0 --replicas=4
  shows: You deleted the Deployment and created it again, which is not an

- lab: basics-deployments
  step: rollback
  name: two rollbacks
  do:
    - kubectl rollout undo deployment/hello
    - run 1s
    - kubectl rollout undo deployment/hello
  shows: The Pod template returned to version 1.0, and now has version 2.0

- lab: basics-deployments
  step: challenge
  name: the new version at once
  do:
    - kubectl create deployment site --image=nginx:1.28 --replicas=2
  shows: The Deployment site has nginx:1.28, but no ReplicaSet for nginx:1.27

- lab: basics-deployments
  step: challenge
  name: paused
  do:
    - kubectl rollout pause deployment/hello
  shows: You paused the Deployment hello
