one address: [clusterIP, 3 of 3 ready]
'**DNAT**': DNAT 10.244.
'**at random**': requests
'**writes the rules**': written by kube-proxy
lists their new addresses: 10.244.
old addresses: no Pod on this node has the address
