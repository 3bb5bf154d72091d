'**CPU limit**': limit 200m
an estimated 50: can serve 50
up to 20: ['maxReplicas: 20', cpu 60%]
Only two: [2 desired, 'CPU: 200m, throttled', 100% ÷ 60%, rounded up to 2]
another step: ['desiredReplicas: 4', Users]
'**minimum**': ['minReplicas: 7', 7 of 7 ready]
the Pods stay: stabilizes for up to
scales down to one Pod: [1 of 1 ready, '! stabilizes']
