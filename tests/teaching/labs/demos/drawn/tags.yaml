names only the tag: ["image: cafe/menu:stable", "digest: sha256:"]
under that tag: "menu:stable → sha256:"
two different images: [2 Pods of Deployment, "nodeName: worker-1", "nodeName: worker-2"]
The new Pod gets salad: [4 Pods of Deployment, 5 of 5 ready]
into the template: ["menu@sha256:", 5 Pods of Deployment]
a tag can move: ["image: cafe/menu@sha256:140ff32dd97f", "digest: sha256:140ff32dd97f"]
running ones keep pizza: ["sha256:83deea950ccc", "sha256:140ff32dd97f"]
