// SPDX-License-Identifier: Apache-2.0
#include "own_views/view_service.hpp"

#include <chrono>
#include <optional>
#include <system_error>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/records/lists.hpp"
#include "api/records/old_blocks.hpp"
#include "api/records/private_values.hpp"
#include "api/records/read_notes.hpp"
#include "base/loose_json.hpp"
#include "own_views/view_store.hpp"

namespace own_views {

using base::Json;

namespace {

constexpr std::chrono::seconds kErasureCheckPause{5};

std::optional<api::Response> save_requested(ViewStore& store, const api::Request& request,
                                            api::Queries& queries, const engine::View& node) {
    const auto view = SavedView::parse(request.caller.wallet.value(),
                                       base::parse_json(request.body).value_or(Json{}));
    if (!view)
        return api::bad_request("The body must be an OwnView, which /v1/openapi.json describes.");
    if (auto refusal = api::refuse_unknown_collection(view->collection, node.tip->state))
        return refusal;
    if (auto limit = store.save(*view, queries, node)) return api::problem(409, "Conflict", *limit);
    return std::nullopt;
}

void note_originals(const SavedView& view, api::ReadNotes& reads) {
    for (const auto& copy : view.list_values())
        if (copy.original.id) reads.add({view.collection, {view.filters[copy.filter].column}});
}

api::Response answer_own_views(ViewStore& store, api::OwnViewRequest what,
                               const api::Request& request, api::Queries& queries,
                               const engine::View& node) {
    const auto& wallet = request.caller.wallet;
    if (!wallet)
        return api::problem(403, "Forbidden", "A view belongs to a person. Log in with a wallet.");
    if (auto refusal = api::refuse_without_private_values(node)) return *refusal;
    store.apply_erasures(queries, node, wallet);
    if (what == api::OwnViewRequest::save)
        if (auto refusal = save_requested(store, request, queries, node)) return *refusal;
    if (what == api::OwnViewRequest::remove) {
        const auto body = base::parse_json(request.body).value_or(Json{});
        const auto id = base::loose::text_or_empty(body, "id");
        if (id.empty() || !base::has_members(body, {"id"}))
            return api::bad_request(R"(The body must be {"id":"…"}.)");
        store.remove(*wallet, id, node);
    }
    Json::Array views;
    for (const auto& view : store.list(*wallet, node)) {
        views.push_back(view.to_json());
        if (request.caller.reads) note_originals(view, *request.caller.reads);
    }
    auto response = api::json_response(Json::object({{"views", views}}));
    response.headers.emplace_back("Cache-Control", "no-store");
    return response;
}

/// The read model would take a failure of this file for one of its own.
api::Query report_file_errors(const std::shared_ptr<ViewStore>& store, const auto& answer) {
    return {[store, answer](api::Queries& queries, const engine::View& node) {
        try {
            return api::answer_if_readable([&] { return answer(*store, queries, node); });
        } catch (const std::system_error& error) {
            store->warn(error.what());
            return api::problem(500, "Internal Server Error",
                                "The node cannot use its file views.bin. Its log says why.");
        }
    }};
}

void ask_for_erasures(const std::shared_ptr<ViewStore>& store, read_model::ReadModel& lists) {
    api::Request request;
    request.caller.has_api_key = true;  // only the threads for such callers have private values
    const auto apply = [](ViewStore& views, api::Queries& queries, const engine::View& node) {
        if (!api::refuse_without_private_values(node)) views.apply_erasures(queries, node);
        return api::Response{};
    };
    lists.ask(request, report_file_errors(store, apply), [](const api::Response&) {});
}

}  // namespace

ViewService::ViewService(const std::string& home, read_model::ReadModel* lists,
                         const base::Latest<engine::View>& view, const logging::Logger& log)
    : store_{std::make_shared<ViewStore>(home + "/views.bin", log)} {
    if (lists == nullptr) return;
    const auto check = [this, lists, &view](const std::stop_token&) {
        if (const auto node = view.get();
            node && !api::refuse_without_private_values(*node) && store_->awaits_erasures(*node))
            ask_for_erasures(store_, *lists);
        return os::Worker::Pause{kErasureCheckPause};
    };
    worker_.start(
        {"own views", check, [this](const std::string& problem) { store_->warn(problem); }});
}

api::Query ViewService::make_query(api::OwnViewRequest what, const api::Request& request) const {
    return report_file_errors(
        store_, [what, request](ViewStore& store, api::Queries& queries, const engine::View& node) {
            return answer_own_views(store, what, request, queries, node);
        });
}

}  // namespace own_views
