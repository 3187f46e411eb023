// SPDX-License-Identifier: Apache-2.0
#include "webhooks/webhook_service.hpp"

#include <algorithm>
#include <system_error>

namespace webhooks {

WebhookService::WebhookService(const std::string& home, chain::ValidBlockPtr tip,
                               const logging::Logger& log)
    : files_{home}, log_{log} {
    chain_.set(std::move(tip));
    // If the directory cannot be read, the deliveries continue, and the next round tries again.
    worker_.start({"webhooks", [this](const std::stop_token&) { return read_files(); }});
}

WebhookService::~WebhookService() {
    worker_.stop();
    for (const auto& [name, entry] : entries_)
        if (entry.delivery) entry.delivery->request_stop();
}

void WebhookService::follow(chain::ValidBlockPtr tip) {
    const bool has_news = tip->finality.final != chain_.get()->finality.final;
    chain_.set(std::move(tip));
    if (!has_news) return;
    const std::scoped_lock lock{mutex_};
    for (const auto& [name, entry] : entries_)
        if (entry.delivery) entry.delivery->wake();
}

std::vector<api::WebhookInfo> WebhookService::info() const {
    const std::scoped_lock lock{mutex_};
    std::vector<api::WebhookInfo> all;
    all.reserve(entries_.size());
    for (const auto& [name, entry] : entries_)
        all.push_back(entry.delivery ? entry.delivery->info()
                                     : api::WebhookInfo{.name = name,
                                                        .height = entry.height,
                                                        .problem = entry.problem,
                                                        .is_paused = entry.is_paused});
    return all;
}

os::Worker::Pause WebhookService::read_files() {
    const auto names = files_.names();
    for (auto next = entries_.begin(); next != entries_.end();) {
        const auto name = (next++)->first;
        if (std::ranges::binary_search(names, name)) continue;
        replace(name, std::nullopt);
        files_.remove_progress(name);  // the delivery may have saved it once more
    }
    for (const auto& name : names) update(name);
    return {std::chrono::seconds{1}};
}

void WebhookService::update(const std::string& name) {
    const auto found = entries_.find(name);
    const auto* running = found == entries_.end() ? nullptr : found->second.delivery.get();
    try {
        const auto webhook = files_.read(name);
        if (!webhook) return replace(name, Entry{nullptr, describe_damage(name)});
        if (files_.is_paused(name))
            return replace(name, Entry{nullptr, describe_pause(name), true,
                                       files_.read_progress(*webhook).position.height});
        if (running != nullptr && running->webhook() == *webhook) return;
        replace(name, std::nullopt);  // two deliveries would mix their changes
        replace(name, Entry{std::make_unique<Delivery>(*webhook, files_, chain_, log_)});
    } catch (const std::system_error& error) {
        replace(name,
                Entry{nullptr, "The node cannot read its files: " + error.code().message() + '.'});
    }
}

/// The old delivery ends after the lock is released, because that can take a second.
void WebhookService::replace(const std::string& name, std::optional<Entry> entry) {
    decltype(entries_)::node_type old;
    const std::scoped_lock lock{mutex_};
    old = entries_.extract(name);
    if (entry && entry->delivery) entry->delivery->wake();  // `follow` could not reach it so far
    if (entry) entries_.emplace(name, std::move(*entry));
}

}  // namespace webhooks
