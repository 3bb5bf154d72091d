'**CPU limit**': limit 200m
an estimated 50: can serve 50
up to 20: ['maxReplicas: 20', cpu 60%]
Only two: 'desiredReplicas: 2'
'**minimum**': ['minReplicas: 7', 7 of 7 ready]
