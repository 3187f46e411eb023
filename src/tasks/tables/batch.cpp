// SPDX-License-Identifier: Apache-2.0
#include "tables/batch.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

#include "api/request.hpp"
#include "client/argument_fields.hpp"
#include "client/errors.hpp"
#include "ledger/limits.hpp"
#include "os/random.hpp"
#include "tables/registers/correction.hpp"

namespace tables {

using namespace client;

namespace {

constexpr std::size_t kTokenBytesWithoutActions = 1'280;  // with the longest signature

std::size_t estimate_token_bytes(std::size_t action_bytes) {
    return kTokenBytesWithoutActions + action_bytes * 4 / 3;
}

bool fits_into_transaction(std::size_t action_bytes, std::size_t disclosure_bytes) {
    const auto token_bytes = estimate_token_bytes(action_bytes);
    return token_bytes <= ledger::kEntryBytesMax &&
           token_bytes + disclosure_bytes <= api::kHttpBodyBytesMax;
}

std::int64_t estimate_token_gas(std::size_t action_bytes) {
    const auto token_bytes = static_cast<std::int64_t>(estimate_token_bytes(action_bytes));
    return ledger::kTxGas + (ledger::kTokenByteGas * token_bytes);
}

}  // namespace

std::expected<SealedAction, std::string> SealedAction::seal(const contract::Schema& schema,
                                                            base::Json plain,
                                                            contract::PlainSchemas& known) {
    SealedAction sealed;
    // A call of the generator costs far more than its bytes, so one serves several salts.
    std::string unused;
    const auto take_salt = [&unused](std::size_t size) {
        if (unused.size() < size) unused = os::random_bytes(16 * size);
        auto salt = unused.substr(0, size);
        unused.erase(0, size);
        return salt;
    };
    auto action =
        contract::seal(schema.document(), std::move(plain), take_salt, sealed.disclosures, &known);
    if (!action) return std::unexpected{std::string{RefusedError{action.error()}.what()}};
    sealed.action = std::move(*action);
    sealed.action_bytes = base::write_json(sealed.action).size() + 1;
    for (const auto& disclosure : sealed.disclosures)
        sealed.disclosure_bytes += disclosure.text.size() + 1;
    if (!fits_into_transaction(sealed.action_bytes, sealed.disclosure_bytes))
        return std::unexpected{kRowTooLong};
    return sealed;
}

bool ActionBatch::add(SealedAction sealed, std::int64_t gas) {
    const auto action_bytes = action_bytes_ + sealed.action_bytes;
    const auto disclosure_bytes = disclosure_bytes_ + sealed.disclosure_bytes;
    if (is_full() || !fits_into_transaction(action_bytes, disclosure_bytes) ||
        (!actions_.empty() && gas > gas_max_ - estimate_token_gas(action_bytes) - gas_))
        return false;
    actions_.push_back(std::move(sealed.action));
    std::ranges::move(sealed.disclosures, std::back_inserter(disclosures_));
    action_bytes_ = action_bytes;
    disclosure_bytes_ = disclosure_bytes;
    gas_ += gas;
    return true;
}

std::int64_t ActionBatch::gas() const { return gas_ + estimate_token_gas(action_bytes_); }

bool is_busy(const http::HttpReply& reply) { return reply.status == 429 || reply.status == 503; }

http::HttpReply retry_while_busy(client::Clock& clock, int seconds,
                                 const std::function<http::HttpReply()>& request) {
    const auto deadline = clock.steady_now() + std::chrono::seconds{seconds};
    for (;;) {
        auto reply = request();
        if (!is_busy(reply) || clock.steady_now() > deadline) return reply;
        clock.sleep_for(std::chrono::milliseconds{500});
    }
}

void require_same_fields(const Node& node, const std::string& action,
                         const contract::Schema& schema) {
    if (require_only_key(client::ArgumentFields::request(node, action)).schema().document() !=
        schema.document())
        throw client::RefusedError{"The register has changed during the import: " + action +
                                   " has other fields now. `jotchain actions " + action +
                                   "` lists them. Check that the columns of the file still fit."};
}

}  // namespace tables
