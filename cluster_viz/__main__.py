"""`python -m cluster_viz`: the same as the `cluster-viz` command."""

from cluster_viz.cli import main

if __name__ == "__main__":
    main()
