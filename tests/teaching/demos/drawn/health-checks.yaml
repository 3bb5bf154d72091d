simulate a bug: [readinessProbe]
marks the Pod: [not ready, 1 of 2 ready]
the same path: ['livenessProbe: :8080/ready', 'readinessProbe: :8080/ready']
The Pod recovers: [1 restart, 2 of 2 ready]
again and again: [CrashLoopBackOff, scaled to 0]
The database is back: [1 of 1 ready, 0 of 2 ready]
seconds after: [2 of 2 ready]
get no traffic: [0 of 2 ready, not ready, '! restart']
After three failed checks: 'fails: not ready 4 of 7 succeeded'
waits longer each time: restart 6 in
while the liveness probes pass: ['readinessProbe: fails', 'livenessProbe: passes']
