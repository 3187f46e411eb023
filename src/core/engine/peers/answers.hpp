// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "chain/chain.hpp"
#include "engine/peers/scheduler.hpp"
#include "engine/transactions/pool.hpp"
#include "wire/messages.hpp"

namespace engine {

inline constexpr std::size_t kEntriesBytesMax = 8 << 20;  // of tokens, in all answers to one `get`

/// Returns the token of an entry that is pending or in a block of the best chain that is in memory.
/// Returns null for all others.
const std::string* find_entry(const base::EntryId& id, const Pool& pool, const chain::Chain& chain);
/// The ids of the votes and transactions that this node could send to a peer.
wire::Inv list_entries(const Pool& pool, const chain::Chain& chain);
/// The compact form of a block, as nodes announce it.
wire::Head announcement_of(const chain::ValidBlock& block);
/// Divides tokens into messages that are within the limits.
std::vector<wire::Entries> pack_entries(const std::vector<std::string_view>& tokens);

// Answers to the questions of peers.  Each message is within the size limit.
std::vector<wire::Entries> answer(const wire::Get& question, const Pool& pool,
                                  const chain::Chain& chain);
// These two also read the archive, and add that to `work`.  An answer ends before a block that is
// damaged or lies before the snapshot, so it can be empty.  The peer then asks another node.
wire::Headers answer(const wire::GetHeaders& question, const chain::Chain& chain, Work& work);
wire::Blocks answer(const wire::GetBlocks& question, const chain::Chain& chain, Work& work);
/// The same for simulated peers and tests, which have no budget.
template <class Question>
auto answer(const Question& question, const chain::Chain& chain) {
    Work ignored;
    return answer(question, chain, ignored);
}

}  // namespace engine
