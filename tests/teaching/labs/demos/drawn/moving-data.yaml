You save a recipe: [hostPath, /srv/recipes]
this StorageClass waits: [WaitForFirstConsumer]
mounts the claim: [PersistentVolume, Bound]
waits for the disk: [ContainerCreating]
