// SPDX-License-Identifier: Apache-2.0
#include "client/submitting/batches.hpp"

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "api/batch_limits.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node_reply.hpp"

namespace client {

using base::Json;

namespace {

std::size_t count_batch(std::span<const std::string> transactions) {
    std::size_t bytes = std::string_view{R"({"transactions":[]})"}.size();
    std::size_t count = 0;
    for (; count < std::min(transactions.size(), api::kBatchTransactionsMax); ++count) {
        bytes += transactions[count].size() + 3;  // with quotes and a comma
        if (bytes > api::kBatchBytesMax) break;
    }
    return count;
}

/// Throws RefusedError if the answer is not about these transactions.
std::vector<http::HttpReply> split_batch_answer(const Json& answer,
                                                std::span<const std::string> transactions) {
    std::vector<http::HttpReply> replies;
    for (const Json& accepted : list_of(answer, "accepted")) {
        if (replies.size() == transactions.size() ||
            text_of(accepted, "id") != id_of_transaction(transactions[replies.size()]))
            throw RefusedError{"The node has accepted a transaction that was not sent."};
        replies.push_back({202, "application/json", base::write_json(accepted)});
    }
    if (const Json* refusal = answer.find("refusal");
        refusal != nullptr && replies.size() < transactions.size()) {
        const auto status = std::clamp<std::int64_t>(number_of(*refusal, "status"), 400, 599);
        replies.push_back(
            {static_cast<int>(status), "application/problem+json", base::write_json(*refusal)});
    }
    return replies;
}

}  // namespace

std::vector<http::HttpReply> BatchSender::send(std::span<const std::string> transactions) {
    if (const auto count = count_batch(transactions); count > 1 && single_requests_ == 0)
        if (auto replies = send_together(transactions.first(count)); !replies.empty())
            return replies;
    auto reply = post_transaction(node_, transactions.front(), {force_});
    if (single_requests_ > 0) --single_requests_;
    return {std::move(reply)};
}

std::vector<http::HttpReply> BatchSender::send_together(std::span<const std::string> transactions) {
    const auto body = base::write_json(
        Json::object({{"transactions", Json::Array(transactions.begin(), transactions.end())}}));
    std::vector<http::HttpReply> replies;
    try {
        auto reply = node_.send("POST", "/v1/batches" + write_force_query(force_),
                                {"application/json", body});
        if (reply.status == 429) return {std::move(reply)};
        if (reply.status == 413) single_requests_ = SIZE_MAX;  // a proxy has a lower limit
        replies = split_batch_answer(read_reply(reply), transactions);
    } catch (const std::runtime_error&) {
        replies.clear();  // the single requests report the cause if it lasts
    }
    // An earlier copy of the batch may have used the number.
    const bool is_repeated = !replies.empty() && has_code(replies.back(), "seq_used");
    if (is_repeated) replies.pop_back();
    if (is_repeated || replies.empty())
        single_requests_ = std::max(single_requests_, transactions.size() - replies.size());
    return replies;
}

std::map<std::string, Json> request_applied(const Node& node, std::span<const std::string> ids) {
    std::map<std::string, Json> applied;
    while (!ids.empty()) {
        const auto part = ids.first(std::min(ids.size(), api::kAppliedIdsMax));
        ids = ids.subspan(part.size());
        std::string path = "/v1/applied";
        for (const auto& id : part) path += (&id == part.data() ? "?id=" : "&id=") + id;
        const auto reply = node.send_with_retries("GET", path);
        if (reply.status != 200) break;
        const auto answer = read_reply(reply);
        for (Json found : list_of(answer, "transactions")) {
            const auto id = text_of(found, "id");
            found.set("receipt", Json::object({{"status", 0}}));
            found.set("status", "in_block");
            applied.emplace(id, std::move(found));
        }
    }
    return applied;
}

}  // namespace client
