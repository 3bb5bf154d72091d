"""The code that tests, benchmarks and tools share. They import nothing else from `tests`."""
