// SPDX-License-Identifier: Apache-2.0
#include "engine/peers/history_answers.hpp"

namespace engine {

namespace {

bool has_history(const chain::ValidBlock& tip, base::Height end) {
    return tip.first_height().value == 0 && end <= tip.height().next();
}

}  // namespace

wire::OldIds answer(const wire::GetOldIds& question, const chain::ValidBlock& tip,
                    const std::vector<wire::FileOffer>& offers, Work& work) try {
    wire::OldIds result{question.first};
    if (!has_history(tip, question.end)) return result;
    auto height = question.first;
    for (; height < question.end && result.ids.size() < wire::kIdsMax; height = height.next())
        result.ids.push_back(tip.id_at(height));
    result.path = chain::history_path(tip, question.end, {height.value - 1});
    // A hash of the path may need a summary for each level below it.  Consecutive ids are cheaper.
    const auto levels = std::ssize(result.path);
    work.archive_reads += levels * levels / 2 + std::ssize(result.ids) / 4;
    for (const auto& file : offers)
        if (chain::segment_number(file.name) && file.first <= question.first &&
            question.first <= file.last)
            result.files = {file};
    return result;
} catch (const ledger::DamagedFile&) {
    return {question.first};
}

wire::OldBlocks answer(const wire::GetOldBlocks& question, const chain::ValidBlock& tip,
                       Work& work) try {
    wire::OldBlocks result{question.first, question.from};
    if (!has_history(tip, question.end)) return result;
    std::size_t bytes = 0;
    auto skip = question.from;
    for (auto height = question.first; height < question.end; height = height.next()) {
        const auto text = tip.text_at(height);
        ++work.archive_reads;
        work.archive_bytes += std::ssize(text);
        for (std::string_view rest = text; !rest.empty();) {
            const auto line = rest.substr(0, rest.find('\n'));
            rest.remove_prefix(line.size() + 1);
            if (skip-- > 0) continue;
            if ((bytes += line.size() + kLineOverhead) > wire::kLinesBytesMax) return result;
            result.lines.emplace_back(line);
        }
        if (result.lines.empty()) break;  // the first block has no line `from`
    }
    return result;
} catch (const ledger::DamagedFile&) {
    return {question.first, question.from};
}

}  // namespace engine
