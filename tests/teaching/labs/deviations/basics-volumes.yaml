- lab: basics-volumes
  step: replace
  name: another restart
  do:
    - $ kubectl exec deployment/notes -- nginx -s stop
  shows: The container has restarted again, in the same Pod

- lab: basics-volumes
  step: claim
  name: a volume instead of a claim
  do:
    - |
      apply
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: notes}
      spec:
        accessModes: [ReadWriteOnce]
        capacity: {storage: 1Gi}
        hostPath: {path: /data}
  shows: You created a PersistentVolume, which represents the storage itself

- lab: basics-volumes
  step: claim
  name: the access mode of the example
  do:
    - |
      apply
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: notes}
      spec:
        accessModes: [ReadWriteMany]
        resources:
          requests: {storage: 1Gi}
  shows: Your claim asks for storage that many nodes share, which an ordinary

- lab: basics-volumes
  step: mount
  name: a second volume
  do:
    - |-
      kubectl patch deployment notes -p '{"spec": {"template": {"spec": {"volumes": [{"name": "notes", "persistentVolumeClaim": {"claimName": "notes"}}]}}}}'
  shows: The Pod template has a volume for a claim, but the mount

- lab: basics-volumes
  step: move
  name: both nodes are cordoned
  do:
    - kubectl cordon worker-1 worker-2
  shows: Both worker nodes are cordoned, so the scheduler can place a new

- lab: basics-volumes
  step: move
  name: the destination is cordoned
  do:
    - $ kubectl cordon $(printf 'worker-1\nworker-2\n' | grep -v $(kubectl get pods -o jsonpath='{.items[0].spec.nodeName}'))
  shows: You cordoned the node that does not run notes

- lab: basics-volumes
  step: delete
  name: the claim is in use
  do:
    - kubectl delete pvc notes --wait=false
  shows: The claim is marked for deletion, but stays as long as a

- lab: basics-volumes
  step: delete
  name: only the volume
  do:
    - kubectl delete pv --all --wait=false
  shows: The PersistentVolume is marked for deletion, but stays as long as a

- lab: basics-volumes
  step: delete
  name: only the Deployment
  do:
    - kubectl delete deployment notes
  shows: The Deployment and its Pod are gone, and the claim still has

- lab: basics-volumes
  step: challenge
  name: the cache in the claim
  do:
    - |
      apply
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: photos}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 2Gi}
    - |-
      kubectl patch deployment gallery -p '{"spec": {"template": {"spec": {"volumes": [{"name": "cache", "emptyDir": null, "persistentVolumeClaim": {"claimName": "photos"}}]}}}}'
  shows: The Pod template stores /thumbnails in a claim, so the cache would

- lab: basics-volumes
  step: challenge
  name: a third volume
  do:
    - |
      apply
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: photos}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 2Gi}
    - |-
      kubectl patch deployment gallery -p '{"spec": {"template": {"spec": {"volumes": [{"name": "photos", "persistentVolumeClaim": {"claimName": "photos"}}]}}}}'
  shows: The Pod template has a volume for a claim, but the mount
