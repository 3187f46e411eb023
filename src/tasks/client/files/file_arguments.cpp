// SPDX-License-Identifier: Apache-2.0
#include "client/files/file_arguments.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "client/client.hpp"
#include "client/files/file_transfer.hpp"
#include "client/user_files.hpp"
#include "registers/schema.hpp"

namespace client {

using base::Json;

Json FileArguments::add_files(const Json& schema, Json value, const std::string& field) {
    const auto add_file = [&](const registers::SchemaPart& part, Json& given) {
        const auto limits = contract::read_file_limits(part.schema);
        if (limits && given.string() != nullptr && given.string()->starts_with('@')) {
            const auto root = fmt::format("{:064}", files_.size());
            const auto& file = files_[root] =
                LocalFile::inspect(given.string()->substr(1), *limits, field);
            given = file.make_placeholder(root, needs_hashes_ ? file.compute_sha256() : root);
        }
        return !limits;
    };
    return registers::rewrite_value({schema}, std::move(value), add_file);
}

ArgumentFields::Texts FileArguments::replace_paths(const ArgumentFields& fields,
                                                   const ArgumentFields::Texts& texts) {
    ArgumentFields::Texts replaced;
    std::map<std::string, Json::Array> lists;  // by the path of the field
    for (const auto& [path, text] : texts) {
        const auto* field = fields.find(path);
        auto& result = replaced.emplace_back(path, text).second;
        if (field == nullptr || !base::write_json(field->schema).contains(R"("@file":{)")) continue;
        if (text.starts_with('[')) {
            result = base::write_json(add_files(field->schema, parse_user_json(text, path), path));
        } else if (text.starts_with('@') && contract::read_file_limits(field->schema)) {
            result = base::write_json(add_files(field->schema, text, path));
        } else if (text.starts_with('@') && takes_files(*field)) {
            lists[field->path].push_back(add_files(member_of(field->schema, "items"), text, path));
            replaced.pop_back();
        }
    }
    for (const auto& [path, list] : lists) replaced.emplace_back(path, base::write_json(list));
    return replaced;
}

Json FileArguments::upload(const Node& node, jose::Signer& signer, Json action) const {
    if (files_.empty()) return action;
    const auto credential = sign_in(node, "private", &signer);
    std::int64_t bytes = 0;
    for (const auto& [root, file] : files_) bytes += file.size;
    (void)credential.get("/v1/files?size=" + std::to_string(bytes));
    visit_files(action, [&](const std::string& /*path*/, Json& value) {
        if (const auto file = files_.find(text_of(value, contract::kFileRootMember));
            file != files_.end())
            value = upload_file(credential, file->second);
    });
    return action;
}

bool takes_files(const ArgumentField& field) {
    const Json* items = field.schema.find("items");
    return contract::read_file_limits(items != nullptr ? *items : field.schema).has_value();
}

void visit_files(Json& value, const std::function<void(const std::string&, Json&)>& visit,
                 const std::string& path) {
    if (value.find(contract::kFileRootMember) != nullptr) return visit(path, value);
    const auto prefix = path.empty() ? path : path + '.';
    if (auto* items = value.array())
        for (std::size_t i = 0; i < items->size(); ++i)
            visit_files(items->at(i), visit, prefix + std::to_string(i));
    if (value.members() == nullptr) return;
    for (auto members = *value.members(); auto& [name, member] : members) {
        visit_files(member, visit, prefix + name);
        value.set(name, std::move(member));
    }
}

}  // namespace client
