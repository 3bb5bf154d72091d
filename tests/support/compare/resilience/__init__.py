"""Compares the rows of a resilience report with the same faults on a real cluster."""
