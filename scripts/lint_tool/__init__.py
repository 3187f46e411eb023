# SPDX-License-Identifier: Apache-2.0
"""The parts of scripts/lint.  A linter is a function that takes paths from the root, and returns its findings."""
