// SPDX-License-Identifier: Apache-2.0
#include "statements/record.hpp"

#include <utility>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "contract/file_schema.hpp"
#include "registers/cell_history.hpp"

namespace statements {

namespace loose = base::loose;
using base::Json;

namespace {

void visit_files_in(const Record& record, const Json& part, const Record::FileVisitor& visit) {
    if (const auto hash = record.find_file_hash(part)) {
        auto revealed = part;
        if (const Json* secret = part.find(contract::kFileSecretMember))
            revealed.set(contract::kFileSecretMember, record.reveal(*secret));
        visit(*hash, revealed);
    }
    for (const Json& item : loose::items_or_none(part)) visit_files_in(record, item, visit);
    for (const auto& member : loose::members_or_none(part))
        visit_files_in(record, member.value, visit);
}

}  // namespace

const Json& Record::reveal(const Json& value) const {
    const auto* digest = contract::digest_in(value);
    const auto found = digest != nullptr ? secrets.find(*digest) : secrets.end();
    return found != secrets.end() && found->second->value ? *found->second->value : value;
}

void Record::visit_new_secrets(const Json& part,
                               const std::function<void(const Secret&)>& visit) const {
    if (secrets.empty()) return;
    registers::for_each_digest(part, [&](const std::string& digest) {
        const auto found = secrets.find(digest);
        if (found != secrets.end() && !std::exchange(found->second->was_visited, true))
            visit(*found->second);
    });
}

std::optional<base::Hash> Record::find_file_hash(const Json& part) const {
    if (loose::member_or_null(part, contract::kFileRootMember).string() == nullptr)
        return std::nullopt;
    const Json* secret = part.find(contract::kFileSecretMember);
    if (secret != nullptr && contract::digest_in(*secret) == nullptr) return std::nullopt;
    const auto hash = base::hash_from_hex(
        loose::text_or_empty(secret != nullptr ? reveal(*secret) : part, "sha256"));
    return hash ? std::optional{*hash} : std::nullopt;
}

void Record::visit_files(const FileVisitor& visit) const {
    if (may_name_files) visit_files_in(*this, members, visit);
}

}  // namespace statements
