// SPDX-License-Identifier: Apache-2.0
#include "chain_store/block_log.hpp"
