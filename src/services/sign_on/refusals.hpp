// SPDX-License-Identifier: Apache-2.0
// Why single sign-on refuses a request.  Clients get the name of the reason in the member `reason`.
#pragma once
#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <utility>

#include "api/request.hpp"

namespace sign_on {

enum class Reason : std::uint8_t {
    // The request or the person is refused.
    state,
    origin,
    provider,
    no_role,
    no_record,
    revoked,
    own_key,
    privileged,
    waiting,
    other_account,
    not_fresh,
    has_wallet,
    not_allowed,
    unknown,
    expired,
    // The node cannot serve the request now.
    provider_down,
    ledger,
    full,
    needs_manager,
    no_backup,
    second_node,
    suspended,
    no_organisation,
    old_protocol,
    no_wallet,
    files,
};

std::string_view name_of(Reason reason);
/// Returns true if the reason lies with the node, so that a session outlasts it.
bool is_temporary(Reason reason);

struct Refusal {
    Reason reason;
    std::string detail = {};  // sentences that follow the usual ones
    bool has_ended_session = false;

    /// Says what has happened and what to do.  It has no secret.
    [[nodiscard]] std::string text() const;
    [[nodiscard]] api::Response to_response() const;
};

template <class Value>
using Result = std::expected<Value, Refusal>;

inline std::unexpected<Refusal> refuse(Reason reason, std::string detail = {}) {
    return std::unexpected{Refusal{reason, std::move(detail)}};
}

}  // namespace sign_on
