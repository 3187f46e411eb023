// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <cstddef>
#include <string>

#include "lives/checks/checks.hpp"

namespace lives {

namespace {

void check_signature(const Model& model, const Version& record, const Signature& signature,
                     const ShownSignOff& shown, const std::string& place) {
    if (shown.signer != signature.signer)
        throw BrokenPromise{place + " names another signer", record.key + ' ' + shown.signer};
    for (const auto& column : model.declared.list_columns()) {
        const auto text = record.cell(column.id).show();
        if (text.empty()) continue;
        const bool was_seen =
            signature.seen.contains(column.id) && signature.seen.at(column.id) == text;
        if (was_seen == (std::ranges::contains(shown.uncovered, column.name)))
            throw BrokenPromise{place + (was_seen ? " marks a signed value as unsigned"
                                                  : " shows an unsigned value as signed"),
                                record.key + '.' + column.name};
    }
}

}  // namespace

Expected expect_sign_off(const Model& model, const Act& act, const SignOff& sign_off) {
    const auto record = model.find(act.key);
    const auto& all = model.declared.sign_offs;
    const auto index = static_cast<std::size_t>(
        std::ranges::find(all, sign_off.name, &SignOff::name) - all.begin());
    if (sign_off.excludes_authors) {
        // As the manual says, writes from before the declaration do not count.
        for (const auto& column : model.declared.list_columns())
            if (const auto cell = record.cell(column.id);
                cell.author == act.user && cell.sign_offs_declared > index)
                return Expected::refused;
        if (record.writers.contains(act.user)) return Expected::either;
    }
    return model.passes_checks(record) && !model.is_outdated(record) ? Expected::accepted
                                                                     : Expected::either;
}

Expected expect_certificate(const Model& model, const Version& record) {
    if (!record.signatures.contains("checked")) return Expected::refused;
    const auto& seen = record.signatures.at("checked").seen;
    return find_text(seen, "tool.serial") == find_text(model.show(record), "tool.serial")
               ? Expected::accepted
               : Expected::refused;
}

void check_sign_offs(const Model& model, const Table& table) {
    for (const auto& record : model.list_records(table.day)) {
        if (!table.rows.contains(record.key)) continue;
        const auto& shown = table.rows.at(record.key).sign_offs;
        for (const auto& [name, sign_off] : shown)
            if (!record.signatures.contains(name))
                throw BrokenPromise{table.place + " shows a false sign-off", record.key};
        for (const auto& [name, signature] : record.signatures) {
            if (!shown.contains(name))
                throw BrokenPromise{table.place + " lacks a true sign-off", record.key};
            check_signature(model, record, signature, shown.at(name), table.place);
        }
    }
}

}  // namespace lives
