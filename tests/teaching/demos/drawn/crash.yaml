one restart: [1 restart]
refuses connections: [no process is listening]
container has exited: [exited with code 137, Running (last reported)]
After repeated crashes: [CrashLoopBackOff]
never gives up: [3 restarts]
the kubelet waits: restart 3 in
