"""The subcommands of docker and podman. Each takes a `Client` and its options, and raises DockerError.

Start with: `build.py`.
"""
