// SPDX-License-Identifier: Apache-2.0
#include "published/management.hpp"

#include <fmt/core.h>

#include <cstdint>
#include <string>
#include <utility>

#include "api/access/access_log.hpp"
#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/rights/acceptance.hpp"
#include "api/rights/read_rights.hpp"
#include "published/answers.hpp"
#include "registers/catalog.hpp"

namespace published {

using base::Json;

namespace {

struct Switch {
    ViewName name;
    std::int64_t version = 0;
    bool is_on = false;
};

std::optional<Switch> parse_switch(const std::string& text) {
    const auto body = base::parse_json(text).value_or(Json{});
    if (!base::has_members(body, {"collection", "on", "version", "view"})) return std::nullopt;
    const auto* collection = body.find("collection")->string();
    const auto* view = body.find("view")->string();
    const auto* version = body.find("version")->integer();
    const auto* is_on = body.find("on")->boolean();
    if (!collection || !view || !version || !is_on) return std::nullopt;
    return Switch{{*collection, *view}, *version, *is_on};
}

api::Response refuse_undeclared() {
    return api::not_found("No contract publishes such a view or form. GET /v1/published lists "
                          "those that you can switch on.");
}

std::optional<std::string> find_conflict(const auto& offer, const Switch& wanted,
                                         const engine::View& node) {
    if (!wanted.is_on) return std::nullopt;
    if (wanted.version == offer.contract->version) return offer.find_obstacle(node);
    return fmt::format("The contract has the version {}. Look at the preview again, and decide "
                       "about that version.",
                       offer.contract->version);
}

Json describe_askable_columns(const ledger::State& state) {
    auto tables = Json::object();
    for (const auto& [name, table] : registers::list_tables(state)) {
        Json::Array askable;
        for (const auto& column : table->columns)
            if (column.is_askable) askable.emplace_back(column.name);
        if (!askable.empty()) tables.set(name, std::move(askable));
    }
    return tables;
}

}  // namespace

std::optional<api::Response> refuse_non_manager(const api::Caller& caller,
                                                const engine::View& node) {
    if (const auto wallet = api::find_caller_wallet(node, caller);
        wallet && caller.account_key.empty() && api::oversees_node(node, *wallet))
        return std::nullopt;
    return api::problem(
        403, "Forbidden",
        "Only a confirmed manager of this node's organisation decides what it "
        "publishes, or an admin if its wallet belongs to no organisation. Ask one.");
}

api::Response answer_list(const api::Caller& caller, const engine::View& node,
                          const Availability& availability, const Offers& offers) {
    Json::Array views;
    for (const auto& publication : offers.views) {
        auto& item = views.emplace_back(publication.describe(node));
        const auto failure = availability.find_failure(publication, node);
        if (failure && item.find("obstacle") == nullptr) item.set("obstacle", *failure);
    }
    Json::Array offered;
    for (const auto& form : offers.forms) offered.push_back(form->describe(node));
    return api::json_response(Json::object({{"askable", describe_askable_columns(node.tip->state)},
                                            {"forms", std::move(offered)},
                                            {"may_switch", !refuse_non_manager(caller, node)},
                                            {"views", std::move(views)}}));
}

api::Response answer_preview(const api::Caller& caller, const ViewName& name,
                             const Selection& selection, api::Queries& queries,
                             const engine::View& node) {
    if (auto refusal = refuse_non_manager(caller, node)) return std::move(*refusal);
    const auto publication = Publication::find(queries.block().state, name);
    if (!publication) return refuse_undeclared();
    if (const auto obstacle = publication->find_obstacle(node))
        return api::problem(409, "Conflict", *obstacle);
    const auto extract = make_extract(*publication, queries, node, caller.reads);
    if (!extract) return api::problem(409, "Conflict", extract.error());
    return answer_selection(*publication, *extract, selection);
}

api::Response answer_switch(const api::Request& request, const engine::View& node,
                            const Offers& offers, const logging::Logger& log) {
    const auto wanted = parse_switch(request.body);
    if (!wanted)
        return api::bad_request(
            "The body must be "
            R"({"collection":NAME,"view":NAME,"version":NUMBER,"on":true or false}.)");
    const auto& caller = request.caller;
    // The operator can always switch a view off.
    if (wanted->is_on || !caller.has_api_key)
        if (auto refusal = refuse_non_manager(caller, node)) return std::move(*refusal);
    const auto save = [&](const auto& offer, const char* noun) {
        if (const auto conflict = find_conflict(offer, *wanted, node))
            return api::problem(409, "Conflict", *conflict);
        const auto wallet = api::find_caller_wallet(node, caller);
        if (!offer.save_switch(node, wallet ? base::text(wallet->id) : "", wanted->is_on))
            return api::report_unsaved_decision();
        log.write("access",
                  fmt::format("The {} {} of version {} was switched {} by {}.", noun,
                              wanted->name.path(), offer.contract->version,
                              wanted->is_on ? "on" : "off",
                              api::describe_client(request, caller.wallet, node.tip->state)));
        return api::json_response(offer.describe(node));
    };
    if (const auto form = offers.find_form(wanted->name)) return save(*form, "form");
    const auto publication = Publication::find(node.tip->state, wanted->name);
    return publication ? save(*publication, "view") : refuse_undeclared();
}

}  // namespace published
