- lab: operations-cascading-failures
  step: down
  name: deleting the Pod
  do:
    - kubectl delete pods -l app=payments
  shows: The Deployment payments still asks for a Pod, so it

- lab: operations-cascading-failures
  step: slow
  name: the variable of another application
  do:
    - kubectl set env deployment/orders BANK_DELAY=2s
    - kubectl scale deployment payments --replicas=1
  shows: You set BANK_DELAY in an application that does not call

- lab: operations-cascading-failures
  step: contain
  name: a longer timeout
  do:
    - kubectl set env deployment/orders TIMEOUT=5s
  shows: With this timeout, orders still waits two seconds for the

- lab: operations-cascading-failures
  step: contain
  name: the timeout of another application
  do:
    - kubectl set env deployment/payments TIMEOUT=300ms
  shows: That TIMEOUT does not limit the calls to payments

- lab: operations-cascading-failures
  step: contain
  name: more Pods
  do:
    - kubectl scale deployment payments --replicas=3
  shows: More Pods of payments do not make the bank faster

- lab: operations-cascading-failures
  step: flood
  name: the users of the storefront
  do:
    - kubectl annotate service storefront --overwrite cluster-viz.dev/users=50
  shows: You changed the Service storefront, whose requests pass through the

- lab: operations-cascading-failures
  step: storm
  name: a rate of zero
  do:
    - kubectl annotate service catalog --overwrite cluster-viz.dev/users=0
  shows: Setting the rate to 0 leaves the annotation on the

- lab: operations-cascading-failures
  step: end-storm
  name: two retries
  do:
    - kubectl set env deployment/storefront RETRIES=2
  shows: Two retries make three calls, so the catalog can get

- lab: operations-cascading-failures
  step: end-storm
  name: a restart
  do:
    - kubectl rollout restart deployment catalog
  shows: You changed the catalog, but the extra requests come from

- lab: operations-cascading-failures
  step: shed
  name: a long queue
  do:
    - kubectl set env deployment/catalog QUEUE=100
  shows: At 100 requests a second, this queue takes longer than

- lab: operations-cascading-failures
  step: challenge
  name: one retry
  do:
    - kubectl set env deployment/orders TIMEOUT=700ms RETRIES=1
  shows: RETRIES counts the attempts after the first

- lab: operations-cascading-failures
  step: challenge
  name: a long timeout
  do:
    - kubectl set env deployment/orders TIMEOUT=3s RETRIES=0
  shows: With this timeout, orders can wait longer than a user

- lab: operations-cascading-failures
  step: end-storm
  name: a misspelled variable
  do:
    - kubectl set env deployment/storefront RETRY=1
  shows: has RETRIES set to “3”
