// SPDX-License-Identifier: Apache-2.0
// What a curious reader can ask each endpoint.  A new endpoint needs a row in questions.cpp.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "api/endpoints.hpp"
#include "lives/worlds/subject.hpp"

namespace lives {

struct Question {
    std::string target;
    std::string body = {};
};
using Questions = std::vector<Question>;

/// How far the questions must get, so that equal answers mean something.
enum class Reach : std::uint8_t {
    refusal,
    success,         // of at least one question
    private_values,  // in addition, a full reader can tell the worlds apart
};

/// The person is kPartialUser.  outside_access.hpp describes the others.
enum class Asker : std::uint8_t { person, stranger, cashier_account, clerk_account };

struct Topic {
    Reach reach;
    Questions (*list_questions)(const Subject&, const api::Endpoint&);
    std::vector<std::string_view> paths;  // for all methods, unless one stands before the path
    Asker asker = Asker::person;
};

/// Throws BrokenPromise if the endpoint has none.
const Topic& find_topic(const api::Endpoint& endpoint);

}  // namespace lives
