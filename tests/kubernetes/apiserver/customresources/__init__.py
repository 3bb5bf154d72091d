"""Tests of CustomResourceDefinitions and their objects."""
