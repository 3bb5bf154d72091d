"""`docker` and `podman` on the workstation. They build images, push them to the simulated registry, and run containers.

- `dockerfile.py`, `words.py` and `dockerignore.py` parse. `builder.py` runs the stages, and `steps.py` makes their layers.
- `containers.py` runs a container as one more task of the workstation's kernel, and so within its limits.
- `client.py` finds and stores images. `commands/` has the subcommands, and `main.py` lists them.

Start with: `builder.py`.
"""
