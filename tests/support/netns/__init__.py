"""Runs nodes in network namespaces."""
