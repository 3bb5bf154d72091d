"""The programs in the images of etcd, kube-apiserver, kube-controller-manager, kube-scheduler and kube-proxy.

A program checks its flags and files as the real one does, and then declares to the engine that it serves. The work itself
is done by the same component as in the `managed` layout. A healthy program waits without polling.

Start with: `component.py`.
"""

PROGRAMS: dict[str, str] = {
    "etcd": "etcd:main",
    "etcd/client": "etcd:client_connection",
    "etcd/metrics": "etcd:metrics_connection",
    "kube-apiserver": "apiserver:main",
    "kube-apiserver/connection": "apiserver:connection",
    "kube-controller-manager": "controller_manager:main",
    "kube-proxy": "kube_proxy:main",
    "kube-proxy/metrics": "kube_proxy:metrics_connection",
    "kube-scheduler": "scheduler:main",
    "component/health": "component:health_connection",
}
