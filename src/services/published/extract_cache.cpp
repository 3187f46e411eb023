// SPDX-License-Identifier: Apache-2.0
#include "published/extract_cache.hpp"

#include <fmt/core.h>

#include <cstddef>
#include <utility>

#include "private_data/snapshot.hpp"

namespace published {

namespace {

constexpr std::size_t kKeptExtractsMax = 4;

}  // namespace

std::string describe_inputs(const Publication& publication, const engine::View& node) {
    const auto day = publication.contract->utc_offset.day_of(node.now);
    return fmt::format("{} {} {}", node.tip->id().hex(), day,
                       node.private_values ? node.private_values->describe_revision() : "");
}

std::shared_ptr<const ExtractOrError> ExtractCache::find_or_make(const Publication& publication,
                                                                 base::Height asked,
                                                                 api::Queries& queries,
                                                                 const engine::View& node) {
    const auto path = publication.name.path();
    auto inputs = describe_inputs(publication, node);
    std::unique_lock lock{mutex_};
    if (const auto found = entries_.find(path); found != entries_.end()) {
        const auto& kept = found->second;
        if (kept.inputs == inputs || (kept.height > asked && kept.publication.contract->token ==
                                                                 publication.contract->token))
            return kept.extract;
        entries_.erase(found);
    }
    if (entries_.size() >= kKeptExtractsMax) entries_.erase(entries_.begin());
    lock.unlock();
    auto extract =
        std::make_shared<const ExtractOrError>(make_extract(publication, queries, node, nullptr));
    if (queries.height() != node.tip->height() || queries.block().id() != node.tip->id())
        inputs.clear();
    lock.lock();
    entries_.insert_or_assign(path,
                              Entry{publication, std::move(inputs), queries.height(), extract});
    return extract;
}

void ExtractCache::drop_outdated(const engine::View& node) {
    const std::scoped_lock lock{mutex_};
    std::erase_if(entries_, [&](const auto& one) {
        return one.second.inputs != describe_inputs(one.second.publication, node);
    });
}

}  // namespace published
