// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <expected>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "contract/contract.hpp"

namespace api {

/// The number of records, collections and wallets that one request can name.
inline constexpr std::size_t kEventSubjectsMax = 64;
/// The same for `changed`, which sends at most one event for a block.
inline constexpr std::size_t kChangedSubjectsMax = 256;

/// A request for `GET /v1/events`: which events the client wants, and from where on.
struct EventRequest {
    bool blocks = false;
    bool finality = false;
    bool attention = false;
    bool status = false;
    std::set<contract::RecordKey> records;
    std::set<std::string> collections;
    std::set<base::WalletId> wallets;
    std::set<std::string> referred;  // COLLECTION/KEY
    std::set<std::string> changed;   // COLLECTION or COLLECTION.COLUMN
    std::string last_event_id;       // empty: the stream begins now
};

/// Takes the name and the decoded value of a parameter, and returns what is wrong with it.
using AddParameter =
    std::function<std::optional<std::string>(const std::string&, const std::string&)>;
/// Calls `add` for each parameter of the query.  Returns the first mistake.
std::optional<std::string> read_parameters(std::string_view query, const AddParameter& add);

/// The error is a sentence that says what is wrong with the query.
std::expected<EventRequest, std::string> parse_event_request(std::string_view query);

}  // namespace api
