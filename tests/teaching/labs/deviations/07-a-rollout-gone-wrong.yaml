- lab: 07-a-rollout-gone-wrong
  step: Without a gap
  name: the image of a Pod
  do:
    - kubectl set image $(kubectl get pods -o name | head -1) nginx=nginx:1.28
  shows: You gave a Pod the new image, but the Deployment

- lab: 07-a-rollout-gone-wrong
  step: Without a gap
  name: a restart
  do:
    - kubectl rollout restart deployment web
  shows: A restart replaces the Pods with new ones from the

- lab: 07-a-rollout-gone-wrong
  step: A slip of the finger
  name: no change cause
  do:
    - kubectl set image deployment/web nginx=nginx:1.288
    - run 20s
  shows: The new revision has inherited the change cause approved

- lab: 07-a-rollout-gone-wrong
  step: Back
  name: one rollback
  do:
    - kubectl rollout undo deployment/web
  shows: web has the template of the first hotfix again, whose

- lab: 07-a-rollout-gone-wrong
  step: Back
  name: two rollbacks
  do:
    - kubectl rollout undo deployment/web
    - run 2s
    - kubectl rollout undo deployment/web
  shows: web is back at the second hotfix

- lab: 07-a-rollout-gone-wrong
  step: pace
  name: maxUnavailable as a minimum
  do:
    - 'kubectl patch deployment web -p ''{"spec": {"strategy": {"rollingUpdate": {"maxSurge": 2, "maxUnavailable": 4}}}}'''
  shows: An update may now take all four Pods away at

- lab: 07-a-rollout-gone-wrong
  step: pace
  name: maxSurge as a total
  do:
    - 'kubectl patch deployment web -p ''{"spec": {"strategy": {"rollingUpdate": {"maxSurge": 6, "maxUnavailable": 0}}}}'''
  shows: maxSurge allows six Pods in addition to the four replicas

- lab: 07-a-rollout-gone-wrong
  step: pace
  name: a delayed probe
  do:
    - 'kubectl patch deployment web -p ''{"spec": {"strategy": {"rollingUpdate": {"maxSurge": 2, "maxUnavailable": 0}}}}'''
    - 'kubectl patch deployment web -p ''{"spec": {"template": {"spec": {"containers": [{"name": "nginx", "readinessProbe": {"initialDelaySeconds": 5}}]}}}}'''
  shows: initialDelaySeconds only delays the first probe

- lab: 07-a-rollout-gone-wrong
  step: pause
  name: no pause
  do:
    - kubectl set env deployment/web THEME=dark
  shows: The Deployment was not paused when you set THEME, so

- lab: 07-a-rollout-gone-wrong
  step: challenge
  name: a new change cause
  do:
    - kubectl annotate deployment shop kubernetes.io/change-cause=tested --overwrite
  shows: A change cause is only a note

- lab: 07-a-rollout-gone-wrong
  step: challenge
  name: one rollback
  do:
    - kubectl rollout resume deployment/shop
    - kubectl rollout undo deployment/shop
  shows: shop has the template of the revision with the change
