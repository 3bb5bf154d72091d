# Written by `make compare NAME=nodes OPTIONS=--record`.
crash-at-once: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 25 s: restarts=0 1/1 Running phase=Running
  at 28 s: restarts=0 0/1 Error phase=Running
  at 30 s: restarts=1 1/1 Running phase=Running
  at 32 s: restarts=1 0/1 Error phase=Running
  at 44 s: restarts=1 0/1 CrashLoopBackOff phase=Running back-off=10s
  at 47 s: restarts=2 0/1 Error phase=Running
  at 59 s: restarts=2 0/1 CrashLoopBackOff phase=Running back-off=20s
  at 71 s: restarts=3 1/1 Running phase=Running
  at 72 s: restarts=3 0/1 Error phase=Running
  at 87 s: restarts=3 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 117 s: restarts=4 1/1 Running phase=Running
  at 118 s: restarts=4 0/1 Error phase=Running
  at 129 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=1m20s
  at 198 s: restarts=5 1/1 Running phase=Running
out-of-memory: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 9 s: restarts=0 1/1 Running phase=Running
  at 16 s: restarts=0 0/1 OOMKilled phase=Running
  at 19 s: restarts=1 1/1 Running phase=Running
  at 25 s: restarts=1 0/1 OOMKilled phase=Running
  at 36 s: restarts=1 0/1 CrashLoopBackOff phase=Running back-off=10s
  at 42 s: restarts=2 1/1 Running phase=Running
  at 47 s: restarts=2 0/1 OOMKilled phase=Running
  at 59 s: restarts=2 0/1 CrashLoopBackOff phase=Running back-off=20s
  at 75 s: restarts=3 1/1 Running phase=Running
  at 81 s: restarts=3 0/1 OOMKilled phase=Running
  at 95 s: restarts=3 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 122 s: restarts=4 1/1 Running phase=Running
  at 128 s: restarts=4 0/1 OOMKilled phase=Running
  at 140 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=1m20s
  at 221 s: restarts=5 1/1 Running phase=Running
crash-on-failure: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 23 s: restarts=0 1/1 Running phase=Running
  at 29 s: restarts=0 0/1 Error phase=Running
  at 33 s: restarts=1 1/1 Running phase=Running
  at 41 s: restarts=1 0/1 Error phase=Running
  at 54 s: restarts=1 0/1 CrashLoopBackOff phase=Running back-off=10s
  at 56 s: restarts=2 1/1 Running phase=Running
  at 61 s: restarts=2 0/1 Error phase=Running
  at 73 s: restarts=2 0/1 CrashLoopBackOff phase=Running back-off=20s
  at 85 s: restarts=3 1/1 Running phase=Running
  at 91 s: restarts=3 0/1 Error phase=Running
  at 102 s: restarts=3 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 133 s: restarts=4 1/1 Running phase=Running
  at 140 s: restarts=4 0/1 Error phase=Running
  at 153 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=1m20s
  at 233 s: restarts=5 1/1 Running phase=Running
crash-of-an-init-container: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 Init:0/1 phase=Pending
  at 30 s: restarts=0 0/1 Init:Error phase=Pending
  at 32 s: restarts=1 0/1 Init:0/1 phase=Pending
  at 41 s: restarts=1 0/1 Init:Error phase=Pending
  at 56 s: restarts=1 0/1 Init:CrashLoopBackOff phase=Pending back-off=10s
  at 58 s: restarts=2 0/1 Init:0/1 phase=Pending
  at 65 s: restarts=2 0/1 Init:Error phase=Pending
  at 78 s: restarts=2 0/1 Init:CrashLoopBackOff phase=Pending back-off=20s
  at 94 s: restarts=3 0/1 Init:0/1 phase=Pending
  at 99 s: restarts=3 0/1 Init:Error phase=Pending
  at 111 s: restarts=3 0/1 Init:CrashLoopBackOff phase=Pending back-off=40s
  at 153 s: restarts=4 0/1 Init:0/1 phase=Pending
  at 158 s: restarts=4 0/1 Init:Error phase=Pending
  at 172 s: restarts=4 0/1 Init:CrashLoopBackOff phase=Pending back-off=1m20s
  at 241 s: restarts=5 0/1 Init:0/1 phase=Pending
crash-of-a-sidecar: |
  at 0 s: restarts=0 0/2 Pending phase=Pending
  at 0 s: restarts=0 0/2 Init:0/1 phase=Pending
  at 24 s: restarts=0 1/2 PodInitializing phase=Pending
  at 26 s: restarts=0 2/2 Running phase=Running
  at 40 s: restarts=0 1/2 Init:Error phase=Running
  at 45 s: restarts=1 2/2 Running phase=Running
  at 61 s: restarts=1 1/2 Init:Error phase=Running
  at 72 s: restarts=1 1/2 Init:CrashLoopBackOff phase=Running back-off=10s
  at 73 s: restarts=2 2/2 Running phase=Running
  at 89 s: restarts=2 1/2 Init:Error phase=Running
  at 100 s: restarts=2 1/2 Init:CrashLoopBackOff phase=Running back-off=20s
  at 116 s: restarts=3 2/2 Running phase=Running
  at 132 s: restarts=3 1/2 Init:Error phase=Running
  at 145 s: restarts=3 1/2 Init:CrashLoopBackOff phase=Running back-off=40s
  at 174 s: restarts=4 2/2 Running phase=Running
  at 190 s: restarts=4 1/2 Init:Error phase=Running
  at 204 s: restarts=4 1/2 Init:CrashLoopBackOff phase=Running back-off=1m20s
  at 275 s: restarts=5 2/2 Running phase=Running
crash-after-a-while: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 25 s: restarts=0 1/1 Running phase=Running
  at 43 s: restarts=0 0/1 Error phase=Running
  at 46 s: restarts=1 1/1 Running phase=Running
  at 61 s: restarts=1 0/1 Error phase=Running
  at 77 s: restarts=1 0/1 CrashLoopBackOff phase=Running back-off=10s
  at 79 s: restarts=2 1/1 Running phase=Running
  at 95 s: restarts=2 0/1 Error phase=Running
  at 110 s: restarts=2 0/1 CrashLoopBackOff phase=Running back-off=20s
  at 122 s: restarts=3 1/1 Running phase=Running
  at 138 s: restarts=3 0/1 Error phase=Running
  at 151 s: restarts=3 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 189 s: restarts=4 1/1 Running phase=Running
  at 206 s: restarts=4 0/1 Error phase=Running
  at 216 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=1m20s
  at 288 s: restarts=5 1/1 Running phase=Running
liveness-tcp: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 8 s: restarts=0 1/1 Running phase=Running
  at 33 s: restarts=1 1/1 Running phase=Running
  at 63 s: restarts=2 1/1 Running phase=Running
  at 99 s: restarts=3 1/1 Running phase=Running
  at 122 s: restarts=4 1/1 Running phase=Running
  at 151 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 198 s: restarts=5 1/1 Running phase=Running
post-start-fails: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 5 s: restarts=0 0/1 PostStartHookError phase=Running
  at 7 s: restarts=1 0/1 PostStartHookError phase=Running
  at 8 s: restarts=1 0/1 CrashLoopBackOff phase=Running back-off=10s
  at 24 s: restarts=2 0/1 PostStartHookError phase=Running
  at 25 s: restarts=2 0/1 CrashLoopBackOff phase=Running back-off=20s
  at 55 s: restarts=3 0/1 PostStartHookError phase=Running
  at 56 s: restarts=3 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 101 s: restarts=4 0/1 PostStartHookError phase=Running
  at 112 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=1m20s
  at 192 s: restarts=5 0/1 PostStartHookError phase=Running
  at 194 s: restarts=5 0/1 CrashLoopBackOff phase=Running back-off=2m40s
liveness-tcp-every-tick: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 4 s: restarts=0 1/1 Running phase=Running
  at 33 s: restarts=1 1/1 Running phase=Running
  at 62 s: restarts=2 1/1 Running phase=Running
  at 92 s: restarts=3 1/1 Running phase=Running
  at 123 s: restarts=4 1/1 Running phase=Running
  at 155 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 199 s: restarts=5 1/1 Running phase=Running
liveness-http: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 3 s: restarts=0 1/1 Running phase=Running
  at 33 s: restarts=1 1/1 Running phase=Running
  at 62 s: restarts=2 1/1 Running phase=Running
  at 93 s: restarts=3 1/1 Running phase=Running
  at 123 s: restarts=4 1/1 Running phase=Running
  at 151 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 202 s: restarts=5 1/1 Running phase=Running
liveness-exec: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 8 s: restarts=0 1/1 Running phase=Running
  at 34 s: restarts=1 1/1 Running phase=Running
  at 63 s: restarts=2 1/1 Running phase=Running
  at 93 s: restarts=3 1/1 Running phase=Running
  at 123 s: restarts=4 1/1 Running phase=Running
  at 152 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 194 s: restarts=5 1/1 Running phase=Running
liveness-grpc: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 5 s: restarts=0 1/1 Running phase=Running
  at 34 s: restarts=1 1/1 Running phase=Running
  at 64 s: restarts=2 1/1 Running phase=Running
  at 95 s: restarts=3 1/1 Running phase=Running
  at 124 s: restarts=4 1/1 Running phase=Running
  at 154 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 195 s: restarts=5 1/1 Running phase=Running
liveness-short-life: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 8 s: restarts=0 1/1 Running phase=Running
  at 19 s: restarts=1 1/1 Running phase=Running
  at 33 s: restarts=2 1/1 Running phase=Running
  at 49 s: restarts=3 1/1 Running phase=Running
  at 63 s: restarts=3 0/1 CrashLoopBackOff phase=Running back-off=20s
  at 90 s: restarts=4 1/1 Running phase=Running
  at 93 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 146 s: restarts=5 1/1 Running phase=Running
liveness-on-failure: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 3 s: restarts=0 1/1 Running phase=Running
  at 32 s: restarts=1 1/1 Running phase=Running
  at 62 s: restarts=2 1/1 Running phase=Running
  at 92 s: restarts=3 1/1 Running phase=Running
  at 122 s: restarts=4 1/1 Running phase=Running
  at 152 s: restarts=4 0/1 Completed phase=Running
  at 155 s: restarts=4 0/1 Completed phase=Succeeded
liveness-on-failure-with-an-error: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 4 s: restarts=0 1/1 Running phase=Running
  at 33 s: restarts=1 1/1 Running phase=Running
  at 65 s: restarts=2 1/1 Running phase=Running
  at 95 s: restarts=3 1/1 Running phase=Running
  at 124 s: restarts=4 1/1 Running phase=Running
  at 152 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 194 s: restarts=5 1/1 Running phase=Running
liveness-of-a-sidecar: |
  at 0 s: restarts=0 0/2 Pending phase=Pending
  at 0 s: restarts=0 0/2 Init:0/1 phase=Pending
  at 4 s: restarts=0 1/2 PodInitializing phase=Pending
  at 5 s: restarts=0 2/2 Running phase=Running
  at 32 s: restarts=1 2/2 Running phase=Running
  at 63 s: restarts=2 2/2 Running phase=Running
  at 93 s: restarts=3 2/2 Running phase=Running
  at 123 s: restarts=4 2/2 Running phase=Running
  at 152 s: restarts=4 1/2 Running phase=Running
  at 193 s: restarts=5 2/2 Running phase=Running
liveness-long-life: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 5 s: restarts=0 1/1 Running phase=Running
  at 62 s: restarts=1 1/1 Running phase=Running
  at 122 s: restarts=2 1/1 Running phase=Running
  at 183 s: restarts=3 1/1 Running phase=Running
  at 243 s: restarts=4 1/1 Running phase=Running
  at 302 s: restarts=5 1/1 Running phase=Running
crash-after-ten-quiet-minutes: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 26 s: restarts=0 1/1 Running phase=Running
  at 32 s: restarts=0 0/1 Error phase=Running
  at 33 s: restarts=1 1/1 Running phase=Running
  at 41 s: restarts=1 0/1 Error phase=Running
  at 55 s: restarts=1 0/1 CrashLoopBackOff phase=Running back-off=10s
  at 58 s: restarts=2 1/1 Running phase=Running
  at 64 s: restarts=2 0/1 Error phase=Running
  at 79 s: restarts=2 0/1 CrashLoopBackOff phase=Running back-off=20s
  at 94 s: restarts=3 1/1 Running phase=Running
  at 710 s: restarts=3 0/1 Error phase=Running
  at 712 s: restarts=4 1/1 Running phase=Running
  at 718 s: restarts=4 0/1 Error phase=Running
  at 733 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=10s
  at 734 s: restarts=5 1/1 Running phase=Running
startup-tcp: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 7 s: restarts=0 0/1 Running phase=Running
  at 34 s: restarts=1 0/1 Running phase=Running
  at 65 s: restarts=2 0/1 Running phase=Running
  at 94 s: restarts=3 0/1 Running phase=Running
  at 123 s: restarts=4 0/1 Running phase=Running
  at 152 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 193 s: restarts=5 0/1 Running phase=Running
startup-http: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 12 s: restarts=0 0/1 Running phase=Running
  at 38 s: restarts=1 0/1 Running phase=Running
  at 68 s: restarts=2 0/1 Running phase=Running
  at 100 s: restarts=3 0/1 Running phase=Running
  at 127 s: restarts=4 0/1 Running phase=Running
  at 153 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 209 s: restarts=5 0/1 Running phase=Running
liveness-ignores-sigterm: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 7 s: restarts=0 1/1 Running phase=Running
  at 93 s: restarts=1 1/1 Running phase=Running
  at 153 s: restarts=2 1/1 Running phase=Running
  at 213 s: restarts=3 1/1 Running phase=Running
  at 277 s: restarts=4 1/1 Running phase=Running
  at 343 s: restarts=5 1/1 Running phase=Running
new-image-while-running: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 18 s: restarts=0 1/1 Running phase=Running
  at 40 s: restarts=1 1/1 Running phase=Running
  at 46 s: restarts=1 0/1 Error phase=Running
  at 47 s: restarts=2 1/1 Running phase=Running
  at 55 s: restarts=2 0/1 Error phase=Running
  at 67 s: restarts=2 0/1 CrashLoopBackOff phase=Running back-off=10s
  at 69 s: restarts=3 1/1 Running phase=Running
startup-exec: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 10 s: restarts=0 0/1 Running phase=Running
  at 38 s: restarts=1 0/1 Running phase=Running
  at 68 s: restarts=2 0/1 Running phase=Running
  at 98 s: restarts=3 0/1 Running phase=Running
  at 126 s: restarts=4 0/1 Running phase=Running
  at 154 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 195 s: restarts=5 0/1 Running phase=Running
resize-needs-a-restart: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 7 s: restarts=0 1/1 Running phase=Running
  at 23 s: restarts=1 1/1 Running phase=Running
startup-of-a-sidecar: |
  at 0 s: restarts=0 0/2 Pending phase=Pending
  at 0 s: restarts=0 0/2 Init:0/1 phase=Pending
  at 36 s: restarts=1 0/2 Init:0/1 phase=Pending
  at 67 s: restarts=2 0/2 Init:0/1 phase=Pending
  at 98 s: restarts=3 0/2 Init:0/1 phase=Pending
  at 125 s: restarts=4 0/2 Init:0/1 phase=Pending
  at 153 s: restarts=4 0/2 PodInitializing phase=Pending
  at 206 s: restarts=5 0/2 Init:0/1 phase=Pending
readiness-never-restarts: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 21 s: restarts=0 0/1 Running phase=Running
startup-grpc: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 3 s: restarts=0 0/1 Running phase=Running
  at 34 s: restarts=1 0/1 Running phase=Running
  at 67 s: restarts=2 0/1 Running phase=Running
  at 96 s: restarts=3 0/1 Running phase=Running
  at 129 s: restarts=4 0/1 Running phase=Running
  at 154 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 196 s: restarts=5 0/1 Running phase=Running
new-image-in-back-off: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 11 s: restarts=0 1/1 Running phase=Running
  at 18 s: restarts=0 0/1 Error phase=Running
  at 22 s: restarts=1 1/1 Running phase=Running
  at 28 s: restarts=1 0/1 Error phase=Running
  at 39 s: restarts=1 0/1 CrashLoopBackOff phase=Running back-off=10s
  at 45 s: restarts=2 1/1 Running phase=Running
  at 50 s: restarts=2 0/1 Error phase=Running
  at 62 s: restarts=2 0/1 CrashLoopBackOff phase=Running back-off=20s
  at 78 s: restarts=3 1/1 Running phase=Running
  at 84 s: restarts=3 0/1 Error phase=Running
  at 94 s: restarts=3 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 97 s: restarts=4 1/1 Running phase=Running
  at 102 s: restarts=4 0/1 Error phase=Running
  at 116 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=10s
  at 117 s: restarts=5 1/1 Running phase=Running
  at 122 s: restarts=5 0/1 Error phase=Running
  at 136 s: restarts=5 0/1 CrashLoopBackOff phase=Running back-off=20s
  at 152 s: restarts=6 1/1 Running phase=Running
resize-in-back-off: |
  at 0 s: restarts=0 0/1 Pending phase=Pending
  at 0 s: restarts=0 0/1 ContainerCreating phase=Pending
  at 15 s: restarts=0 1/1 Running phase=Running
  at 21 s: restarts=0 0/1 Error phase=Running
  at 24 s: restarts=1 1/1 Running phase=Running
  at 30 s: restarts=1 0/1 Error phase=Running
  at 43 s: restarts=1 0/1 CrashLoopBackOff phase=Running back-off=10s
  at 46 s: restarts=2 1/1 Running phase=Running
  at 52 s: restarts=2 0/1 Error phase=Running
  at 64 s: restarts=2 0/1 CrashLoopBackOff phase=Running back-off=20s
  at 83 s: restarts=3 1/1 Running phase=Running
  at 88 s: restarts=3 0/1 Error phase=Running
  at 99 s: restarts=3 0/1 CrashLoopBackOff phase=Running back-off=40s
  at 100 s: restarts=4 1/1 Running phase=Running
  at 106 s: restarts=4 0/1 Error phase=Running
  at 118 s: restarts=4 0/1 CrashLoopBackOff phase=Running back-off=10s
  at 119 s: restarts=5 1/1 Running phase=Running
  at 124 s: restarts=5 0/1 Error phase=Running
  at 138 s: restarts=5 0/1 CrashLoopBackOff phase=Running back-off=20s
  at 150 s: restarts=6 1/1 Running phase=Running
