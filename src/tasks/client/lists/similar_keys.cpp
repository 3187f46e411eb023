// SPDX-License-Identifier: Apache-2.0
#include "client/lists/similar_keys.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <tuple>
#include <vector>

#include "api/request.hpp"
#include "base/percent.hpp"
#include "client/client.hpp"
#include "client/node_reply.hpp"
#include "client/records.hpp"
#include "contract/contract.hpp"
#include "text/normal_form.hpp"

namespace client {

using base::Json;

namespace {

/// A key has at most 128 bytes, but another form of it can be longer.
constexpr std::size_t kAskedKeyBytesMax = 1'024;

bool may_be_key(const std::string& text) {
    return !text.empty() && text.size() <= kAskedKeyBytesMax && base::is_utf8(text) &&
           !text.contains('\0');
}

bool has_read_model(const Node& node) {
    return !has_code(node.send_with_retries("GET", "/v1/collections"), "read_model_off");
}

/// Reads keys from the list of a collection.  Without `wanted`, it reads all of them.
std::set<std::string> read_listed_keys(const Node& node, registers::SharedTable collection,
                                       std::vector<std::string> wanted) {
    RecordReader reader{node, std::move(collection)};
    reader.skip_private_values();
    std::set<std::string> keys;
    reader.read({.keys = std::move(wanted)},
                [&keys](const ListedRecord& record) { keys.insert(record.key); });
    return keys;
}

bool is_key_in_state(const Node& node, const std::string& collection, const std::string& key) {
    // A path cannot have the segments `.` and `..`.
    return may_be_key(key) && key != "." && key != ".." &&
           node.find("/v1/state/" + base::percent_encode(collection) + '/' +
                     base::percent_encode(key));
}

/// Needs no read model, but a request for each text and collection.
std::set<std::string> find_keys_in_state(const Node& node, const std::vector<std::string>& texts) {
    std::set<std::string> collections;
    const auto functions = node.get("/v1/state/functions");
    for (const auto& [name, function] : members_of(functions))
        if (function.find("collections"))
            for (auto& collection : texts_of(function, "collections"))
                collections.insert(std::move(collection));
    std::set<std::string> keys;
    for (const auto& text : texts)
        if (std::ranges::any_of(
                collections, [&](const auto& name) { return is_key_in_state(node, name, text); }))
            keys.insert(text);
    return keys;
}

/// Each list fits into one request.  It leaves out the texts that cannot be keys.
std::vector<Json::Array> split_into_key_requests(const std::set<std::string>& texts) {
    constexpr std::size_t kTextsMax = 2'000;
    std::vector<Json::Array> batches;
    std::size_t bytes = 0;
    for (const auto& text : texts) {
        if (!may_be_key(text)) continue;
        if (batches.empty() || batches.back().size() == kTextsMax ||
            bytes > api::kHttpBodyBytesMax * 3 / 4) {
            batches.emplace_back();
            bytes = 0;
        }
        batches.back().emplace_back(text);
        bytes += base::quote_json(text).size() + 1;
    }
    return batches;
}

/// A key that is a given text, or looks like it.
struct KeyMatch {
    std::string text;
    std::string collection;
    std::string key;
    bool exists = false;  // otherwise its record was deleted
};

/// Searches the index of all collections.  Returns nothing if the node cannot answer now.
std::optional<std::vector<KeyMatch>> request_key_matches(const Node& node,
                                                         const std::set<std::string>& texts) {
    std::vector<KeyMatch> matches;
    for (auto& batch : split_into_key_requests(texts)) {
        const auto body = base::write_json(Json::object({{"texts", std::move(batch)}}));
        const auto reply = node.send("POST", "/v1/keys", {"application/json", body});
        const auto answer = base::parse_json(reply.body);
        if (reply.status != 200 || !answer || !answer->find("keys")) return std::nullopt;
        for (const Json& item : list_of(*answer, "keys"))
            matches.push_back({text_of(item, "text"), text_of(item, "collection"),
                               text_of(item, "key"), flag_of(item, "exists")});
    }
    return matches;
}

}  // namespace

std::set<std::string> find_former_keys(const Node& node, const std::string& collection,
                                       const std::set<std::string>& keys) {
    auto matches = request_key_matches(node, keys);
    if (!matches && !has_read_model(node)) return {};
    if (!matches) matches = request_key_matches(node, keys);  // the node has caught up meanwhile
    if (!matches)
        throw RefusedError{"The node cannot say now which records were deleted. Try again."};
    std::set<std::string> former;
    for (const auto& match : *matches)
        if (!match.exists && match.collection == collection && match.key == match.text)
            former.insert(match.key);
    return former;
}

StoredKeys find_stored_keys(const Node& node, const std::set<std::string>& texts) {
    constexpr std::size_t kSingleRequestsMax = 4;  // they need not wait for the read model
    StoredKeys stored;
    if (const auto matches = request_key_matches(node, texts)) {
        for (const auto& match : *matches)
            if (match.key == match.text)
                (match.exists ? stored.current : stored.former).insert(match.key);
        return stored;
    }
    std::vector<std::string> wanted;
    std::ranges::copy_if(texts, std::back_inserter(wanted), may_be_key);
    if (wanted.size() <= kSingleRequestsMax || !has_read_model(node))
        return {find_keys_in_state(node, wanted), {}};
    auto counts = request_record_counts(node);
    for (const auto& collection : request_collections(node))
        if (!contract::is_protocol_collection(collection->name) && counts[collection->name] > 0)
            stored.current.merge(read_listed_keys(node, collection, wanted));
    return stored;
}

std::string resolve_key(const Node& node, const std::string& collection, const std::string& typed) {
    if (!may_be_key(typed) || !contract::is_name(collection) ||
        is_key_in_state(node, collection, typed))
        return typed;
    const auto normal = text::clean(typed);
    auto matches = request_key_matches(node, {typed}).value_or(std::vector<KeyMatch>{});
    std::erase_if(matches, [&](const KeyMatch& match) {
        return match.collection != collection || text::clean(match.key) != normal;
    });
    if (matches.empty()) return is_key_in_state(node, collection, normal) ? normal : typed;
    return std::ranges::max(matches, {},
                            [&](const KeyMatch& match) {
                                return std::tuple{match.key == typed, match.exists,
                                                  match.key == normal};
                            })
        .key;
}

}  // namespace client
