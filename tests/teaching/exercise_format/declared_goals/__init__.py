"""The goals that need no CEL."""
