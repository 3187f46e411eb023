// SPDX-License-Identifier: Apache-2.0
#include "api/vouchers/voucher_info.hpp"

namespace api {

using base::Json;

std::vector<OutsiderInfo> outsiders_of(const NodeInfo& info) {
    return info.vouchers != nullptr ? info.vouchers->outsiders : std::vector<OutsiderInfo>{};
}

std::string describe_problem(const OutsiderInfo& outsider) {
    const char* kind = outsider.kind == "witness" ? "outside witness" : "time-stamping authority";
    return std::string{"The "} + kind + " at " + outsider.host +
           " does not vouch for new blocks. " + outsider.problem + " The node tries again.";
}

Json outsiders_status(const NodeInfo& info) {
    Json::Array list;
    for (const auto& [kind, host, last, problem] : outsiders_of(info)) {
        auto item = Json::object({{"host", host}, {"kind", kind}});
        if (last) item.set("height", last->height.value);
        if (last) item.set("time", last->time.seconds);
        if (!problem.empty()) item.set("problem", problem);
        list.push_back(std::move(item));
    }
    return list;
}

}  // namespace api
