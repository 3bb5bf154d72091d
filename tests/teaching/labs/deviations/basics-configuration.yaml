- lab: basics-configuration
  step: variable
  name: a fixed value
  do:
    - kubectl create configmap settings --from-literal=GREETING=hello
    - kubectl set env deployment/app GREETING=hello
  shows: The Pod template has a fixed value for GREETING

- lab: basics-configuration
  step: mount
  name: a volume without a mount
  do:
    - |
      apply
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: site}
      spec:
        selector:
          matchLabels: {app: site}
        template:
          metadata:
            labels: {app: site}
          spec:
            volumes:
            - name: html
              configMap: {name: pages}
            containers:
            - {name: nginx, image: 'nginx:1.27'}
  shows: The Pod template has a volume, but the container does not mount

- lab: basics-configuration
  step: mount
  name: a file as the mount path
  do:
    - |
      apply
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: site}
      spec:
        selector:
          matchLabels: {app: site}
        template:
          metadata:
            labels: {app: site}
          spec:
            volumes:
            - name: html
              configMap: {name: pages}
            containers:
            - name: nginx
              image: nginx:1.27
              volumeMounts:
              - {name: html, mountPath: /usr/share/nginx/html/index.html}
  shows: Your mount path ends in a file name, but the whole volume

- lab: basics-configuration
  step: sub-path
  name: no subPath
  do:
    - |
      apply
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: site}
      spec:
        selector:
          matchLabels: {app: site}
        template:
          metadata:
            labels: {app: site}
          spec:
            volumes:
            - name: html
              configMap: {name: pages}
            containers:
            - name: nginx
              image: nginx:1.27
              volumeMounts:
              - {name: html, mountPath: /usr/share/nginx/html/hours.txt}
  shows: Your mount path ends in a file name, but the whole volume

- lab: basics-configuration
  step: sub-path
  name: the directory as the mount path
  do:
    - |
      apply
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: site}
      spec:
        selector:
          matchLabels: {app: site}
        template:
          metadata:
            labels: {app: site}
          spec:
            volumes:
            - name: html
              configMap: {name: pages}
            containers:
            - name: nginx
              image: nginx:1.27
              volumeMounts:
              - {name: html, subPath: hours.txt, mountPath: /usr/share/nginx/html}
  shows: Your mount puts one file at the path of the whole directory

- lab: basics-configuration
  step: sub-path
  name: items instead of subPath
  do:
    - |
      apply
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: site}
      spec:
        selector:
          matchLabels: {app: site}
        template:
          metadata:
            labels: {app: site}
          spec:
            volumes:
            - name: html
              configMap:
                name: pages
                items:
                - {key: hours.txt, path: hours.txt}
            containers:
            - name: nginx
              image: nginx:1.27
              volumeMounts:
              - {name: html, mountPath: /usr/share/nginx/html}
  shows: A volume is still mounted on the whole directory

- lab: basics-configuration
  step: secret
  name: the password in the template
  do:
    - kubectl create secret generic db --from-literal=DB_PASSWORD=example
    - kubectl set env deployment/app DB_PASSWORD=example
  shows: The Pod template has a fixed value for DB_PASSWORD

- lab: basics-configuration
  step: secret
  name: a volume instead of a variable
  do:
    - kubectl create secret generic db --from-literal=DB_PASSWORD=example
    - |-
      kubectl patch deployment app -p '{"spec": {"template": {"spec": {"volumes": [{"name": "db", "secret": {"secretName": "db"}}]}}}}'
  shows: The Pod template has the Secret as a volume

- lab: basics-configuration
  step: challenge
  name: the token in a ConfigMap
  do:
    - kubectl create configmap shop --from-literal=CURRENCY=EUR --from-literal=API_TOKEN=example
  shows: You stored API_TOKEN in a ConfigMap

- lab: basics-configuration
  step: challenge
  name: both values in a Secret
  do:
    - kubectl create secret generic shop --from-literal=CURRENCY=EUR --from-literal=API_TOKEN=example
  shows: You stored CURRENCY in a Secret

- lab: basics-configuration
  step: challenge
  name: fixed values
  do:
    - kubectl set env deployment/shop CURRENCY=EUR API_TOKEN=example
  shows: The Pod template of shop has a fixed value for a variable
