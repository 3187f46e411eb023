"""Runs JOSE libraries and other tools of other authors."""
