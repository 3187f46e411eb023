// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/torrent.hpp"
#include "engine/event.hpp"

namespace engine {

// Functions for simulations and tests, which keep files in memory.

/// Returns the events with which a node gives a file of blocks to the engine.
inline std::vector<Event> file_events(const std::string& name, std::string_view text,
                                      std::optional<base::TorrentId> download = std::nullopt) {
    FileEnd end{download, name, base::torrent_v2(name, text).id,
                static_cast<std::int64_t>(text.size()), std::nullopt};
    std::vector<Event> events;
    while (!text.empty() && !end.fault) {
        auto block = chain::read_next_block(text);
        if (block)
            events.emplace_back(FileBlock{download, std::move(*block)});
        else
            end.fault = block.error();
    }
    events.emplace_back(std::move(end));
    return events;
}

/// Returns the content of a file that the engine shares.  Requires: its source is the chain.
inline std::string text_of(const ShareFile& file) {
    std::string text;
    for (auto height = file.file.first; height <= file.file.last; height = height.next())
        text += file.last->text_at(height);
    return text;
}

}  // namespace engine
