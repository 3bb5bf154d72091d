"""The StorageClasses that courses for a public cloud assume."""

import pytest

from tests.support.terminal.workstation.learner import learner_at
from tests.support.terminal.workstation.transcript import check
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

MANIFEST = """apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: a}
spec: {storageClassName: gp2, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: a}
spec:
  containers: [{name: a, image: nginx, volumeMounts: [{name: a, mountPath: /data}]}]
  volumes: [{name: a, persistentVolumeClaim: {claimName: a}}]"""
TRANSCRIPT = [
    (f"echo '{MANIFEST}' > a.yaml; kubectl create -f a.yaml", "pod/a created", 0),
    ("kubectl wait --for=condition=Ready pod/a --timeout=5m", "condition met", 0),
    ("kubectl describe pvc a", "Bound.*in place of kubernetes.io/aws-ebs", 0),
    ("kubectl delete -f a.yaml; until kubectl get pv 2>&1 | grep 'No resources'; do :; done", "No resources", 0),
]


def test_a_claim_for_a_public_cloud_gets_a_simulated_disk():
    with learner_at(World(members=1, workers=1)) as shell:
        check(shell, TRANSCRIPT)
