# Written by `make compare NAME=nodes OPTIONS=--record`.
versions: kubelet v1.34.3, containerd 1.6.20 and Linux 6.1.0-61-cloud-amd64
rollout:
  real:
    The new Pod is ready after: 34
    The old Pod is gone after: 46
    Requests fail for: 0
    Connections are refused for: 0
  simulated:
    The new Pod is ready after: 32
    The old Pod is gone after: 42
    Requests fail for: 0
    Connections are refused for: 0
drain:
  real:
    The old Pod is gone after: 13
    The new Pod is ready after: 34
    Requests fail for: 23
    Connections are refused for: 23
  simulated:
    The old Pod is gone after: 11
    The new Pod is ready after: 32
    Requests fail for: 21
    Connections are refused for: 21
lost-node:
  real:
    The node is not ready after: 47
    The old Pod is evicted after: 347
    The new Pod is ready after: 379
    Requests fail for: 379
    Connections are refused for: 332
  simulated:
    The node is not ready after: 46
    The old Pod is evicted after: 346
    The new Pod is ready after: 378
    Requests fail for: 378
    Connections are refused for: 333
