# SPDX-License-Identifier: Apache-2.0
"""The parts of scripts/test.  They run in the root of the project."""
