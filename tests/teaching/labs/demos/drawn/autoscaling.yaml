'**CPU limit**': limit 200m
an estimated 50: can serve 50
'**queue**': queue full
'**throttles**': throttled
almost idle: '% in use'
requests 200m: request 200m
One at first: rounded up to 2
'**maxReplicas**': 'maxReplicas: 3'
raise the maximum: 'maxReplicas: 10'
a sale brings: '! maxReplicas'
