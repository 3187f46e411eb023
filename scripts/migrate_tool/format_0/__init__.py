# SPDX-License-Identifier: Apache-2.0
"""The rules of format 0.  Numbers such as 3.05 refer to the SPEC of release 0.1.0.

These modules come from the second client of that release (`git show 48123db:tests/second_client`).  They must accept
exactly the blocks that its nodes accepted, so do not adapt them to later rules.
"""
