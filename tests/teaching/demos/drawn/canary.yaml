every request fails: [100 % fail, 4 of 4 ready]
five endpoints: [5 of 5 ready, 20 % fail]
fixes the bug: ['acme/search:2.1', 'acme/search:1.0']
about a tenth: [10 % fail, 'served: 9 × ']
starts normally: ['readinessProbe:', /healthz]
You roll back: ['acme/search:1.0', '! acme/search:2.0', '! fail']
A second Deployment: [Deployment canary scaled to 0, 'acme/search:2.0']
also labels its Pods: 'labels: app=search,role=canary'
The canary is one: &failing ['served: 0 ', ' failed']
beside the canary: *failing
returns 200: passes
