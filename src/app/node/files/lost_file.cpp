// SPDX-License-Identifier: Apache-2.0
#include "node/files/lost_file.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "base/no_space.hpp"

namespace node {

namespace {

constexpr const char* kLostFile = "lost.txt";
constexpr std::size_t kLostFileBytesMax =
    engine::kLostBytesMax + (100 * engine::kLostMax) +
    (engine::kChangedResultsMax * engine::kDifferencesMax * 8 * engine::kDifferenceBytesMax);

}  // namespace

void LostFile::load(const std::function<void(engine::Event)>& restore) {
    text_ = dir_.read_file(kLostFile, kLostFileBytesMax).value_or("");
    std::istringstream lines{text_};
    std::vector<engine::TransactionRestored> transactions;
    base::Height height;
    for (std::string token; lines >> height.value >> token;)
        transactions.push_back({token, true, height});
    lines.clear();
    engine::ChangedList results;
    for (std::string line; std::getline(lines, line);) {
        const auto json = base::parse_json(line).value_or(base::Json{});
        if (auto result = engine::ChangedResult::from_json(json))
            results.push_back(std::move(*result));
        else
            unchecked_ids_ = base::loose::list_texts(json, "needs_check");
    }
    for (auto& transaction : transactions) {
        transaction.needs_check = needs_check(transaction.token);
        restore(std::move(transaction));
    }
    if (!results.empty()) restore(engine::ResultsRestored{std::move(results)});
    is_loaded_ = true;
}

bool LostFile::needs_check(const std::string& token) const {
    return !unchecked_ids_.empty() &&
           std::ranges::contains(unchecked_ids_, base::hex(base::sha256(token)));
}

void LostFile::update(const engine::View& view) {
    if (!is_loaded_ || (view.lost == list_ && view.changed == changed_)) return;
    std::string text;
    for (const auto& lost : *view.lost)
        if (lost->height && !lost->sent_again)
            text += std::to_string(lost->height->value) + ' ' + lost->token + '\n';
    for (const auto& result : *view.changed) text += base::write_json(result.to_json()) + '\n';
    base::Json::Array unchecked;
    for (const auto& lost : *view.lost)
        if (lost->needs_check()) unchecked.emplace_back(lost->id.hex());
    if (!unchecked.empty())
        text += base::write_json(base::Json::object({{"needs_check", unchecked}})) + '\n';
    if (text != text_ && !base::write_if_space([&] { dir_.write_file(kLostFile, text, 0600); }))
        return;
    text_ = std::move(text);
    list_ = view.lost;
    changed_ = view.changed;
}

}  // namespace node
