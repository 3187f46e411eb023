// SPDX-License-Identifier: Apache-2.0
// The texts are written directly, because each change of a record needs them.
#include "ledger/trails/entry.hpp"

#include <algorithm>
#include <cstddef>

#include "base/base64url.hpp"
#include "base/hash.hpp"
#include "ledger/organisations/record_lists.hpp"

namespace ledger {

namespace {

constexpr std::size_t kSaltBytes = 16;
/// Enough for all of a usual body but its value.
constexpr std::size_t kUsualBodyBytes = 384;

/// Writes an object whose members are added in the order of their names.
class ObjectText {
  public:
    explicit ObjectText(std::size_t expected_bytes = 0) { text_.reserve(expected_bytes); }

    /// Leaves the member out if its JSON is empty.
    void add_json(std::string_view name, std::string_view json) {
        if (!json.empty()) begin(name).append(json);
    }
    /// Requires: the text needs no escapes.
    void add_plain(std::string_view name, std::string_view text) {
        begin(name).append(1, '"').append(text).append(1, '"');
    }
    std::string take() { return std::move(text_ += '}'); }

  private:
    std::string& begin(std::string_view name) {
        text_ += text_.empty() ? '{' : ',';
        return text_.append(1, '"').append(name).append("\":");
    }

    std::string text_;
};

std::string write_salt(const TrailEntry& entry) {
    const auto hash = base::sha256_of({base::view(entry.secret), entry.collection,
                                       std::string_view{"\0", 1}, std::to_string(entry.number)});
    return base::base64url(base::view(hash).substr(0, kSaltBytes));
}

std::string write_action(const ActionChanges& action) {
    ObjectText object;
    object.add_plain("name", action.name);
    object.add_json("reason", action.reason);
    return object.take();
}

/// Returns the position behind the string that begins at `quote`.
std::size_t skip_string(std::string_view json, std::size_t quote) {
    for (auto end = json.find('"', quote + 1);; end = json.find('"', end + 1))
        if ((end - json.find_last_not_of('\\', end - 1)) % 2 == 1) return end + 1;
}

}  // namespace

bool has_trail(std::string_view collection, std::string_view key) {
    if (!contract::is_protocol_collection(collection)) return true;
    return collection == "wallets" || collection == "roles" ||
           (collection == "epochs" && key.starts_with("contract."));
}

std::string_view find_owner(std::string_view record) {
    constexpr std::string_view kOwner = R"("owner":")";
    if (!record.starts_with('{')) return {};
    int depth = 0;
    for (std::size_t at = 0; at < record.size();) {
        if (record[at] != '"') {
            const char symbol = record[at++];
            if (symbol == '{') ++depth;
            if (symbol == '}') --depth;
        } else if (depth == 1 && record.substr(at).starts_with(kOwner)) {
            const auto rest = record.substr(at + kOwner.size());
            const auto owner = rest.substr(0, rest.find('"'));
            return contract::is_name(owner) ? owner : std::string_view{};
        } else {
            at = skip_string(record, at);
        }
    }
    return {};
}

std::string write_label(const TrailEntry& entry) {
    const bool is_erasure = !entry.erased.empty();
    ObjectText label;
    if (is_erasure) label.add_plain("after", entry.owner_before.value_or(""));
    if (entry.value) label.add_plain("after", find_owner(*entry.value));
    if (entry.owner_before) label.add_plain("before", *entry.owner_before);
    if (is_erasure) label.add_json("erasure", "true");
    label.add_json("iat", std::to_string(entry.time.seconds));
    if (entry.collection == "wallets") label.add_plain("key", entry.key);
    return label.take();
}

std::string write_body(const TrailEntry& entry) {
    const auto value = entry.value.value_or("");
    ObjectText body{kUsualBodyBytes + value.size()};
    body.add_json("actions", entry.actions);
    body.add_json("approvals", entry.approvals);
    body.add_json("erased", entry.erased);
    body.add_json("height", std::to_string(entry.height.value));
    body.add_json("key", base::quote_json(entry.key));
    if (!entry.proposer.empty()) body.add_plain("proposer", entry.proposer);
    body.add_plain("salt", write_salt(entry));
    if (!entry.transaction.empty()) body.add_plain("transaction", entry.transaction);
    body.add_json("value", value);
    if (!entry.wallet.empty()) body.add_plain("wallet", entry.wallet);
    return body.take();
}

std::string write_actions(const Authorship& authorship, const contract::RecordKey& record) {
    std::string text{"["};
    for (const auto& action : authorship.actions)
        if (std::ranges::binary_search(action.records, record))
            text.append(text.size() > 1 ? "," : "").append(write_action(action));
    return text + ']';
}

std::string write_actions(const ActionChanges& action) { return '[' + write_action(action) + ']'; }

std::string write_erased(const contract::Erasure& erasure) {
    return base::write_json(strings_to_json(erasure.members));
}

std::string write_approvals(const Authorship& authorship) {
    return authorship.proposer ? base::write_json(ids_to_json(authorship.approvals)) : "";
}

}  // namespace ledger
