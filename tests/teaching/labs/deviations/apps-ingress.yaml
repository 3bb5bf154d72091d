- lab: apps-ingress
  step: class
  name: a new IngressClass
  do:
    - |
      kubectl apply -f -
      apiVersion: networking.k8s.io/v1
      kind: IngressClass
      metadata: {name: traefik}
      spec: {controller: traefik.io/ingress-controller}
  shows: The class of site names a controller that does not run in

- lab: apps-ingress
  step: backend
  name: another targetPort
  do:
    - |
      kubectl patch service api -p '{"spec": {"ports": [{"port": 80, "targetPort": 80}]}}'
  shows: The Service api now forwards to a port on which its Pod

- lab: apps-ingress
  step: backend
  name: more replicas
  do:
    - kubectl scale deployment api --replicas=2
  shows: More replicas do not help, because api already had a ready Pod

- lab: apps-ingress
  step: paths
  name: a wildcard
  do:
    - |
      kubectl patch ingress site --type=json -p '[{"op": "replace", "path": "/spec/rules/0/http/paths/1/path", "value": "/api/*"}]'
  shows: With the types Exact and Prefix, an asterisk in a path is

- lab: apps-ingress
  step: paths
  name: a rule for one path
  do:
    - |
      kubectl patch ingress site --type=json -p '[{"op": "replace", "path": "/spec/rules/0/http/paths/1/path", "value": "/api/orders"}]'
  shows: Your rule for /api/orders does not cover other paths below /api, such

- lab: apps-ingress
  step: write
  name: the class of the example
  do:
    - |
      apply
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: status}
      spec:
        ingressClassName: traefik
        rules:
        - host: status.example.com
          http:
            paths:
            - path: /health
              pathType: Exact
              backend:
                service:
                  name: api
                  port: {number: 80}
  shows: The Ingress status names a class that this cluster does not have

- lab: apps-ingress
  step: write
  name: a prefix
  do:
    - |
      apply
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: status}
      spec:
        ingressClassName: simulated
        rules:
        - host: status.example.com
          http:
            paths:
            - path: /health
              pathType: Prefix
              backend:
                service:
                  name: api
                  port: {number: 80}
  shows: A path of the type Prefix also matches every path below it

- lab: apps-ingress
  step: certificate
  name: a generic Secret
  do:
    - $ openssl req -x509 -nodes -newkey rsa:2048 -keyout tls.key -out tls.crt -subj /CN=shop.example.com -addext subjectAltName=DNS:shop.example.com
    - kubectl create secret generic site-tls --from-file=tls.crt --from-file=tls.key
  shows: You created a generic Secret, which has the type Opaque whatever files

- lab: apps-ingress
  step: tls
  name: the name of the file
  do:
    - |
      kubectl patch ingress site -p '{"spec": {"tls": [{"hosts": ["shop.example.com"], "secretName": "tls.crt"}]}}'
  shows: secretName has the name of a file

- lab: apps-ingress
  step: challenge
  name: an exact path
  do:
    - kubectl create ingress blog --class=simulated --rule='blog.example.com/=blog:8080'
  shows: Your path has the type Exact, so it matches only the home

- lab: apps-ingress
  step: challenge
  name: the port of the container
  do:
    - kubectl create ingress blog --class=simulated --rule='blog.example.com/*=blog:80'
  shows: The container listens on port 80, but the Service blog has no

- lab: apps-ingress
  step: challenge
  name: the certificate of the shop
  do:
    - kubectl create ingress blog --class=simulated --rule='blog.example.com/*=blog:8080,tls=site-tls'
  shows: The Ingress blog uses the shop's Secret
