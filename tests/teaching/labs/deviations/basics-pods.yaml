- lab: basics-pods
  step: run
  name: a Deployment
  do:
    - kubectl create deployment web --image=nginx:1.27
  shows: You created a Deployment

- lab: basics-pods
  step: exec
  name: the command in a new Pod
  do:
    - kubectl run stopper --image=nginx:1.27 -- nginx -s stop
  shows: You created another Pod for your command

- lab: basics-pods
  step: delete
  name: the process is stopped again
  do:
    - $ kubectl exec web -- nginx -s stop
  shows: The container has restarted again, and the Pod still exists

- lab: basics-pods
  step: manifest
  name: applied to the existing Pod
  do:
    - $ kubectl run db --image=postgres:17 --env=POSTGRES_PASSWORD=example --dry-run=client -o yaml > db.yaml
    - $ kubectl apply -f db.yaml
  shows: The API server rejected your change, so the Pod db is as

- lab: basics-pods
  step: manifest
  name: a variable of the shell
  do:
    - $ export POSTGRES_PASSWORD=example
    - kubectl delete pod db
    - kubectl run db --image=postgres:17
  shows: You created the Pod db again, but its spec has no variables

- lab: basics-pods
  step: challenge
  name: a new image for db
  do:
    - kubectl set image pod/db db=mysql:8.4
  shows: The Pod with the MySQL image is still named db

- lab: basics-pods
  step: challenge
  name: the variable of PostgreSQL
  do:
    - kubectl run mysql --image=mysql:8.4 --env=POSTGRES_PASSWORD=example
  shows: The Pod mysql has the variable POSTGRES_PASSWORD, which MySQL ignores

- lab: basics-pods
  step: challenge
  name: db is left
  do:
    - kubectl run mysql --image=mysql:8.4 --env=MYSQL_ROOT_PASSWORD=example
  shows: MySQL is running, and the Pod db still exists beside it
