- lab: basics-namespaces
  step: repair
  name: a Pod in the default namespace
  do:
    - kubectl run web --image=nginx:1.28
  shows: You created a Pod web in the namespace default

- lab: basics-namespaces
  step: challenge
  name: the Pod is deleted
  do:
    - kubectl delete pod invoices -n billing
  shows: You deleted the Pod invoices, and the logs of its containers went

- lab: basics-namespaces
  step: challenge
  name: the image of the wrong container
  do:
    - kubectl set image pod/invoices -n billing mailer=nginx:1.28
  shows: You changed the image of mailer, which is the container that crashed
