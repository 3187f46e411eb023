// SPDX-License-Identifier: Apache-2.0
#include "node/files/lost_file.hpp"

#include <sstream>
#include <utility>

#include "base/no_space.hpp"

namespace node {

namespace {

constexpr const char* kLostFile = "lost.txt";
constexpr std::size_t kLostFileBytesMax =
    engine::kLostBytesMax + (32 * engine::kLostMax) +
    (engine::kChangedResultsMax * engine::kDifferencesMax * 8 * engine::kDifferenceBytesMax);

}  // namespace

void LostFile::load(const std::function<void(engine::Event)>& restore) {
    text_ = dir_.read_file(kLostFile, kLostFileBytesMax).value_or("");
    std::istringstream lines{text_};
    base::Height height;
    for (std::string token; lines >> height.value >> token;)
        restore(engine::TransactionRestored{token, true, height});
    lines.clear();
    engine::ChangedList results;
    for (std::string line; std::getline(lines, line);)
        if (auto result =
                engine::ChangedResult::from_json(base::parse_json(line).value_or(base::Json{})))
            results.push_back(std::move(*result));
    if (!results.empty()) restore(engine::ResultsRestored{std::move(results)});
    is_loaded_ = true;
}

void LostFile::update(const engine::View& view) {
    if (!is_loaded_ || (view.lost == list_ && view.changed == changed_)) return;
    std::string text;
    for (const auto& lost : *view.lost)
        if (lost->height && !lost->sent_again)
            text += std::to_string(lost->height->value) + ' ' + lost->token + '\n';
    for (const auto& result : *view.changed) text += base::write_json(result.to_json()) + '\n';
    if (text != text_ && !base::write_if_space([&] { dir_.write_file(kLostFile, text, 0600); }))
        return;
    text_ = std::move(text);
    list_ = view.lost;
    changed_ = view.changed;
}

}  // namespace node
