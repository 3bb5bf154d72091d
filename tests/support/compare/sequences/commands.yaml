# Kinds → commands for an object of one of them. A command with `-f -` gets a manifest, and <x|y> chooses at random.
# No command waits, and none ends the cause of a controller's backoff, because the result would depend on timing.
create:
  any: ['apply -f -', 'apply -f -', '<create|apply --server-side|create --save-config> -f -']
  cm: ['create cm NAME --from-literal=a=1']
  secret: ['create secret generic NAME --from-literal=a=1']
  sa: ['create sa NAME']
  pod: ['run NAME --image=nginx -l app=<a|b><| --port=80| --restart=Never>']
  svc: ['create svc <clusterip|nodeport> NAME --tcp=80:8080']
  deploy: ['create deploy NAME --image=nginx --replicas=<1|2|3>']
  job: ['create job NAME --image=nginx']
  pdb: ['create pdb NAME --selector=app=<a|b> --<max-unavailable|min-available>=1']
  role: ['create role NAME --verb=get --resource=<pods|deploy>']
  rolebinding: ['create rolebinding NAME --role=a --user=a']
change:
  any:
    - apply -f -
    - apply -f -<|| --dry-run=server| --validate=false>
    - apply --server-side -f -<|| --force-conflicts>
    - <replace|replace|create> -f -
    - diff -f -
    - delete KIND NAME --wait=false<|| --cascade=orphan| --cascade=foreground>
    - <label|label|annotate> KIND NAME <tier=web|tier=db|tier-|app-|tier=a/b><| --overwrite>
    - get KIND <NAME|NAME -o name|NAME -o jsonpath={.metadata.name}|-l app:web>
    - patch KIND NAME --type=json -p '[{"op":"<add|replace|remove>","path":"/metadata/labels/tier","value":"db"}]'
  cm secret:
    - patch KIND NAME<| --type=merge> -p '{"<data|data|date>":{"a":<"dHdv"|null|1>}}'
  pod:
    - label pod NAME app=<a|b> --overwrite
    - set <image pod/NAME *=nginx:1.26|env pod/NAME A=1>
  svc:
    - patch svc NAME -p '{"spec":{"type":"<NodePort|ClusterIP|nodeport>"}}'
    - patch svc NAME<| --type=merge> -p '{"spec":{"ports":[{<"port":81|"targetPort":81|"port":80,"targetPort":81>}]}}'
    - set selector svc NAME app=<a|b>
  deploy rs pod svc:
    - expose KIND NAME<| --port=80| --port=80 --name=b| --port=80 --type=NodePort>
  deploy rs sts:
    - scale KIND NAME --replicas=<0|1|2|3>
    - scale KIND NAME --replicas=<0|2> --current-replicas=<1|2>
    - patch KIND NAME<| --type=merge> -p '{"spec":{"<replicas|replicas|replica>":<2|"2"|-1>}}'
  deploy rs sts ds cj:
    - set image KIND/NAME <nginx|*|web>=nginx:<1.26|1.27>
    - set env KIND/NAME <A=1|A=2|A-|--list|--from=cm/a>
    - set <resources KIND/NAME --requests=cpu=50m|resources KIND/NAME --limits=cpu=20m|sa KIND/NAME default|sa KIND/NAME missing>
  deploy sts ds:
    - rollout <undo|undo|restart|pause|resume> KIND/NAME
    - rollout <history|status --watch=false|undo --to-revision=1> KIND/NAME
    - patch KIND NAME --type=json -p '[{"op":"<add|replace|remove>","path":"/spec/template/spec/containers/<0|0|1|-1>/args","value":["a"]}]'
    - >-
      patch KIND NAME<|| --type=merge> -p '{"spec":{"template":{"spec":{<"volumes":[{"emptyDir":{}}]|"containers":[{"image":"nginx"}]|"containers":[{"name":"side","image":"redis"}]|"serviceAccountName":null>}}}}'
    - delete pods -l app=NAME --wait=false
  job cj:
    - patch KIND NAME -p '{"spec":{"suspend":<true|false>}}'
  cj:
    - create job <a|b> --from=cj/NAME
  role rolebinding:
    - auth can-i <get|list> pods --as=a
  cm svc pod job cj rs:
    - <rollout status|rollout undo|rollout history|rollout restart|scale --replicas=2|set env -e A=1> KIND/NAME
