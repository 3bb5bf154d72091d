one successful Pod: ['completions: 1', 'failed: 1']
the power again: 'power: paid twice'
from six to zero: 'backoffLimit: 0'
allow retries again: ['backoffLimit: 6', 'pay:2.0']
'**idempotent**': ['succeeded: 1', '! twice', '! unpaid']
Two bills are paid: 'restartPolicy: Never'
half done: 1 of 1 failures
