// SPDX-License-Identifier: Apache-2.0
#include "client/outsiders/audit.hpp"

#include <fmt/core.h>

#include "base/base64.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "text/saved_text.hpp"
#include "vouchers/consistency.hpp"

namespace client {

using base::Json;
using vouchers::Note;

namespace {

base::Hash hash_in_answer(const Json& value) {
    const auto hash = base::hash_from_hex(value.string() != nullptr ? *value.string() : "");
    if (!hash) throw RefusedError{"The node's checkpoint is damaged."};
    return *hash;
}

Landmark request_landmark(const Node& node, std::int64_t height) {
    const auto block = node.get(fmt::format("/v1/blocks/{}", height));
    return {height, base::hex(hash_in_answer(member_of(block, "id"))), {number_of(block, "iat")}};
}

std::map<std::int64_t, Landmark> landmarks_of(const Note& note) {
    std::map<std::int64_t, Landmark> landmarks;
    for (const auto& line : note.extensions) {
        const auto words = vouchers::split_at(line, ' ');
        if (words.size() != 4 || words[0] != "block" || !base::hash_from_hex(words[2])) continue;
        const auto height = vouchers::parse_size(words[1]);
        const auto time = vouchers::parse_size(words[3]);
        if (height && time && *height < note.size)
            landmarks[*height] = {*height, words[2], {*time}};
    }
    return landmarks;
}

Note describe_checkpoint(const Node& node, const Json& answer) {
    Note note{"jotchain/network/" + request_landmark(node, 0).id, number_of(answer, "size"),
              hash_in_answer(member_of(answer, "root"))};
    for (std::int64_t distance = 1;; distance *= 2) {
        const auto block = request_landmark(node, std::max<std::int64_t>(note.size - distance, 0));
        note.extensions.push_back(
            fmt::format("block {} {} {}", block.height, block.id, block.time.seconds));
        if (block.height == 0) return note;
    }
}

}  // namespace

Note take_checkpoint(const Node& node) {
    return describe_checkpoint(node, node.get("/v1/checkpoint"));
}

Note read_checkpoint(const std::string& file) {
    const auto saved = text::decode_saved_text(read_bytes(file, {64 * text::kKiB, "a checkpoint"}));
    std::string lines;
    for (const auto& line : vouchers::split_at(saved, '\n')) {
        const auto trimmed = text::trim_blanks(
            std::string_view{line}.substr(std::min(line.find_first_not_of("> "), line.size())));
        // The auditor's copy needs no signature.
        if (!trimmed.empty() && !trimmed.starts_with("\u2014")) (lines += trimmed) += '\n';
    }
    const auto note = Note::parse(lines);
    if (!note || note->size == 0)
        throw UsageError{file + " is not a checkpoint. `jotchain audit --save FILE` writes one."};
    for (const auto& line : note->extensions)
        if (base::hash_from_bytes(base::base64_decode(line).value_or("")))
            throw UsageError{file + " has several checkpoints. Pass each in a file of its own."};
    return *note;
}

AuditResult audit(const Node& node, const Note& saved) {
    using enum AuditResult::Verdict;
    const auto answer = node.get(fmt::format("/v1/checkpoint?old={}", saved.size));
    AuditResult result{rewritten, describe_checkpoint(node, answer)};
    std::vector<base::Hash> proof;
    for (const auto& hash : list_of(answer, "consistency")) proof.push_back(hash_in_answer(hash));
    result.has_proof = vouchers::is_consistent({saved.size, saved.root},
                                               {result.now.size, result.now.root}, proof);
    // Also if the proof is right: the node could show an old tree, but serve other blocks.
    for (const auto& [height, block] : landmarks_of(saved)) {
        if (height >= result.now.size) break;
        const auto present = request_landmark(node, height);
        if (present.id == block.id) {
            result.unchanged = block;
            continue;
        }
        result.replaced = block;
        result.replacement = present;
        if (height == 0) result.verdict = other_network;
        return result;
    }
    if (result.now.size < saved.size) result.verdict = shorter;
    if (result.has_proof) result.verdict = grown;
    return result;
}

}  // namespace client
