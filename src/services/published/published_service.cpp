// SPDX-License-Identifier: Apache-2.0
#include "published/published_service.hpp"

#include <chrono>
#include <optional>
#include <stop_token>
#include <utility>

#include "api/rights/acceptance.hpp"
#include "published/answers.hpp"
#include "published/availability.hpp"
#include "published/extract_cache.hpp"
#include "published/forms/reception.hpp"
#include "published/management.hpp"
#include "published/renewals.hpp"

namespace published {

namespace {

constexpr std::chrono::seconds kRoundPause{2};

ViewName read_view_name(const api::Request& request) {
    return {request.route.values.at("table"), request.route.values.at("view")};
}

api::Response refuse_without_lists() {
    return api::problem(501, "Not Implemented",
                        "This node publishes nothing, because it runs with --read-model off.");
}

/// The request of a stranger.
struct Visit {
    ViewName name;
    Selection selection;
    base::Height asked;
    bool is_answered = false;  // otherwise the read model has responded with an error of its own
    std::optional<std::string> wanted_picture = {};
    std::optional<api::Picture> picture = {};  // if it is set, it takes the place of the response
};

api::Response answer_visit(Visit& visit, ExtractCache& extracts, Availability& availability,
                           api::Queries& queries, const engine::View& node) {
    const auto publication = Publication::find(queries.block().state, visit.name);
    if (!publication || publication->find_state(node) != State::on)
        return answer_not_published(visit.selection);
    if (publication->find_obstacle(node)) return answer_unavailable(visit.selection);
    const auto extract = extracts.find_or_make(*publication, visit.asked, queries, node);
    availability.note(*publication, queries, node, *extract);
    if (!*extract) return answer_unavailable(visit.selection);
    if (!visit.wanted_picture) return answer_selection(*publication, **extract, visit.selection);
    const auto& pictures = (*extract)->pictures;
    if (const auto found = pictures.find(*visit.wanted_picture); found != pictures.end())
        visit.picture = found->second;
    return answer_not_published(visit.selection);
}

}  // namespace

PublishedService::PublishedService(read_model::ReadModel* lists, inbox::Inbox* entries,
                                   std::int64_t rate, const base::Latest<engine::View>& view,
                                   const logging::Logger& log)
    : lists_{lists},
      catalog_{std::make_shared<Catalog>()},
      reception_{std::make_shared<Reception>(entries, rate)},
      view_{view},
      log_{log},
      extracts_{std::make_shared<ExtractCache>()},
      availability_{std::make_shared<Availability>()} {
    if (lists == nullptr) return;
    const auto follow = [this](const std::stop_token&) {
        if (const auto node = view_.get()) {
            const auto offers = catalog_->read(*node);
            if (is_renewal_due(*offers, *node)) begin_renewal("renewal", [] {});
            extracts_->drop_outdated(*node);
            availability_->update(offers->views, *node, *lists_);
        }
        return os::Worker::Pause{kRoundPause};
    };
    worker_.start({"published", follow});
}

void PublishedService::answer(api::PublishedRequest what, const api::Request& request,
                              const Respond& respond, const SendPicture& send_picture) {
    const auto now = view_.get();
    if (lists_ == nullptr || !is_renewal_due(*catalog_->read(*now), *now))
        return dispatch(what, request, respond, send_picture);
    begin_renewal(request.client, [=, this] { dispatch(what, request, respond, send_picture); });
}

void PublishedService::begin_renewal(const std::string& client, const std::function<void()>& next) {
    const auto renew = [this](api::Queries& queries, const engine::View& node) {
        renew_switches(*catalog_->read(node), queries, node, log_);
        return api::Response{};
    };
    lists_->ask_published(client, false, {renew}, [next](const api::Response&) { next(); });
}

void PublishedService::dispatch(api::PublishedRequest what, const api::Request& request,
                                const Respond& respond, const SendPicture& send_picture) {
    switch (what) {
        case api::PublishedRequest::show: return show(request, respond, {});
        case api::PublishedRequest::picture: return show(request, respond, send_picture);
        case api::PublishedRequest::preview: return preview(request, respond);
        case api::PublishedRequest::list:
            return respond(answer_list(request.caller, *view_.get(), *availability_,
                                       *catalog_->read(*view_.get())));
        case api::PublishedRequest::change: return change(request, respond);
        case api::PublishedRequest::submit: return submit(request, respond);
    }
}

std::vector<std::string> PublishedService::list_unavailable() const {
    return availability_->list_unavailable();
}

void PublishedService::show(const api::Request& request, const Respond& respond,
                            const SendPicture& send_picture) {
    const auto now = view_.get();
    const auto visit = std::make_shared<Visit>(
        Visit{read_view_name(request), Selection::parse(request.query), now->tip->height()});
    if (!visit->selection.format) visit->selection.format = Format::html;
    if (send_picture) visit->wanted_picture = request.route.values.at("picture");
    if (lists_ == nullptr || !may_be_on(*now, visit->name))
        return respond(answer_not_published(visit->selection));
    if (const auto form = catalog_->read(*now)->find_form(visit->name))
        return respond(form->find_state(*now) == State::on && !send_picture
                           ? reception_->show(*form, request, *now)
                           : answer_not_published(visit->selection));
    const auto read = [visit, extracts = extracts_, availability = availability_](
                          api::Queries& queries, const engine::View& node) {
        auto response = answer_visit(*visit, *extracts, *availability, queries, node);
        visit->is_answered = true;
        return response;
    };
    // Clients take turns, so a page does not wait behind the pictures of its address.
    const auto client = request.client + (send_picture ? " pictures" : "");
    lists_->ask_published(client, false, {read}, [=](api::Response response) {
        if (visit->is_answered && visit->picture) return send_picture(*visit->picture);
        respond(visit->is_answered ? std::move(response) : answer_unavailable(visit->selection));
    });
}

void PublishedService::preview(const api::Request& request, const Respond& respond) {
    if (auto refusal = refuse_non_manager(request.caller, *view_.get()))
        return respond(std::move(*refusal));
    if (lists_ == nullptr) return respond(refuse_without_lists());
    if (const auto form = catalog_->read(*view_.get())->find_form(read_view_name(request)))
        return respond(Reception::preview(*form, request, *view_.get()));
    api::Query query{std::bind_front(answer_preview, request.caller, read_view_name(request),
                                     Selection::parse(request.query))};
    lists_->ask_published(request.client, true, std::move(query), respond);
}

std::shared_ptr<const OfferedForm> PublishedService::find_open_form(const api::Request& request,
                                                                    const engine::View& node) {
    const auto name = read_view_name(request);
    auto form = lists_ != nullptr && may_be_on(node, name) ? catalog_->read(node)->find_form(name)
                                                           : nullptr;
    return form && form->find_state(node) == State::on ? form : nullptr;
}

std::expected<std::shared_ptr<void>, api::Response> PublishedService::admit_upload(
    const api::Request& request, std::uint64_t bytes) {
    return reception_->admit_upload(find_open_form(request, *view_.get()), request, bytes);
}

void PublishedService::submit(const api::Request& request, const Respond& respond) {
    const auto now = view_.get();
    reception_->receive(find_open_form(request, *now), request, *now, respond);
}

void PublishedService::change(const api::Request& request, const Respond& respond) {
    if (lists_ == nullptr) return respond(refuse_without_lists());
    const auto save = [request, catalog = catalog_, &log = log_](const engine::View& node) {
        return answer_switch(request, node, *catalog->read(node), log);
    };
    lists_->ask(request, api::make_decision_query(save), respond);
}

}  // namespace published
