"**DNAT**": "DNAT 10.244."
"**at random**": "4 requests"
"old addresses": "no Pod on this node has the address"
