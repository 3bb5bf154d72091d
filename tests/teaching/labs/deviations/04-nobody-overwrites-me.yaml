- lab: 04-nobody-overwrites-me
  step: The first sale
  name: the sale comes first
  do:
    - 'kubectl patch configmap board -p ''{"data": {"seats": "9"}}'''
    - kubectl get configmap board -o yaml > ~/mine.yaml
  shows: The ConfigMap has changed, so a copy that you read

- lab: 04-nobody-overwrites-me
  step: Save what is old
  name: a patch
  do:
    - 'kubectl patch configmap board -p ''{"data": {"seats": "8"}}'''
  shows: The API server accepted your write, so it had no

- lab: 04-nobody-overwrites-me
  step: Save what is old
  name: create
  do:
    - kubectl create -f ~/mine.yaml
  shows: You asked for a new ConfigMap, and not for an

- lab: 04-nobody-overwrites-me
  step: Again, with open eyes
  name: a forced write
  do:
    - grep -v resourceVersion ~/mine.yaml | kubectl replace -f -
  shows: The API server accepted your write, but the other client

- lab: 04-nobody-overwrites-me
  step: Again, with open eyes
  name: the old copy again
  do:
    - 'sed ''s/seats: "9"/seats: "8"/'' ~/mine.yaml | kubectl replace -f -'
  shows: The API server rejected your write again

- lab: 04-nobody-overwrites-me
  step: challenge
  name: a lost update
  do:
    - 'kubectl patch configmap stock -p ''{"data": {"mugs": "17"}}'''
    - 'kubectl patch configmap stock -p ''{"data": {"mugs": "30"}}'''
  shows: The API server accepted both writes, so the second replaced

- lab: 04-nobody-overwrites-me
  step: challenge
  name: no collision
  do:
    - 'kubectl patch configmap stock -p ''{"data": {"mugs": "17"}}'''
    - 'kubectl patch configmap stock -p ''{"data": {"mugs": "27"}}'''
  shows: The count is correct, but the API server has seen
