"""A smoke test of the dashboard and of an exported demo in Firefox and WebKit: `make test-browsers`."""
