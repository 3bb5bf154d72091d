one restart: [1 restart]
refuses connections: [no process is listening]
After repeated crashes: [CrashLoopBackOff]
never gives up: [3 restarts]
the kubelet waits: restart 3 in
