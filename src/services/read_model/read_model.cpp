// SPDX-License-Identifier: Apache-2.0
#include "read_model/read_model.hpp"

#include "api/records/old_blocks.hpp"
#include "read_model/query_thread.hpp"

namespace read_model {

/// The threads for one kind of clients.
struct QueryThreads {
    Follower& follower;
    QueryThread::Clients clients;
    SharedPrivateIndex index = {};
    QueryThread short_queries{follower, clients, index};
    QueryThread long_queries{follower, clients, index};
};

/// A thread that waits for no other, and for which no other waits.
struct PublishingThread {
    Follower& follower;
    SharedPrivateIndex index = {};
    QueryThread queries{follower, QueryThread::Clients::published, index};
};

struct ReadModel::Impl {
    Follower follower;
    QueryThreads anonymous{follower, QueryThread::Clients::anonymous};
    QueryThreads signed_in{follower, QueryThread::Clients::signed_in};
    PublishingThread strangers{follower};
    PublishingThread previews{follower};
};

ReadModel::ReadModel(std::string path, std::shared_ptr<const engine::View> view,
                     std::function<void(const std::string&)> warn, std::uint64_t reserve_bytes)
    : impl_{new Impl{{std::move(path), std::move(view), std::move(warn), reserve_bytes}}} {}

ReadModel::~ReadModel() = default;

void ReadModel::follow(std::shared_ptr<const engine::View> view) {
    impl_->follower.follow(std::move(view));
}

void ReadModel::ask(const api::Request& request, api::Query query,
                    std::function<void(api::Response)> respond) {
    if (query.slow_answer)
        respond = [&follower = impl_->follower, slow = query.slow_answer,
                   respond](api::Response response) {
            if (response.status >= 500)
                response = api::answer_if_readable([&] { return slow(*follower.view()); });
            respond(std::move(response));
        };
    const auto& caller = request.caller;
    auto& threads = caller.wallet || caller.has_api_key ? impl_->signed_in : impl_->anonymous;
    auto& thread = query.is_long ? threads.long_queries : threads.short_queries;
    thread.push(caller.wallet ? base::text(*caller.wallet) : request.client, std::move(query),
                std::move(respond));
}

void ReadModel::ask_published(const std::string& client, bool is_preview, api::Query query,
                              std::function<void(api::Response)> respond) {
    auto& thread = is_preview ? impl_->previews : impl_->strangers;
    thread.queries.push(client, std::move(query), std::move(respond));
}

void ReadModel::stop_answering() {
    impl_->strangers.queries.join();
    impl_->previews.queries.join();
    for (auto* threads : {&impl_->anonymous, &impl_->signed_in}) {
        threads->short_queries.join();
        threads->long_queries.join();
    }
}

api::ReadModelInfo ReadModel::info() const { return impl_->follower.info(); }

}  // namespace read_model
