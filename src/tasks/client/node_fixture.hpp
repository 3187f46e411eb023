// SPDX-License-Identifier: Apache-2.0
// For tests: a node that answers with prepared documents.
#pragma once
#include <map>
#include <string>

#include "client/node.hpp"

namespace client {

struct FakeNode final : Transport {
    http::HttpReply send(std::string_view /*method*/, const std::string& /*address*/,
                         const std::string& target, const http::HttpBody& /*body*/) override {
        const auto found = answers.find(target);
        if (found == answers.end())
            return {404, {}, R"({"detail":"Absent.","type":"/v1/errors/absent"})"};
        return {200, {}, found->second};
    }
    http::HttpReply stream(const std::string& /*address*/, const std::string& /*target*/,
                           const http::StreamedRequest& /*request*/) override {
        throw http::ConnectionError{"This node has no files."};
    }
    [[nodiscard]] bool has_caller() const override { return true; }

    std::map<std::string, std::string> answers;  // JSON by path and query; others do not exist
    Node node{"https://node.example", std::nullopt, *this};
};

}  // namespace client
