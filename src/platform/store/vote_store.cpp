// SPDX-License-Identifier: Apache-2.0
#include "store/vote_store.hpp"

#include <stdexcept>

#include "store/checked_json.hpp"

namespace store {

using base::Json;

namespace {

constexpr std::size_t kVotesBytesMax = 4'096;

}  // namespace

std::optional<engine::VoteMemory> VoteStore::read() const {
    const auto text = dir_.read_file(file_, kVotesBytesMax);
    if (!text) return std::nullopt;
    const auto json = parse_checked_json(*text);
    if (!json || !base::has_members(*json, {"key", "network", "source", "target"}) ||
        json->find("source")->integer() == nullptr || json->find("target")->integer() == nullptr)
        throw std::runtime_error{
            file_ +
            " in the data directory is damaged. Delete it and start the node again. "
            "The witness votes again as soon as a block that is newer than the start is final."};
    if (*json->find("network") != Json{network_.hex()} ||
        *json->find("key") != Json{base::text(key_)})
        return std::nullopt;
    return engine::VoteMemory{{*json->find("source")->integer()},
                              {*json->find("target")->integer()}};
}

void VoteStore::write(const engine::VoteMemory& last_vote) const {
    dir_.write_file(file_, text(last_vote), 0600);
}

std::string VoteStore::text(const engine::VoteMemory& last_vote) const {
    return write_checked_json(Json::object({{"key", base::text(key_)},
                                            {"network", network_.hex()},
                                            {"source", last_vote.source.value},
                                            {"target", last_vote.target.value}}));
}

}  // namespace store
