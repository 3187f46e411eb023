// SPDX-License-Identifier: Apache-2.0
#include "api/status/webhook_status.hpp"

namespace api {

std::string describe_problem(const WebhookInfo& webhook) {
    return "The webhook " + webhook.name + (webhook.is_paused ? " is paused. " : " fails. ") +
           webhook.problem;
}

base::Json webhooks_status(const NodeInfo& info) {
    base::Json::Array list;
    for (const auto& webhook : info.webhooks) {
        auto item = base::Json::object({{"height", webhook.height.value}, {"name", webhook.name}});
        if (!webhook.problem.empty()) item.set("problem", webhook.problem);
        if (webhook.is_paused) item.set("paused", true);
        list.push_back(std::move(item));
    }
    return list;
}

}  // namespace api
