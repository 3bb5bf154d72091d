"""A smoke test of the dashboard in Firefox and WebKit: `make test-browsers`."""
