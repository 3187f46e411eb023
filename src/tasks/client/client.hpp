// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "client/node.hpp"
#include "client/submitting/doubt_answers.hpp"

namespace client {

/// Submits a transaction and returns the node's answer.  Writes its warning as a note.  Throws as
/// the requests of `Node` do.
base::Json submit_token(const Node& node, std::string_view token, const DoubtAnswers& answers = {});

// A node may belong to somebody else, or be no node at all.  So commands read its answers only with
// the following functions.  They throw RefusedError if a member is missing or has another type.

const base::Json& member_of(const base::Json& answer, std::string_view member);
std::string text_of(const base::Json& answer, std::string_view member);
std::int64_t number_of(const base::Json& answer, std::string_view member);
bool flag_of(const base::Json& answer, std::string_view member);
const base::Json::Array& list_of(const base::Json& answer, std::string_view member);
/// Does the same for a caller that moves parts of the items away.
base::Json::Array& mutable_list_of(base::Json& answer, std::string_view member);
/// Returns a member that is a list of strings.
std::vector<std::string> texts_of(const base::Json& answer, std::string_view member);
/// Returns all members of an answer that must be an object.
const base::Json::Object& members_of(const base::Json& answer);
/// Returns where a transaction failed, from the member `failure` of an answer.
std::string place_of(const base::Json& failure);

/// Throws UsageError if the text is not the id of a network.
base::NetworkId parse_network_id(const std::string& text);
/// Returns the id of the node's network.
base::NetworkId request_network_id(const Node& node);

}  // namespace client
