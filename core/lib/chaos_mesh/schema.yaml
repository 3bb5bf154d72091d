# The supported fields in the spec of each kind. `validation.py` refuses every other field.
PodChaos: &PodChaos
  type: object
  required: [action, mode, selector]
  properties:
    <<: &common
      <<: &selection
        mode: {type: string, enum: [one, all, fixed, fixed-percent, random-max-percent]}
        value: &text {type: string, maxLength: 253}
        selector:
          type: object
          properties:
            namespaces: &texts {type: array, maxItems: 50, items: *text}
            labelSelectors: &map {type: object, maxProperties: 50, additionalProperties: *text}
            annotationSelectors: *map
            fieldSelectors: *map
            nodeSelectors: *map
            nodes: *texts
            podPhaseSelectors: *texts
            pods: {type: object, maxProperties: 50, additionalProperties: *texts}
            expressionSelectors:
              type: array
              maxItems: 50
              items:
                type: object
                required: [key, operator]
                properties:
                  key: *text
                  operator: {type: string, enum: [In, NotIn, Exists, DoesNotExist]}
                  values: *texts
      duration: *text
      scheduler: {type: object, required: [cron], properties: {cron: *text}} # Chaos Mesh 1
    action: {type: string, enum: [pod-kill, pod-failure, container-kill]}
    containerNames: *texts
    containerName: *text # Chaos Mesh 1
    gracePeriod: &count {type: integer, minimum: 0, maximum: 4294967295}

NetworkChaos: &NetworkChaos
  type: object
  required: [action, mode, selector]
  properties:
    <<: *common
    action: {type: string, enum: [netem, delay, loss, duplicate, corrupt, partition, bandwidth]}
    direction: {type: string, enum: [to, from, both, ""]}
    target: {type: object, required: [mode, selector], properties: *selection}
    externalTargets: *texts
    device: &device {type: string, enum: [eth0, ""]}
    targetDevice: *device
    delay:
      type: object
      required: [latency]
      properties:
        latency: *text
        jitter: *text
        correlation: *text
    loss: {type: object, required: [loss], properties: {loss: *text, correlation: *text}}
    duplicate: {type: object, required: [duplicate], properties: {duplicate: *text, correlation: *text}}
    corrupt: {type: object, required: [corrupt], properties: {corrupt: *text, correlation: *text}}
    rate: {type: object, required: [rate], properties: {rate: *text}}
    bandwidth:
      type: object
      required: [rate, limit, buffer]
      properties:
        rate: *text
        limit: &positive {type: integer, minimum: 1, maximum: 4294967295}
        buffer: *positive
        peakrate: {type: integer, minimum: 0}
        minburst: *count

StressChaos: &StressChaos
  type: object
  required: [mode, selector, stressors]
  properties:
    <<: *common
    containerNames: *texts
    containerName: *text # Chaos Mesh 1
    stressors:
      type: object
      minProperties: 1
      properties:
        cpu:
          type: object
          required: [workers]
          properties:
            workers: &workers {type: integer, minimum: 1, maximum: 8192}
            load: {type: integer, minimum: 0, maximum: 100}
            options: *texts
        memory:
          type: object
          required: [workers]
          properties:
            workers: *workers
            size: *text
            oomScoreAdj: {type: integer, minimum: -1000, maximum: 1000}
            options: *texts

DNSChaos: &DNSChaos
  type: object
  required: [action, mode, selector]
  properties:
    <<: *common
    action: {type: string, enum: [error, random]}
    patterns: *texts
    containerNames: *texts

Schedule:
  type: object
  required: [schedule, type]
  properties:
    schedule: *text
    type: {type: string, enum: [PodChaos, NetworkChaos, StressChaos, DNSChaos]}
    concurrencyPolicy: {type: string, enum: [Forbid, Allow]}
    historyLimit: {type: integer, minimum: 1, maximum: 100}
    startingDeadlineSeconds: *positive
    podChaos: *PodChaos
    networkChaos: *NetworkChaos
    stressChaos: *StressChaos
    dnsChaos: *DNSChaos

# What the controller reads from the status of an experiment.
status:
  type: object
  required: [experiment]
  properties:
    experiment:
      type: object
      required: [desiredPhase]
      properties:
        desiredPhase: *text
        containerRecords:
          type: array
          items:
            type: object
            required: [id, selectorKey, phase, injectedCount, recoveredCount]
            properties: {id: {type: string}, selectorKey: *text, phase: *text, injectedCount: *count, recoveredCount: *count}
