# The Gateway API add-on of cluster-viz. These definitions have the names, defaults and main validation rules of the
# Gateway API's standard channel, but are not the upstream files. The simulated controller starts when they exist.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gatewayclasses.gateway.networking.k8s.io
  annotations: {api-approved.kubernetes.io: "unapproved, written for cluster-viz"}
spec:
  group: gateway.networking.k8s.io
  scope: Cluster
  names: {kind: GatewayClass, plural: gatewayclasses, shortNames: [gc], categories: [gateway-api]}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns: &columns
        - {name: Controller, type: string, jsonPath: .spec.controllerName}
        - {name: Accepted, type: string, jsonPath: '.status.conditions[?(@.type=="Accepted")].status'}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
        - {name: Description, type: string, jsonPath: .spec.description, priority: 1}
      schema: &schema
        openAPIV3Schema:
          description: A GatewayClass names the controller that implements the Gateways of this class.
          type: object
          required: [spec]
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
              required: [controllerName]
              properties:
                controllerName:
                  description: The controller, as a domain and a path. The simulated one is cluster-viz.dev/simulated-gateway.
                  type: string
                  maxLength: 253
                  pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?/[^ ]+$'
                  x-kubernetes-validations: [{rule: self == oldSelf, message: the field is immutable}]
                description: {type: string, maxLength: 64}
                parametersRef:
                  description: An object with settings for the controller.
                  type: object
                  required: [group, kind, name]
                  properties: {group: {type: string}, kind: {type: string}, name: {type: string}, namespace: {type: string}}
            status:
              type: object
              default:
                conditions:
                  - {type: Accepted, status: Unknown, reason: Pending, message: Waiting for controller, lastTransitionTime: "1970-01-01T00:00:00Z"}
              properties:
                conditions:
                  type: array
                  maxItems: 8
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items:
                    type: object
                    required: [type, status, reason, message, lastTransitionTime]
                    properties:
                      type: {type: string}
                      status: {type: string, enum: ["True", "False", Unknown]}
                      reason: {type: string}
                      message: {type: string}
                      lastTransitionTime: {type: string, format: date-time}
                      observedGeneration: {type: integer, format: int64}
    - {name: v1beta1, served: true, storage: false, subresources: {status: {}}, additionalPrinterColumns: *columns, schema: *schema}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gateways.gateway.networking.k8s.io
  annotations: {api-approved.kubernetes.io: "unapproved, written for cluster-viz"}
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: {kind: Gateway, plural: gateways, shortNames: [gtw], categories: [gateway-api]}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns: &columns
        - {name: Class, type: string, jsonPath: .spec.gatewayClassName}
        - {name: Address, type: string, jsonPath: ".status.addresses[*].value"}
        - {name: Programmed, type: string, jsonPath: '.status.conditions[?(@.type=="Programmed")].status'}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema: &schema
        openAPIV3Schema:
          description: A Gateway asks for an address with listeners, to which routes can attach.
          type: object
          required: [spec]
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
              required: [gatewayClassName, listeners]
              properties:
                gatewayClassName: &name {type: string, minLength: 1, maxLength: 253}
                addresses: &addresses
                  description: The addresses of the Gateway. If you request none, the controller chooses one.
                  type: array
                  maxItems: 16
                  items:
                    type: object
                    properties: {type: {type: string, default: IPAddress}, value: {type: string, maxLength: 253}}
                    oneOf:
                      - properties: {type: {enum: [IPAddress]}, value: {anyOf: [{format: ipv4}, {format: ipv6}]}}
                      - properties: {type: {not: {enum: [IPAddress]}}}
                    x-kubernetes-validations:
                      - message: an address of the type Hostname must be a DNS name
                        rule: "self.type != 'Hostname' || !has(self.value) || self.value.matches('^([*][.])?[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                allowedListeners:
                  description: The ListenerSets that may attach. The simulated controller does not read this field.
                  type: object
                  properties: {namespaces: &unread {type: object, x-kubernetes-preserve-unknown-fields: true}}
                tls:
                  description: Client certificates, from clients and for backends. The simulated controller does not read this field.
                  type: object
                  properties: {backend: *unread, frontend: *unread}
                infrastructure:
                  description: Settings for the objects that a controller creates for the Gateway.
                  type: object
                  properties:
                    labels: &labels {type: object, additionalProperties: {type: string}}
                    annotations: *labels
                    parametersRef:
                      type: object
                      required: [group, kind, name]
                      properties: {group: {type: string}, kind: *name, name: *name}
                listeners:
                  description: The ports and host names on which the Gateway accepts connections.
                  type: array
                  minItems: 1
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  x-kubernetes-validations:
                    - message: no two listeners may have the same port, protocol and hostname
                      rule: >-
                        self.all(a, self.exists_one(b, a.port == b.port && a.protocol == b.protocol &&
                        has(a.hostname) == has(b.hostname) && (!has(a.hostname) || a.hostname == b.hostname)))
                  items:
                    type: object
                    required: [name, port, protocol]
                    x-kubernetes-validations:
                      - {rule: "!has(self.tls) || !(self.protocol in ['HTTP', 'TCP', 'UDP'])", message: "a listener for HTTP, TCP or UDP cannot have tls"}
                      - {rule: "!has(self.hostname) || !(self.protocol in ['TCP', 'UDP'])", message: a listener for TCP or UDP cannot have a hostname}
                      - {rule: "self.protocol != 'HTTPS' || !has(self.tls) || self.tls.mode == 'Terminate'", message: a listener for HTTPS must terminate TLS}
                    properties:
                      name: {type: string, maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'}
                      hostname:
                        description: The host of the requests. A leading "*." matches one or more labels. The default is any host.
                        type: string
                        maxLength: 253
                        pattern: '^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      port: {type: integer, format: int32, minimum: 1, maximum: 65535}
                      protocol: {description: The simulated controller supports HTTP and HTTPS., type: string, minLength: 1, maxLength: 255}
                      tls:
                        type: object
                        x-kubernetes-validations:
                          - rule: self.mode != 'Terminate' || has(self.options) || (has(self.certificateRefs) && size(self.certificateRefs) > 0)
                            message: the mode Terminate needs certificateRefs or options
                        properties:
                          mode: {type: string, enum: [Terminate, Passthrough], default: Terminate}
                          options: *labels
                          certificateRefs:
                            description: Secrets with a certificate and its key. One in another namespace needs a ReferenceGrant.
                            type: array
                            maxItems: 64
                            items:
                              type: object
                              required: [name]
                              properties: {group: {type: string, default: ""}, kind: {type: string, default: Secret}, name: *name, namespace: *name}
                      allowedRoutes:
                        description: The routes that may attach to the listener. By default, only those in the Gateway's namespace may.
                        type: object
                        default: {namespaces: {from: Same}}
                        properties:
                          kinds: &kinds
                            type: array
                            maxItems: 8
                            items:
                              type: object
                              required: [kind]
                              properties: {group: {type: string, default: gateway.networking.k8s.io}, kind: *name}
                          namespaces:
                            type: object
                            default: {from: Same}
                            properties:
                              from: {type: string, enum: [All, Selector, Same], default: Same}
                              selector:
                                description: Selects namespaces by their labels, if "from" is Selector.
                                type: object
                                x-kubernetes-map-type: atomic
                                properties:
                                  matchLabels: *labels
                                  matchExpressions:
                                    type: array
                                    items:
                                      type: object
                                      required: [key, operator]
                                      properties: {key: {type: string}, operator: {type: string}, values: {type: array, items: {type: string}}}
            status:
              type: object
              default:
                conditions:
                  - {type: Accepted, status: Unknown, reason: Pending, message: Waiting for controller, lastTransitionTime: "1970-01-01T00:00:00Z"}
                  - {type: Programmed, status: Unknown, reason: Pending, message: Waiting for controller, lastTransitionTime: "1970-01-01T00:00:00Z"}
              properties:
                addresses: *addresses
                conditions: &conditions
                  type: array
                  maxItems: 8
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items:
                    type: object
                    required: [type, status, reason, message, lastTransitionTime]
                    properties:
                      type: {type: string}
                      status: {type: string, enum: ["True", "False", Unknown]}
                      reason: {type: string}
                      message: {type: string}
                      lastTransitionTime: {type: string, format: date-time}
                      observedGeneration: {type: integer, format: int64}
                listeners:
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name, attachedRoutes, conditions]
                    properties: {name: *name, attachedRoutes: {type: integer, format: int32}, supportedKinds: *kinds, conditions: *conditions}
    - {name: v1beta1, served: true, storage: false, subresources: {status: {}}, additionalPrinterColumns: *columns, schema: *schema}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: httproutes.gateway.networking.k8s.io
  annotations: {api-approved.kubernetes.io: "unapproved, written for cluster-viz"}
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: {kind: HTTPRoute, plural: httproutes, categories: [gateway-api]}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns: &columns
        - {name: Hostnames, type: string, jsonPath: .spec.hostnames}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema: &schema
        openAPIV3Schema:
          description: An HTTPRoute sends the HTTP requests that arrive at a Gateway to Services.
          type: object
          required: [spec]
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
              properties:
                parentRefs:
                  description: The Gateways to attach to. sectionName selects one listener by name.
                  type: array
                  maxItems: 32
                  items: &parent
                    type: object
                    required: [name]
                    properties:
                      group: {type: string, default: gateway.networking.k8s.io}
                      kind: {type: string, default: Gateway}
                      name: &name {type: string, minLength: 1, maxLength: 253}
                      namespace: *name
                      sectionName: *name
                      port: &port {type: integer, format: int32, minimum: 1, maximum: 65535}
                hostnames:
                  description: The hosts of the requests. The default is every host of the listener.
                  type: array
                  maxItems: 16
                  items: {type: string, maxLength: 253, pattern: '^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'}
                rules:
                  type: array
                  maxItems: 16
                  default: [{matches: [{path: {type: PathPrefix, value: /}}]}]
                  items:
                    type: object
                    x-kubernetes-validations:
                      - message: a rule with a RequestRedirect filter cannot have backendRefs
                        rule: "!has(self.backendRefs) || size(self.backendRefs) == 0 || !has(self.filters) || self.filters.all(f, !has(f.requestRedirect))"
                      - message: ReplacePrefixMatch needs exactly one match, whose path has the type PathPrefix
                        rule: >-
                          !has(self.filters) || (size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix') || self.filters.all(f,
                          !(has(f.urlRewrite) && has(f.urlRewrite.path) && has(f.urlRewrite.path.replacePrefixMatch)) &&
                          !(has(f.requestRedirect) && has(f.requestRedirect.path) && has(f.requestRedirect.path.replacePrefixMatch)))
                    properties:
                      name: *name
                      matches:
                        description: The rule applies if one entry matches. An entry matches if all its fields do.
                        type: array
                        maxItems: 64
                        default: [{path: {type: PathPrefix, value: /}}]
                        items:
                          type: object
                          properties:
                            path:
                              type: object
                              default: {type: PathPrefix, value: /}
                              x-kubernetes-validations:
                                - {rule: "self.type == 'RegularExpression' || self.value.startsWith('/')", message: the path must start with a slash}
                                - message: the path cannot contain '//', '/./', '/../' or '#'
                                  rule: >-
                                    self.type == 'RegularExpression' ||
                                    !(self.value.contains('//') || self.value.contains('/./') || self.value.contains('/../') || self.value.contains('#'))
                                - message: the path can contain only the characters of a URL, and no encoded slash
                                  rule: >-
                                    self.type == 'RegularExpression' || self.value.matches("^([!$&-;=@-Z_a-z~]|%[[:xdigit:]]{2})+$") &&
                                    !self.value.contains('%2f') && !self.value.contains('%2F')
                                - message: the path cannot end with '/.' or '/..'
                                  rule: "self.type == 'RegularExpression' || !(self.value.endsWith('/.') || self.value.endsWith('/..'))"
                              properties:
                                type: {type: string, enum: [Exact, PathPrefix, RegularExpression], default: PathPrefix}
                                value: {type: string, maxLength: 1024, default: /}
                            method: {type: string, enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH]}
                            headers: &comparisons
                              type: array
                              maxItems: 16
                              x-kubernetes-list-type: map
                              x-kubernetes-list-map-keys: [name]
                              items:
                                type: object
                                required: [name, value]
                                properties:
                                  type: {type: string, enum: [Exact, RegularExpression], default: Exact}
                                  name: &token {type: string, maxLength: 256, pattern: "^[-\\w!#$%&'*+.^`|~]+$"}
                                  value: &value {type: string, minLength: 1, maxLength: 4096}
                            queryParams: *comparisons
                      backendRefs:
                        description: The Services that share the requests by weight. One in another namespace needs a ReferenceGrant.
                        type: array
                        maxItems: 16
                        items:
                          type: object
                          required: [name]
                          x-kubernetes-validations:
                            - {rule: "has(self.port) || self.group != '' || self.kind != 'Service'", message: a reference to a Service must have a port}
                          properties:
                            group: &group {type: string, maxLength: 253, default: "", pattern: '^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$'}
                            kind: &kind {type: string, maxLength: 63, default: Service, pattern: '^[A-Za-z]([-A-Za-z0-9]*[A-Za-z0-9])?$'}
                            name: *name
                            namespace: *name
                            port: *port
                            weight: {type: integer, format: int32, minimum: 0, maximum: 1000000, default: 1}
                            filters: &filters
                              description: Changes to the request or the response, applied in order.
                              type: array
                              maxItems: 16
                              x-kubernetes-validations:
                                - message: you can use only one RequestRedirect or URLRewrite filter
                                  rule: size(self.filter(f, has(f.requestRedirect) || has(f.urlRewrite))) <= 1
                                - message: you can use each header modifier and the CORS filter only once
                                  rule: >-
                                    size(self.filter(f, has(f.requestHeaderModifier))) <= 1 &&
                                    size(self.filter(f, has(f.responseHeaderModifier))) <= 1 && size(self.filter(f, has(f.cors))) <= 1
                              items:
                                type: object
                                required: [type]
                                x-kubernetes-validations:
                                  - message: a filter must have the field that its type names, and no other
                                    rule: >-
                                      has(self.requestHeaderModifier) == (self.type == 'RequestHeaderModifier') &&
                                      has(self.responseHeaderModifier) == (self.type == 'ResponseHeaderModifier') &&
                                      has(self.requestRedirect) == (self.type == 'RequestRedirect') && has(self.urlRewrite) == (self.type == 'URLRewrite') &&
                                      has(self.requestMirror) == (self.type == 'RequestMirror') && has(self.extensionRef) == (self.type == 'ExtensionRef') &&
                                      has(self.cors) == (self.type == 'CORS')
                                properties:
                                  type:
                                    type: string
                                    enum: [RequestHeaderModifier, ResponseHeaderModifier, RequestMirror, RequestRedirect, URLRewrite, ExtensionRef, CORS]
                                  cors:
                                    type: object
                                    properties:
                                      allowOrigins: &words {type: array, maxItems: 64, x-kubernetes-list-type: set, items: {type: string, maxLength: 256}}
                                      allowMethods: *words
                                      allowHeaders: *words
                                      exposeHeaders: *words
                                      allowCredentials: {type: boolean}
                                      maxAge: {type: integer, format: int32, minimum: 1, default: 5}
                                  requestHeaderModifier: &modifier
                                    type: object
                                    properties:
                                      set: &headers
                                        type: array
                                        maxItems: 16
                                        x-kubernetes-list-type: map
                                        x-kubernetes-list-map-keys: [name]
                                        items: {type: object, required: [name, value], properties: {name: *token, value: *value}}
                                      add: *headers
                                      remove: {type: array, maxItems: 16, x-kubernetes-list-type: set, items: {type: string}}
                                  responseHeaderModifier: *modifier
                                  urlRewrite:
                                    type: object
                                    properties:
                                      hostname: &host {type: string, maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'}
                                      path: &path
                                        type: object
                                        required: [type]
                                        x-kubernetes-validations:
                                          - message: a path must have the field that its type names, and no other
                                            rule: >-
                                              has(self.replaceFullPath) == (self.type == 'ReplaceFullPath') &&
                                              has(self.replacePrefixMatch) == (self.type == 'ReplacePrefixMatch')
                                        properties:
                                          type: {type: string, enum: [ReplaceFullPath, ReplacePrefixMatch]}
                                          replaceFullPath: {type: string, maxLength: 1024}
                                          replacePrefixMatch: {type: string, maxLength: 1024}
                                  requestRedirect:
                                    type: object
                                    properties:
                                      scheme: {type: string, enum: [http, https]}
                                      hostname: *host
                                      port: *port
                                      path: *path
                                      statusCode: {type: integer, enum: [301, 302, 303, 307, 308], default: 302}
                                  requestMirror:
                                    type: object
                                    required: [backendRef]
                                    properties:
                                      percent: {type: integer, format: int32, minimum: 0, maximum: 100}
                                      fraction:
                                        type: object
                                        required: [numerator]
                                        properties: {numerator: {type: integer, minimum: 0}, denominator: {type: integer, minimum: 1, default: 100}}
                                      backendRef:
                                        type: object
                                        required: [name]
                                        properties: {group: *group, kind: *kind, name: *name, namespace: *name, port: *port}
                                  extensionRef:
                                    type: object
                                    required: [group, kind, name]
                                    properties: {group: {type: string}, kind: *name, name: *name}
                      filters: *filters
                      timeouts:
                        type: object
                        properties:
                          request: &duration {type: string, pattern: '^(\d{1,5}(ms|s|m|h)){1,4}$'}
                          backendRequest: *duration
            status:
              type: object
              required: [parents]
              properties:
                parents:
                  description: One entry for each parent that a controller has seen.
                  type: array
                  maxItems: 32
                  items:
                    type: object
                    required: [parentRef, controllerName]
                    properties:
                      parentRef: *parent
                      controllerName: *name
                      conditions:
                        type: array
                        maxItems: 8
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [type]
                        items:
                          type: object
                          required: [type, status, reason, message, lastTransitionTime]
                          properties:
                            type: {type: string}
                            status: {type: string, enum: ["True", "False", Unknown]}
                            reason: {type: string}
                            message: {type: string}
                            lastTransitionTime: {type: string, format: date-time}
                            observedGeneration: {type: integer, format: int64}
    - {name: v1beta1, served: true, storage: false, subresources: {status: {}}, additionalPrinterColumns: *columns, schema: *schema}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: referencegrants.gateway.networking.k8s.io
  annotations: {api-approved.kubernetes.io: "unapproved, written for cluster-viz"}
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: {kind: ReferenceGrant, plural: referencegrants, shortNames: [refgrant], categories: [gateway-api]}
  versions:
    - name: v1beta1
      served: true
      storage: true
      schema: &schema
        openAPIV3Schema:
          description: A ReferenceGrant lets objects in other namespaces refer to objects in its own namespace.
          type: object
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
              required: [from, to]
              properties:
                from:
                  description: The kinds and namespaces of the objects that may refer.
                  type: array
                  minItems: 1
                  maxItems: 16
                  items:
                    type: object
                    required: [group, kind, namespace]
                    properties: {group: {type: string, maxLength: 253}, kind: &name {type: string, minLength: 1, maxLength: 253}, namespace: *name}
                to:
                  description: The objects that they may refer to. An entry without a name covers all objects of its kind.
                  type: array
                  minItems: 1
                  maxItems: 16
                  items:
                    type: object
                    required: [group, kind]
                    properties: {group: {type: string, maxLength: 253}, kind: *name, name: *name}
    - {name: v1, served: true, storage: false, schema: *schema}
