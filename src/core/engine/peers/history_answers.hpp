// SPDX-License-Identifier: Apache-2.0
// Answers to a peer that validates the history behind its snapshot.  They are empty if the chain
// that ends with `tip` lacks the blocks or cannot read them.  The functions add to `work` what the
// length of the answer does not show.
#pragma once
#include <vector>

#include "chain/valid_block.hpp"
#include "engine/peers/scheduler.hpp"
#include "wire/messages.hpp"

namespace engine {

/// The bytes that a line needs in a message, besides its text.
inline constexpr std::size_t kLineOverhead = 8;

/// `offers` are files that this node seeds.
wire::OldIds answer(const wire::GetOldIds& question, const chain::ValidBlock& tip,
                    const std::vector<wire::FileOffer>& offers, Work& work);
wire::OldBlocks answer(const wire::GetOldBlocks& question, const chain::ValidBlock& tip,
                       Work& work);

}  // namespace engine
