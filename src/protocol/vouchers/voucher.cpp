// SPDX-License-Identifier: Apache-2.0
#include "vouchers/voucher.hpp"

#include <algorithm>

#include "base/base64url.hpp"
#include "base/loose_json.hpp"
#include "vouchers/consistency.hpp"
#include "vouchers/time_stamp.hpp"

namespace vouchers {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr const char* kDamagedVoucher = "A voucher is damaged.";
constexpr const char* kOtherHistory = "A voucher is about a history without this block.";

std::string stamp_in(const Json& object) {
    return base::base64url_decode(loose::text_or_empty(object, "stamp")).value_or("");
}

bool is_in_tree(const ledger::Checkpoint& block, const Json& path, const TreeHead& tree) {
    if (path.array() == nullptr) return false;
    chain::LineProof proof{block.height.value, {}};
    for (const auto& item : *path.array()) {
        const auto hash = base::hash_from_hex(item.string() != nullptr ? *item.string() : "");
        if (!hash) return false;
        proof.path.push_back(*hash);
    }
    return check(proof, base::view(block.id.hash), tree.size, tree.root).has_value();
}

Checked<TimeStamp> check_stamp_item(const Json& item, const ledger::Checkpoint& block,
                                    const Outsiders& trusted) {
    if (base::has_members(item, {"stamp"}))
        return check_stamp(stamp_in(item), block.id.hash, trusted.authorities);
    const auto later = chain::parse_block_token(loose::text_or_empty(item, "block"));
    if (!base::has_members(item, {"block", "path", "stamp"}) || !later)
        return std::unexpected{kDamagedVoucher};
    if (!is_in_tree(block, *item.find("path"),
                    {later->header.height.value, later->header.history_root}))
        return std::unexpected{kOtherHistory};
    return check_stamp(stamp_in(item), later->id.hash, trusted.authorities);
}

using TimesByName = std::map<std::string, base::Time>;

/// A witness follows many logs, and promises a single history only for each of them.  So a
/// cosignature counts only together with the signature of a log in the policy.
Checked<TimesByName> find_cosignatures(const Note& note, const WitnessPolicy& policy) {
    bool has_log = false;
    for (const auto& log : policy.logs) {
        const auto found = find_signature(note, log);
        if (!found) return std::unexpected{found.error()};
        has_log = has_log || found->has_value();
    }
    TimesByName times;
    for (const auto& witness : policy.witnesses) {
        const auto found = find_signature(note, witness.key);
        if (!found) return std::unexpected{found.error()};
        if (*found && has_log) times[witness.name] = **found;
    }
    return times;
}

Checked<TimesByName> check_checkpoint_item(const Json& item, const ledger::Checkpoint& block,
                                           const Outsiders& trusted) {
    const auto note = Note::parse(loose::text_or_empty(item, "checkpoint"));
    if (!base::has_members(item, {"checkpoint", "path"}) || !note)
        return std::unexpected{kDamagedVoucher};
    if (!is_in_tree(block, *item.find("path"), {note->size, note->root}))
        return std::unexpected{kOtherHistory};
    return find_cosignatures(*note, trusted.policy.value_or(WitnessPolicy{}));
}

}  // namespace

Json stamp_content(std::string_view token) {
    return Json::object({{"stamp", base::base64url(token)}});
}

Json checkpoint_content(Note note, const NoteKey& log, const NoteKey& witness) {
    std::erase_if(note.signatures, [&](const Note::Signature& signature) {
        return !signature.bytes.starts_with(log.id()) && !signature.bytes.starts_with(witness.id());
    });
    return Json::object(
        {{"checkpoint", note.text()}, {"log", log.text()}, {"witness", witness.text()}});
}

Checked<Voucher> check_voucher(const Json& content, const chain::ValidBlock& tip,
                               base::Height height) {
    const ledger::Checkpoint block{height, tip.id_at(height)};
    if (base::has_members(content, {"stamp"})) {
        const auto stamp = check_stamp(stamp_in(content), block.id.hash);
        if (!stamp) return std::unexpected{stamp.error()};
        return Voucher{block,   base::hex(stamp->certificates), stamp->authority, stamp->time,
                       content, base::hex(stamp->issuer)};
    }
    const auto note = Note::parse(loose::text_or_empty(content, "checkpoint"));
    const auto log = NoteKey::parse(loose::text_or_empty(content, "log"), NoteKey::Kind::log);
    const auto witness =
        NoteKey::parse(loose::text_or_empty(content, "witness"), NoteKey::Kind::witness);
    if (!note || !log || !witness) return std::unexpected{kDamagedVoucher};
    if (const auto tree = tree_up_to(tip, height);
        note->size != tree.size || note->root != tree.root)
        return std::unexpected{kOtherHistory};
    const auto times = find_cosignatures(*note, {{*log}, {{"", *witness, ""}}, {}, ""});
    if (!times) return std::unexpected{times.error()};
    if (times->empty())
        return std::unexpected{"A checkpoint lacks the cosignature of " + witness->name +
                               " with the key in the policy."};
    return Voucher{block, base::hex(base::sha256(log->text() + ' ' + witness->text())),
                   witness->name, times->begin()->second,
                   checkpoint_content(*note, *log, *witness)};
}

Json voucher_in_proof(const Voucher& voucher, const chain::ValidBlock& tip, base::Height at) {
    const auto height = voucher.block.height;
    const auto path_in = [&](base::Height size) {
        Json::Array path;
        for (const auto& hash : chain::history_path(tip, size, at))
            path.emplace_back(base::hex(hash));
        return Json(std::move(path));
    };
    if (const auto* note = voucher.content.find("checkpoint"))
        return Json::object({{"checkpoint", *note}, {"path", path_in(height.next())}});
    auto item = voucher.content;
    if (at == height) return item;
    item.set("block", tip.summary_at(height).token.jws.token);
    item.set("path", path_in(height));
    return item;
}

Checked<Vouched> check_vouchers(const Json& list, const ledger::Checkpoint& block,
                                const Outsiders& trusted) {
    if (list.array() == nullptr || list.array()->size() > kProofVouchersMax)
        return std::unexpected{"`vouchers` must be a list of at most 16 vouchers."};
    Vouched result;
    TimesByName earliest;
    for (const auto& item : *list.array()) {
        if (item.find("stamp") != nullptr) {
            const auto stamp = check_stamp_item(item, block, trusted);
            if (!stamp) return std::unexpected{stamp.error()};
            result.stamps.push_back({stamp->time, stamp->authority, stamp->is_trusted});
            continue;
        }
        const auto times = check_checkpoint_item(item, block, trusted);
        if (!times) return std::unexpected{times.error()};
        if (times->empty()) ++result.other_checkpoints;
        for (const auto& [name, time] : *times)
            if (!earliest.contains(name) || time < earliest[name]) earliest[name] = time;
    }
    for (const auto& [name, time] : earliest) result.witnesses.push_back({time, name});
    if (trusted.policy) result.quorum_time = trusted.policy->quorum_time(earliest);
    for (auto* statements : {&result.stamps, &result.witnesses})
        std::ranges::stable_sort(*statements, {}, &Vouched::Statement::time);
    return result;
}

}  // namespace vouchers
