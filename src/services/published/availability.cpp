// SPDX-License-Identifier: Apache-2.0
#include "published/availability.hpp"

#include <utility>

#include "private_data/snapshot.hpp"
#include "published/extract_cache.hpp"

namespace published {

namespace {

constexpr int kPausePerTrialTime = 50;

}  // namespace

void Availability::note(const Publication& publication, api::Queries& queries,
                        const engine::View& node, const ExtractOrError& extract) {
    Result result{
        publication.contract->token, describe_inputs(publication, node), {}, Clock::now()};
    if (queries.height() != node.tip->height()) result.inputs.clear();
    if (!extract) result.failure = extract.error();
    const std::scoped_lock lock{mutex_};
    results_.insert_or_assign(publication.name.path(), std::move(result));
}

std::optional<std::string> Availability::find_failure(const Publication& publication,
                                                      const engine::View& node) const {
    if (publication.find_state(node) != State::on) return std::nullopt;
    const std::scoped_lock lock{mutex_};
    const auto found = results_.find(publication.name.path());
    if (found == results_.end() || found->second.token != publication.contract->token)
        return std::nullopt;
    return found->second.failure;
}

std::vector<std::string> Availability::list_unavailable() const {
    const std::scoped_lock lock{mutex_};
    return unavailable_;
}

void Availability::update(const std::vector<Publication>& declared, const engine::View& node,
                          read_model::ReadModel& lists) {
    // That obstacle ends by itself after each start.
    const bool is_catching_up = node.private_values && !node.private_values->is_current;
    std::vector<std::string> unavailable;
    std::vector<const Publication*> readable;
    for (const auto& publication : declared) {
        if (publication.find_state(node) != State::on) continue;
        const bool has_obstacle = publication.find_obstacle(node).has_value();
        if (!has_obstacle) readable.push_back(&publication);
        if ((has_obstacle && !is_catching_up) || find_failure(publication, node))
            unavailable.push_back(publication.name.path());
    }
    if (const auto name = choose_trial(readable, node)) begin_trial(*name, lists);
    const std::scoped_lock lock{mutex_};
    unavailable_ = std::move(unavailable);
}

std::optional<ViewName> Availability::choose_trial(const std::vector<const Publication*>& views,
                                                   const engine::View& node) {
    const std::scoped_lock lock{mutex_};
    if (Clock::now() < next_trial_) return std::nullopt;
    std::optional<ViewName> chosen;
    auto oldest = Clock::time_point::max();
    for (const auto* publication : views) {
        const auto& last = results_[publication->name.path()];
        if (last.time >= oldest || last.inputs == describe_inputs(*publication, node)) continue;
        chosen = publication->name;
        oldest = last.time;
    }
    if (chosen) next_trial_ = Clock::time_point::max();
    return chosen;
}

void Availability::begin_trial(const ViewName& name, read_model::ReadModel& lists) {
    const auto self = shared_from_this();
    const auto spent = std::make_shared<Clock::duration>();
    const auto read = [self, name, spent](api::Queries& queries, const engine::View& node) {
        const auto began = Clock::now();
        const auto publication = Publication::find(queries.block().state, name);
        if (publication && publication->find_state(node) == State::on &&
            !publication->find_obstacle(node))
            self->note(*publication, queries, node,
                       make_extract(*publication, queries, node, nullptr));
        *spent = Clock::now() - began;
        return api::Response{};
    };
    // It runs on the thread of previews, so that it delays no visitor.
    lists.ask_published("trial", true, {read}, [self, spent](const api::Response&) {
        const std::scoped_lock lock{self->mutex_};
        self->next_trial_ = Clock::now() + (*spent * kPausePerTrialTime);
    });
}

}  // namespace published
