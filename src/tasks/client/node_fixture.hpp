// SPDX-License-Identifier: Apache-2.0
// For tests: a node that answers with prepared documents.
#pragma once
#include <map>
#include <string>

#include "http/in_process.hpp"

namespace client {

struct FakeNode {
    std::string url = http::kInProcessUrl;
    std::map<std::string, std::string> answers;  // JSON by path and query; others do not exist
    http::InProcessServer server{[this](auto, std::string_view target, const auto&) {
        const auto found = answers.find(std::string{target});
        if (found == answers.end())
            return http::HttpReply{404, {}, R"({"detail":"Absent.","type":"/v1/errors/absent"})"};
        return http::HttpReply{200, {}, found->second};
    }};
};

}  // namespace client
