This Pod asks: [list jobs.batch 403]
connects them: [ServiceAccount bot, Role job-reader]
The chain is complete: ['! 403']
does not include: ['jobs: list']
The binding remains: [Role job-reader, not found]
loses access at once: [list jobs.batch 403, not found]
repairs the chain: ['get,list']
Its token is valid: '! No role grants'
Rules belong to: ['jobs: list', ServiceAccount bot]
