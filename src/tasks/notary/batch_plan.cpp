// SPDX-License-Identifier: Apache-2.0
#include "notary/batch_plan.hpp"

#include <fmt/core.h>

#include <filesystem>
#include <set>

#include "base/hash.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "jose/key.hpp"
#include "notary/batches.hpp"
#include "notary/file_hashes.hpp"
#include "notary/notary_files.hpp"
#include "notary/notary_proof.hpp"
#include "text/input_limits.hpp"
#include "text/saved_text.hpp"

namespace notary {

using namespace client;

UnfinishedBatch prepare_batch(const NotarisePlan& plan, const Node& node,
                              const jose::PublicKey& key) {
    auto batch = begin_batch(node, key);
    const auto hashes = hash_files(plan.files);
    if (!plan.files.empty() && !std::filesystem::exists(plan.unfinished)) {
        batch.files = add_salts(hashes);
        write_notary_file(plan.unfinished, to_json(batch));
        return batch;
    }
    const auto name = show_path(plan.unfinished);
    auto earlier = parse_unfinished_batch(
        text::unwrap_token(read_bytes(plan.unfinished, text::kProofLimit)), name);
    if (earlier.network != batch.network || earlier.wallet != batch.wallet)
        throw RefusedError{fmt::format("{} was begun by the wallet {} in the network {}. Finish it "
                                       "there, or delete it.",
                                       name, earlier.wallet, earlier.network)};
    std::set<base::Hash> salted;
    for (const auto& file : earlier.files) salted.insert(file.sha256);
    if (!plan.files.empty() && salted != std::set(hashes.begin(), hashes.end()))
        throw RefusedError{fmt::format(
            "{0} is from an interrupted run with other files, which may be recorded. Run `jotchain "
            "notarise --finish {0}`, or delete it.",
            name)};
    return earlier;
}

}  // namespace notary
