"""`make compare NAME=faults`: applies the faults of `faults.yaml` to a real control plane and to a simulated one."""
