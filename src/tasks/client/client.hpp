// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "client/common_options.hpp"

namespace client {

// Requests to the HTTP API of a node.  All functions throw RefusedError with the node's error
// message if the request fails, and http::ConnectionError if the node does not answer.

/// Returns the address of the node: --node, $JOTCHAIN_NODE, or the address that the node of the
/// data directory wrote to api.url.  Throws UsageError if there is none.
std::string node_url(const CommonOptions& common);

base::Json get(const std::string& url, const std::string& path);
/// Returns nothing if the node answers 404.
std::optional<base::Json> find(const std::string& url, const std::string& path);
base::Json post(const std::string& url, const std::string& path, std::string_view body);
/// Submits a transaction and returns the node's answer.  Writes its warning as a note.
base::Json submit_token(const std::string& url, std::string_view token);

// A node may belong to somebody else, or be no node at all.  So commands read its answers only with
// the following functions.  They throw RefusedError if a member is missing or has another type.

const base::Json& member_of(const base::Json& answer, std::string_view member);
std::string text_of(const base::Json& answer, std::string_view member);
std::int64_t number_of(const base::Json& answer, std::string_view member);
bool flag_of(const base::Json& answer, std::string_view member);
const base::Json::Array& list_of(const base::Json& answer, std::string_view member);
/// Returns a member that is a list of strings.
std::vector<std::string> texts_of(const base::Json& answer, std::string_view member);
/// Returns all members of an answer that must be an object.
const base::Json::Object& members_of(const base::Json& answer);
/// Returns where a transaction failed, from the member `failure` of an answer.
std::string place_of(const base::Json& failure);

/// Throws UsageError if the text is not the id of a network.
base::NetworkId parse_network_id(const std::string& text);
/// Returns the id of the node's network.
base::NetworkId request_network_id(const std::string& url);

}  // namespace client
