- lab: operations-image-builds
  step: run
  name: no registry in the name
  do:
    - kubectl run site --image=site:1
  shows: The registry's address is part of an image's name

- lab: operations-image-builds
  step: run
  name: a Deployment
  do:
    - kubectl create deployment site --image=registry.example.com/site:1
  shows: You created a Deployment

- lab: operations-image-builds
  step: release
  name: the same tag
  do:
    - kubectl run site-new --image=registry.example.com/site:1
  shows: The node already has an image with the tag 1

- lab: operations-image-builds
  step: release
  name: no push
  do:
    - docker tag registry.example.com/site:1 registry.example.com/site:2
    - kubectl run site-new --image=registry.example.com/site:2
  shows: The node's last pull found no image with this name

- lab: operations-image-builds
  step: challenge
  name: a variable in the Pod
  do:
    - kubectl run preview --image=registry.example.com/site:2 --env=CHANNEL=nightly
  shows: A variable in the Pod overrides the image's value only

- lab: operations-image-builds
  step: challenge
  name: an old tag
  do:
    - echo 'Version 3' > ~/site/index.html
    - kubectl run preview --image=registry.example.com/site:2
  shows: preview runs the same image as an earlier Pod

- lab: operations-image-builds
  step: challenge
  name: no push
  do:
    - docker tag registry.example.com/site:1 registry.example.com/site:3
    - kubectl run preview --image=registry.example.com/site:3
  shows: The node's last pull found no image with this name
