"""Volumes of pods: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, created, pod

pytestmark = pytest.mark.quick

LABEL, QUALIFIED, VALUE = formats.LABEL, formats.QUALIFIED, formats.VALUE


def volume(**source: Any) -> dict[str, Any]:
    return {"spec.volumes": [{"name": "v", **source}]}


V = "spec.volumes[0]"
VOLUMES: Table = {
    "none": (volume(),),  # an emptyDir by default
    "two sources": (
        volume(emptyDir={}, hostPath={"path": "/x"}),
        f"{V}.hostPath: Forbidden: may not specify more than 1 volume type",
    ),
    "two of a name": (
        {"spec.volumes": [{"name": "v", "emptyDir": {}}, {"name": "v", "emptyDir": {}}]},
        'spec.volumes[1].name: Duplicate value: "v"',
    ),
    "name": ({"spec.volumes": [{"name": "V", "emptyDir": {}}]}, f'{V}.name: Invalid value: "V": {LABEL}'),
    "host path": (volume(hostPath={"path": "/var/log", "type": "Directory"}),),
    "host path upwards": (
        volume(hostPath={"path": "/a/../b"}),
        f"{V}.hostPath.path: Invalid value: \"/a/../b\": must not contain '..'",
    ),
    "host path missing": (volume(hostPath={"path": ""}), f"{V}.hostPath.path: Required value"),
    "claim without name": (
        volume(persistentVolumeClaim={"claimName": ""}),
        f"{V}.persistentVolumeClaim.claimName: Required value",
    ),
    "secret without name": (volume(secret={}), f"{V}.secret.secretName: Required value"),
    "file mode": (
        volume(configMap={"name": "x", "defaultMode": 4096}),
        f"{V}.configMap.defaultMode: Invalid value: 4096: must be a number between 0 and 0777 (octal), both inclusive",
    ),
    "item upwards": (
        volume(configMap={"name": "x", "items": [{"key": "a", "path": "../a"}]}),
        f"{V}.configMap.items[0].path: Invalid value: \"../a\": must not contain '..'",
    ),
    "nfs": (
        volume(nfs={"server": "s", "path": "x"}),
        f'{V}.nfs.path: Invalid value: "x": must be an absolute path',
    ),
    "token too short": (
        volume(projected={"sources": [{"serviceAccountToken": {"path": "t", "expirationSeconds": 5}}]})
        | {"spec.serviceAccountName": "default"},
        f"{V}.projected.sources[0].serviceAccountToken.expirationSeconds: Invalid value: 5: may not specify a duration"
        " less than 10 minutes",
    ),
    "projected twice to a path": (
        volume(
            projected={
                "sources": [
                    {"configMap": {"name": "a", "items": [{"key": "k", "path": "p"}]}},
                    {"secret": {"name": "b", "items": [{"key": "k", "path": "p"}]}},
                ]
            }
        ),
        f'{V}.projected: Invalid value: "b": conflicting duplicate paths',
    ),
    "disk's partition": (
        volume(gcePersistentDisk={"pdName": "", "partition": 300}),
        "spec.volumes[0].persistentDisk.pdName: Required value",
        "spec.volumes[0].persistentDisk.partition: Invalid value: 300: must be between 1 and 255, inclusive",
    ),
    "block store": (
        volume(awsElasticBlockStore={"volumeID": "v", "partition": 300}),
        "spec.volumes[0].awsElasticBlockStore.partition: Invalid value: 300: must be between 1 and 255, inclusive",
    ),
    "repository": (
        volume(gitRepo={"repository": "", "directory": "../a"}),
        "spec.volumes[0].gitRepo.repository: Required value",
        "spec.volumes[0].gitRepo.directory: Invalid value: \"../a\": must not contain '..'",
    ),
    "portal": (
        volume(iscsi={"targetPortal": "", "iqn": ""}),
        "spec.volumes[0].iscsi.targetPortal: Required value",
        "spec.volumes[0].iscsi.iqn: Required value",
    ),
    "portal's name": (
        volume(iscsi={"targetPortal": "p", "iqn": "x", "lun": 300, "chapAuthSession": True}),
        'spec.volumes[0].iscsi.iqn: Invalid value: "x": must be valid format starting with iqn, eui, or naa',
        "spec.volumes[0].iscsi.lun: Invalid value: 300: must be between 0 and 255, inclusive",
        "spec.volumes[0].iscsi.secretRef: Required value",
    ),
    "portal's shape": (
        volume(iscsi={"targetPortal": "p", "iqn": "iqn.x"}),
        'spec.volumes[0].iscsi.iqn: Invalid value: "iqn.x": must be valid format',
    ),
    "dataset": (
        volume(flocker={}),
        "spec.volumes[0].flocker: Required value: one of datasetName and datasetUUID is required",
    ),
    "two datasets": (
        volume(flocker={"datasetName": "a/b", "datasetUUID": "u"}),
        'spec.volumes[0].flocker: Invalid value: "resource": datasetName and datasetUUID can not be'
        " specified simultaneously",
        "spec.volumes[0].flocker.datasetName: Invalid value: \"a/b\": must not contain '/'",
    ),
    "no wire": (
        volume(fc={}),
        "spec.volumes[0].fc.targetWWNs: Required value: must specify either targetWWNs or wwids, but not both",
    ),
    "two wires": (
        volume(fc={"targetWWNs": ["a"], "wwids": ["b"]}),
        'spec.volumes[0].fc.targetWWNs: Invalid value: ["a"]: targetWWNs and wwids can not be specified simultaneously',
        "spec.volumes[0].fc.lun: Required value: lun is required if targetWWNs is specified",
    ),
    "wire": (
        volume(fc={"targetWWNs": ["a"], "lun": 300}),
        "spec.volumes[0].fc.lun: Invalid value: 300: must be between 0 and 255, inclusive",
    ),
    "driver": (
        volume(flexVolume={"driver": "", "options": {"a.kubernetes.io/x": "y"}}),
        "spec.volumes[0].flexVolume.driver: Required value",
        'spec.volumes[0].flexVolume.options[a.kubernetes.io/x]: Invalid value: "a.kubernetes.io/x":'
        " kubernetes.io and k8s.io namespaces are reserved",
    ),
    "cloud disk": (
        volume(azureDisk={"diskName": "", "diskURI": "", "kind": "X", "cachingMode": "X"}),
        "spec.volumes[0].azureDisk.diskName: Required value",
        "spec.volumes[0].azureDisk.diskURI: Required value",
        'spec.volumes[0].azureDisk.cachingMode: Unsupported value: "X": supported values: "None",'
        ' "ReadOnly", "ReadWrite"',
        'spec.volumes[0].azureDisk.kind: Unsupported value: "X": supported values: "Dedicated", "Managed", "Shared"',
    ),
    "cloud file": (
        volume(azureFile={"secretName": "", "shareName": ""}),
        "spec.volumes[0].azureFile.secretName: Required value",
        "spec.volumes[0].azureFile.shareName: Required value",
    ),
    "monitors": (
        volume(cephfs={"monitors": []}),
        "spec.volumes[0].cephfs.monitors: Required value",
    ),
    "image": (
        volume(rbd={"monitors": [], "image": ""}),
        "spec.volumes[0].rbd.monitors: Required value",
        "spec.volumes[0].rbd.image: Required value",
    ),
    "storage": (
        volume(storageos={"volumeName": "", "volumeNamespace": "N"}),
        "spec.volumes[0].storageos.volumeName: Required value",
        f'spec.volumes[0].storageos.volumeNamespace: Invalid value: "N": {LABEL}',
    ),
    "host's parent": (
        volume(hostPath={"path": "/a/../b", "type": "X"}),
        "spec.volumes[0].hostPath.path: Invalid value: \"/a/../b\": must not contain '..'",
        'spec.volumes[0].hostPath.type: Unsupported value: "X": supported values: "", "BlockDevice",'
        ' "CharDevice", "Directory", "DirectoryOrCreate", "File", "FileOrCreate", "Socket"',
    ),
    "server": (
        volume(nfs={"server": "", "path": "a"}),
        "spec.volumes[0].nfs.server: Required value",
        'spec.volumes[0].nfs.path: Invalid value: "a": must be an absolute path',
    ),
    "modes": (
        volume(configMap={"name": "c", "defaultMode": 9999, "items": [{"key": "", "path": "", "mode": -1}]}),
        "spec.volumes[0].configMap.defaultMode: Invalid value: 9999: must be a number between 0 and 0777"
        " (octal), both inclusive",
        "spec.volumes[0].configMap.items[0].key: Required value",
        "spec.volumes[0].configMap.items[0].path: Required value",
        "spec.volumes[0].configMap.items[0].mode: Invalid value: -1: must be a number between 0 and 0777"
        " (octal), both inclusive",
    ),
    "items elsewhere": (
        volume(secret={"secretName": "s", "items": [{"key": "a", "path": "../b"}]}),
        "spec.volumes[0].secret.items[0].path: Invalid value: \"../b\": must not contain '..'",
    ),
    "fields": (volume(downwardAPI={"items": [{"path": "a", "fieldRef": {"fieldPath": "metadata.name"}}]}),),
    "fields of nothing": (
        volume(downwardAPI={"items": [{"path": ""}]}),
        "spec.volumes[0].downwardAPI.path: Required value",
        "spec.volumes[0].downwardAPI: Required value: one of fieldRef and resourceFieldRef is required",
    ),
    "fields of two": (
        volume(
            downwardAPI={
                "items": [
                    {
                        "path": "a",
                        "fieldRef": {"fieldPath": "metadata.name"},
                        "resourceFieldRef": {"containerName": "c", "resource": "limits.cpu"},
                    }
                ]
            }
        ),
        'spec.volumes[0].downwardAPI: Invalid value: "resource": fieldRef and resourceFieldRef can not be'
        " specified simultaneously",
    ),
    "parts": (
        volume(
            projected={
                "sources": [
                    {"serviceAccountToken": {"path": "", "expirationSeconds": 5}},
                    {"secret": {"name": "s", "items": [{"key": "a", "path": "x"}]}},
                    {"configMap": {"name": "c", "items": [{"key": "a", "path": "x"}]}},
                ]
            }
        ),
        "spec.volumes[0].projected.sources[0].serviceAccountToken.expirationSeconds: Invalid value: 5: may"
        " not specify a duration less than 10 minutes",
        "spec.volumes[0].projected.path: Required value",
        'spec.volumes[0].projected: Invalid value: "c": conflicting duplicate paths',
        "spec.volumes[0].projected.sources[0].serviceAccountToken: Forbidden: must not be specified when"
        " serviceAccountName is not set",
    ),
    "no parts": (volume(projected={"sources": [{}]}),),
    "claim of its own": (
        volume(ephemeral={"volumeClaimTemplate": {"spec": {"accessModes": ["ReadWriteOnce"]}}}),
        "spec.volumes[0].ephemeral.volumeClaimTemplate.spec.resources[storage]: Required value",
    ),
    "claim of nothing": (
        volume(ephemeral={}),
        "spec.volumes[0].ephemeral.volumeClaimTemplate: Required value",
    ),
    "image of nothing": (
        volume(image={"reference": "", "pullPolicy": "X"}),
        "spec.volumes[0].image.reference: Required value",
        'spec.volumes[0].image.pullPolicy: Unsupported value: "X": supported values: "Always", "IfNotPresent", "Never"',
    ),
    "memory": (
        volume(emptyDir={"medium": "Memory", "sizeLimit": "-1"}),
        "spec.volumes[0].emptyDir.sizeLimit: Forbidden: SizeLimit field must be a valid resource quantity",
    ),
    "csi": (
        volume(csi={"driver": "", "nodePublishSecretRef": {"name": ""}}),
        "spec.volumes[0].csi.driver: Required value",
        f'spec.volumes[0].csi.driver: Invalid value: "": {formats.SUBDOMAIN}',
        "spec.volumes[0].csi.nodePublishSecretRef.name: Required value",
    ),
    "no source": ({"spec.volumes": [{"name": "v", "projected": {"sources": [{}]}}]},),
    "two projections": (
        {
            "spec.volumes": [
                {"name": "v", "projected": {"sources": [{"secret": {"name": "a"}, "configMap": {"name": "b"}}]}}
            ]
        },
        "spec.volumes[0].projected.sources[0]: Forbidden: may not specify more than 1 volume type per source",
    ),
    "secret of no name": (
        {"spec.volumes": [{"name": "v", "projected": {"sources": [{"secret": {}}]}}]},
        "spec.volumes[0].projected.sources[0].secret.name: Required value",
    ),
    "facts of the pod": (
        {
            "spec.volumes": [
                {
                    "name": "v",
                    "projected": {
                        "sources": [
                            {
                                "downwardAPI": {
                                    "items": [
                                        {"path": "a", "resourceFieldRef": {"resource": "x"}, "mode": 1000},
                                        {"path": "a", "fieldRef": {"fieldPath": "metadata.name"}},
                                    ]
                                }
                            }
                        ]
                    },
                }
            ]
        },
        "spec.volumes[0].projected.sources[0].downwardAPI.resourceFieldRef.containerName: Required value",
        "spec.volumes[0].projected.sources[0].downwardAPI.mode: Invalid value: 1000: must be a number"
        " between 0 and 0777 (octal), both inclusive",
        'spec.volumes[0].projected: Invalid value: "a": conflicting duplicate paths',
    ),
    "bundles": (
        {
            "spec.volumes": [
                {
                    "name": "v",
                    "projected": {
                        "sources": [
                            {"clusterTrustBundle": {"path": "a", "name": "b"}},
                            {"clusterTrustBundle": {"path": "b"}},
                            {"clusterTrustBundle": {"name": ""}},
                            {"clusterTrustBundle": {"path": "c", "name": "b", "signerName": "s"}},
                        ]
                    },
                }
            ]
        },
        "spec.volumes[0].projected.sources[1].clusterTrustBundle: Required value: either name or signerName"
        " must be specified",
        "spec.volumes[0].projected.sources[2].clusterTrustBundle.name: Required value: must be a valid object name",
        "spec.volumes[0].projected.sources[2].clusterTrustBundle.path: Required value",
        'spec.volumes[0].projected.sources[3].clusterTrustBundle: Invalid value: {"name":"b","path":"c",'
        '"signerName":"s"}: only one of name and signerName may be used',
    ),
    "token for years": (
        {
            "spec.volumes": [
                {
                    "name": "v",
                    "projected": {"sources": [{"serviceAccountToken": {"path": "t", "expirationSeconds": 2**33}}]},
                }
            ]
        },
        "spec.volumes[0].projected.sources[0].serviceAccountToken.expirationSeconds: Invalid value:"
        " 8589934592: may not specify a duration larger than 2^32 seconds",
        "spec.volumes[0].projected.sources[0].serviceAccountToken: Forbidden: must not be specified when"
        " serviceAccountName is not set",
    ),
}


@cases(
    volume=("pods", pod(), VOLUMES),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes
