title: An empty cluster
about: Nothing in it but what every cluster has.
members: 3
workers: 3
profile: classroom
tries:
  - do: Create a Deployment from your own terminal.
    see: The request lights the API server's stages, is written to etcd, and a controller makes pods of it.
    command: kubectl create deployment web --image=nginx:1.28 --replicas=3
  - do: Pause the clock (Space), create another, then press . again and again.
    see: Each step is one thing that one component did; the line below the picture says what.
    command: kubectl create deployment slow --image=httpd:2.4
  - do: Click the etcd leader (the filled one, L) and kill it.
    see: The other members elect a new leader, and no committed write is lost.
    command: python manage.py fault NAME kill etcd-0
recording: {seconds: 0, every: 1, pace: 1, acts: []}
