- lab: basics-pods
  step: run
  name: a Deployment
  do:
    - kubectl create deployment web --image=nginx:1.27
  shows: You created a Deployment
