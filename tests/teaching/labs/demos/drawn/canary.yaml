every request fails: [100 % fail, 4 of 4 ready]
five endpoints: [5 of 5 ready, 20 % fail]
fixes the bug: ['acme/search:2.1', 'acme/search:1.0']
about a tenth: [10 % fail, 'served: 9 × ']
