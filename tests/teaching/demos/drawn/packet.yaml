one address: [clusterIP, 3 of 3 ready]
'**DNAT**': DNAT 10.244.
'**at random**': requests
'**writes the rules**': [The rules still apply, Pod on worker-2, '! stale']
lists their new addresses: 10.244.
old addresses: 'stale: its Pod is gone'
writes the new addresses: [Pod on worker-2, '! stale']
