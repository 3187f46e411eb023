// SPDX-License-Identifier: Apache-2.0
#include "api/events/event_request.hpp"

#include <algorithm>
#include <optional>

#include "api/request.hpp"
#include "base/percent.hpp"

namespace api {

namespace {

/// Returns what is wrong with the parameter, if anything.
std::optional<std::string> add_event_parameter(EventRequest& request, const std::string& name,
                                               const std::string& value) {
    const auto set_flag = [&](bool& flag) -> std::optional<std::string> {
        flag = value == "true";
        if (flag || value == "false") return std::nullopt;
        return '`' + name + "` must be true or false.";
    };
    if (name == "blocks") return set_flag(request.blocks);
    if (name == "finality") return set_flag(request.finality);
    if (name == "attention") return set_flag(request.attention);
    if (name == "status") return set_flag(request.status);
    if (name == "record" || name == "refers") {
        const auto slash = value.find('/');
        if (slash == std::string::npos || !contract::is_name(value.substr(0, slash)))
            return '`' + name + "` must be COLLECTION/KEY, for example " + name + "=students/S001.";
        if (name == "record")
            request.records.insert({value.substr(0, slash), value.substr(slash + 1)});
        else
            request.referred.insert(value);
    } else if (name == "changed") {
        if (!contract::is_name(value.substr(0, value.find('.'))) || value.ends_with('.'))
            return "`changed` must be COLLECTION or COLLECTION.COLUMN, for example "
                   "changed=courses.name.";
        request.changed.insert(value);
    } else if (name == "collection") {
        if (!contract::is_name(value))
            return "`collection` must be a name, for example collection=students.";
        request.collections.insert(value);
    } else if (name == "wallet") {
        const auto id = base::id_from_text<base::WalletId>(value);
        if (!id) return "`wallet` must be the id of a wallet, as `jotchain wallet show` prints it.";
        request.wallets.insert(*id);
    } else if (name == "last_event_id") {
        request.last_event_id = value;  // the last one counts: the server appends the header
    } else {
        return "There is no parameter `" + name +
               "`. Use blocks, finality, attention, status, changed, record, refers, collection, "
               "wallet or last_event_id.";
    }
    return std::nullopt;
}

}  // namespace

std::optional<std::string> read_parameters(std::string_view query, const AddParameter& add) {
    while (!query.empty()) {
        const auto pair = query.substr(0, query.find('&'));
        query.remove_prefix(std::min(pair.size() + 1, query.size()));
        if (pair.empty()) continue;
        const std::string name{pair.substr(0, pair.find('='))};
        const auto value =
            base::percent_decode(pair.substr(std::min(name.size() + 1, pair.size())));
        if (!value) return "The percent-encoding of `" + name + "` is not valid.";
        if (auto mistake = add(name, *value)) return mistake;
    }
    return std::nullopt;
}

std::expected<EventRequest, std::string> parse_event_request(std::string_view query) {
    EventRequest request;
    bool has_selection = false;
    const auto mistake =
        read_parameters(query, [&](const std::string& name, const std::string& value) {
            if (name != "last_event_id") has_selection = true;
            return add_event_parameter(request, name, value);
        });
    if (mistake) return std::unexpected{*mistake};
    if (request.records.size() + request.referred.size() + request.collections.size() +
            request.wallets.size() >
        kEventSubjectsMax)
        return std::unexpected{"The request names more than " + std::to_string(kEventSubjectsMax) +
                               " records, collections and wallets. Ask for whole collections."};
    if (request.changed.size() > kChangedSubjectsMax)
        return std::unexpected{"The request has `changed` more than " +
                               std::to_string(kChangedSubjectsMax) + " times. Use blocks=true."};
    if (!has_selection) request.blocks = request.finality = true;
    return request;
}

}  // namespace api
