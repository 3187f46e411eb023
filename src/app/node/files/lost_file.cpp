// SPDX-License-Identifier: Apache-2.0
#include "node/files/lost_file.hpp"

#include <sstream>
#include <utility>

#include "base/no_space.hpp"

namespace node {

namespace {

constexpr const char* kLostFile = "lost.txt";
constexpr std::size_t kLostFileBytesMax = engine::kLostBytesMax + 32 * engine::kLostMax;

}  // namespace

void LostFile::load(const std::function<void(engine::TransactionRestored)>& on_transaction) {
    text_ = dir_.read_file(kLostFile, kLostFileBytesMax).value_or("");
    std::istringstream lines{text_};
    base::Height height;
    for (std::string token; lines >> height.value >> token;) on_transaction({token, true, height});
    is_loaded_ = true;
}

void LostFile::update(const std::shared_ptr<const engine::LostList>& list) {
    if (!is_loaded_ || list == list_) return;
    std::string text;
    for (const auto& lost : *list)
        if (lost->height && !lost->sent_again)
            text += std::to_string(lost->height->value) + ' ' + lost->token + '\n';
    if (text != text_ && !base::write_if_space([&] { dir_.write_file(kLostFile, text, 0600); }))
        return;
    text_ = std::move(text);
    list_ = list;
}

}  // namespace node
