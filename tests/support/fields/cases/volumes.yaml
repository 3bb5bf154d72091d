ConfigMap and Secret:
  given: &sources
    map: {kind: ConfigMap, object: {data: {a: one, b: two}}}
    secret: {kind: Secret, object: {stringData: {a: three}}}
  container: {volumeMounts: [&v {name: v, mountPath: /v}, &w {name: w, mountPath: /w}]}
  pod:
    volumes:
    - name: v
      configMap:
        name: !either [map, none]
        defaultMode: !optional 0400
        optional: !optional true
        items: [{key: !either [a, b], path: !either [f, other]}, {key: b, path: g, mode: !optional 0600}, &absent {key: z, path: z}]
    - name: w
      secret:
        secretName: !either [secret, none]
        defaultMode: !optional 0440
        optional: !optional true
        items: !optional [{key: a, path: f}, *absent]
  steps: [exec x stat -Lc %a /v/f /v/g /w/f; cat /v/f /w/f]
  expect: ^400\n600\n440\nonethree$
downward API:
  container: {volumeMounts: [*v], resources: {requests: {cpu: 10m}}}
  pod:
    volumes:
    - name: v
      downwardAPI:
        defaultMode: !optional 0400
        items:
        - {path: !either [f, other], fieldRef: {fieldPath: !either [metadata.name, metadata.uid]}}
        - {path: g, mode: !optional 0600, resourceFieldRef: {containerName: c, resource: requests.cpu, divisor: !optional 1m}}
  steps: [exec x stat -Lc %a /v/f /v/g; cat /v/f /v/g]
  expect: ^400\n600\nx10$
projected:
  given: *sources
  container: {volumeMounts: [*v]}
  pod:
    volumes:
    - name: v
      projected:
        defaultMode: !optional 0400
        sources:
        - configMap: {name: !either [map, none], optional: !optional true, items: !optional [{key: a, path: f}, *absent]}
        - secret: {name: !either [secret, none], optional: !optional true, items: !optional [{key: a, path: g}, {key: z, path: zz}]}
        - downwardAPI: {items: !optional [{path: h, fieldRef: {fieldPath: metadata.name}}]}
  steps: [exec x cd /v; stat -Lc %a f; cat f g h]
  expect: ^400\nonethreex$
token:
  container: {volumeMounts: [*v]}
  pod:
    volumes:
    - name: v
      projected:
        sources: [serviceAccountToken: {path: !either [f, other], audience: !optional vault, expirationSeconds: !optional 1000}]
  steps: [exec x cut -d. -f2 /v/f | sed s/$/==/ | base64 -d]
  expect: ['"aud":\["vault"', '"iat":1767225602', '"exp":1767226602']
mounts:
  given: *sources
  pod: {volumes: [{name: !only [v, other], configMap: {name: map}}, {name: w, emptyDir: {}}]}
  container:
    env: [{name: KEY, value: b}]
    volumeMounts:
    - {name: !either [v, w], mountPath: !either [/a, /other], subPath: !optional a}
    - {name: v, mountPath: /b, subPathExpr: !optional $(KEY)}
    - {name: w, mountPath: /w, readOnly: !optional true}
    - {name: w, mountPath: /r, readOnly: true, recursiveReadOnly: !optional IfPossible}
  steps: [exec x cat /a /b; touch /w/f, get Pod status.containerStatuses.volumeMounts.recursiveReadOnly]
  expect: [^onetwo, Read-only file system, Enabled]
emptyDir:
  container: {volumeMounts: [*v]}
  pod: {volumes: [{name: v, emptyDir: {medium: !optional Memory, sizeLimit: !optional 1Mi}}]}
  steps: [exec x df /v]
  expect: tmpfs +1024\b
hostPath:
  container: {volumeMounts: [*v]}
  pod: {volumes: [{name: v, hostPath: {path: !either [/etc, /tmp], type: !either [Directory, File]}}]}
  steps: [exec x cat /v/hostname]
  expect: ^worker-
image:
  container: {volumeMounts: [*v]}
  pod: {volumes: [{name: v, image: {reference: !either ["alpine:3.20", "busybox:1.36"], pullPolicy: !either [Always, Never]}}]}
  steps: [exec x cat /v/etc/alpine-release]
  expect: ^3\.
  alone: true
NFS:
  given:
    writer:
      container: {volumeMounts: [*v], command: [sh, -c, echo shared > /v/f; sleep 99]}
      pod: {volumes: [{name: v, nfs: {server: files, path: /a}}]}
  container: {volumeMounts: [*v]}
  pod: {volumes: [{name: v, nfs: {server: !either [files, other], path: !either [/a, /b], readOnly: !optional true}}]}
  steps: [exec x cat /v/f; touch /v/g]
  expect: ^shared\n.*Read-only file system
claim:
  given:
    data: &claim {kind: PersistentVolumeClaim, spec: &disk {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  container: {volumeMounts: [*v]}
  pod: {volumes: [{name: v, persistentVolumeClaim: {claimName: !either [data, none], readOnly: !optional true}}]}
  steps: [exec x touch /v/f]
  expect: Read-only file system
change of the group:
  given:
    data: *claim
    writer:
      container: {volumeMounts: [*v], command: [sh, -c, touch /v/f; chgrp 5 /v/f]}
      pod:
        restartPolicy: Never
        securityContext: {fsGroup: 9}
        volumes: &data [{name: v, persistentVolumeClaim: {claimName: data}}]
  container: {volumeMounts: [*v]}
  pod: {volumes: *data, securityContext: {fsGroup: 9, fsGroupChangePolicy: !optional OnRootMismatch}}
  steps: [exec x stat -c %g /v/f]
  expect: ^5$
ephemeral block device:
  container: {volumeDevices: [{name: !either [v, w], devicePath: !either [/dev/disk, /dev/other]}]}
  pod:
    volumes:
    - {name: w, ephemeral: {volumeClaimTemplate: {spec: {<<: *disk, volumeMode: Block}}}}
    - name: v
      ephemeral:
        volumeClaimTemplate:
          metadata: !optional {labels: {use: scratch}}
          spec:
            accessModes: [ReadWriteOnce]
            resources: {requests: !either [{storage: 2Gi}, {storage: 3Gi}]}
            volumeMode: !optional Block
  steps: [wait 10, exec x stat -c %s /dev/disk, get PersistentVolumeClaim metadata.labels.use]
  expect: ^2147483648\s+scratch
choice of a PersistentVolume:
  given:
    volume:
      kind: PersistentVolume
      object: {metadata: {name: NAMESPACE, labels: {for: NAMESPACE}}}
      spec: {storageClassName: NAMESPACE, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /tmp}}
  pod:
    volumes:
    - name: v
      ephemeral:
        volumeClaimTemplate:
          spec:
            resources: {requests: {storage: 1Gi}}
            accessModes: !either [[ReadWriteOnce], [ReadWriteMany]]
            storageClassName: !either [NAMESPACE, other]
            selector: {matchLabels: !either [{for: NAMESPACE}, {for: other}]}
            volumeName: !either [null, other]
  steps: [get PersistentVolumeClaim status.phase]
  expect: Bound
