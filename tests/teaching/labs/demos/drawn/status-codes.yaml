no rule matches: [responds with 404]
add the new path: ['/tours-at-night → tours:80', '! 404']
no ready endpoint: [no endpoints]
This repair does not: [tours 2 of 2 ready, '! fail']
