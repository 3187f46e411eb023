// SPDX-License-Identifier: Apache-2.0
#include "statements/cells.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <set>
#include <string_view>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "contract/file_schema.hpp"
#include "registers/service_name.hpp"

namespace statements {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::size_t kWalletIdLength = 43;

bool has_no_value(const Json& value) {
    return value.is_null() || (value.array() != nullptr && value.array()->empty());
}

const std::string* find_label(const Scope& scope, const std::string& subject) {
    const auto found = scope.labels.find(subject);
    return found != scope.labels.end() ? &found->second : nullptr;
}

bool differs_only_in_case(const std::string& first, const std::string& second) {
    const auto lower = [](char c) { return std::tolower(static_cast<unsigned char>(c)); };
    return std::ranges::equal(first, second, {}, lower, lower);
}

/// A contract can label a choice as it likes, so the stored text stays visible.
std::string write_text(const CellWriter& cells, const std::string& path, const std::string& text,
                       std::string (*guard_text)(std::string_view)) {
    if (cells.scope.description.type_of(path).choices.empty()) return guard_text(text);
    const auto* label = find_label(cells.scope, cells.trail + '.' + path + '=' + text);
    if (label == nullptr) return guard_text(text);
    if (cells.scope.imitates_format_1 || differs_only_in_case(*label, text))
        return guard_text(*label);
    return guard_text(*label) + cells.words.choose(" [stored: ", " [gespeichert: ") +
           guard_phrase(text) + ']';
}

bool is_person(const CellWriter& cells, const std::string& text) {
    return text.size() == kWalletIdLength && cells.people.find(text, 0) != nullptr;
}

std::string explain_digest(const CellWriter& cells, const std::string& key, const Record& record,
                           const std::string& digest) {
    const auto found = record.secrets.find(digest);
    const auto fate =
        found != record.secrets.end() ? cells.fates.explain(key, *found->second) : Fate{};
    switch (fate.kind) {
        case Fate::Kind::erased:
            return cells.words.choose("[erased by entry ", "[gelöscht durch Eintrag ") +
                   std::to_string(fate.erasure) + ']';
        case Fate::Kind::expired: return cells.words.choose("[expired]", "[abgelaufen]");
        case Fate::Kind::withheld: break;
    }
    return cells.words.choose("[withheld]", "[zurückgehalten]");
}

std::string write_file(const CellWriter& cells, const Record& record, const Json& file,
                       const base::Hash& hash) {
    const Json* secret = file.find(contract::kFileSecretMember);
    const auto name =
        loose::text_or_empty(secret != nullptr ? record.reveal(*secret) : file, "name");
    if (cells.contents.files.contains(hash))
        return guard_phrase(name) + " [" + name_file_part(hash) + ']';
    return guard_phrase(name) + cells.words.choose(" [withheld: ", " [zurückgehalten: ") +
           "SHA-256 " + base::hex(hash) + ']';
}

/// The signer's own entry must have set it, so the record's time is not shown.
std::string write_sign_off(const CellWriter& cells, const Json& value, const SignOff& sign_off) {
    std::set<std::string> labels;
    for (const auto& member : sign_off.uncovered)
        labels.insert(cells.label_member(cells.scope.versions.find_column(member)));
    const auto uncovered =
        fmt::format(" [{}: {}]", cells.words.choose("not signed", "nicht abgezeichnet"),
                    fmt::join(labels, "; "));
    return fmt::format("{} [{} {}; {}]{}{}", guard_phrase(loose::text_or_empty(value, "meaning")),
                       cells.words.choose("signed by", "abgezeichnet von"),
                       cells.identify_person(sign_off.wallet, sign_off.height),
                       cells.words.write_time(sign_off.time),
                       cells.remark_on_key(sign_off.wallet, sign_off.height),
                       labels.empty() ? "" : uncovered);
}

}  // namespace

std::string CellWriter::label_member(const std::string& path) const {
    if (const auto column = scope.versions.find_column(path); column != path)
        return label_member(column) + words.choose(" [earlier type]", " [früherer Typ]");
    auto name = scope.versions.name_column(path);
    for (const auto& subject : {path, name})
        if (const auto* label = find_label(scope, trail + '.' + subject))
            return guard_phrase(*label);
    if (scope.description.find_path(path) != nullptr) name.erase(0, name.rfind('.') + 1);
    if (name == "id") return "ID";
    if (scope.description.name.empty() || name.empty()) return guard_phrase(name);
    std::ranges::replace(name, '_', ' ');
    name[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(name[0])));
    return guard_phrase(name);
}

std::string CellWriter::label_action(const std::string& name) const {
    const auto* label = find_label(scope, name);
    return label != nullptr ? guard_phrase(*label) + " (" + guard_phrase(name) + ')'
                            : guard_phrase(name);
}

std::string CellWriter::name_person(const std::string& id, std::int64_t height) const {
    const Person* person = people.find(id, height);
    if (person == nullptr) return {};
    const auto name = guard_phrase(person->name);
    return person->organisation.empty() ? name
                                        : name + " (" + guard_phrase(person->organisation) + ')';
}

std::string CellWriter::identify_person(const std::string& id, std::int64_t height) const {
    const auto name = name_person(id, height);
    return name.empty() ? guard_phrase(id) : name + " [" + guard_phrase(id) + ']';
}

const char* CellWriter::remark_on_key(const std::string& id, std::int64_t height) const {
    if (!people.was_key_held(id, height)) return "";
    if (const Person* author = people.find(id, height);
        author != nullptr && registers::is_service_name(author->name))
        return words.choose(" [the organisation's node has signed for this service account]",
                            " [der Knoten der Organisation hat für dieses Dienstkonto signiert]");
    return words.choose(" [the organisation's node has signed for this person]",
                        " [der Knoten der Organisation hat für diese Person signiert]");
}

Json CellWriter::write_cell(const std::string& key, const Record& record,
                            const std::string& member) const {
    const Json& value = record.reveal(loose::member_or_null(record.members, member));
    if (const auto found = record.vacancies.find(member); found != record.vacancies.end())
        return found->second == Vacancy::erased
                   ? words.choose("[erased]", "[gelöscht]")
                   : words.choose("[erased or never filled]", "[gelöscht oder nie ausgefüllt]");
    if (record.is_outdated && scope.versions.has_formula(member))
        return write_phrase(key, record, member, value) +
               words.choose(" [outdated]", " [veraltet]");
    if (has_no_value(value)) return {};
    if (const auto found = record.signing.sign_offs.find(member);
        found != record.signing.sign_offs.end())
        return write_sign_off(*this, value, found->second);
    if (value.integer() != nullptr || value.boolean() != nullptr) return value;
    if (const auto* text = value.string(); text != nullptr && !is_person(*this, *text))
        return write_text(*this, member, *text, guard_cell);
    return write_phrase(key, record, member, value);
}

std::string CellWriter::write_lines(const std::string& key, const Record& record,
                                    const std::vector<std::string>& members) const {
    std::string lines;
    for (const auto& member : members)
        if (const Json* value = record.members.find(member))
            lines.append(lines.empty() ? "" : "\n")
                .append(label_member(member))
                .append(": ")
                .append(write_phrase(key, record, member, *value));
    return lines;
}

std::string CellWriter::write_phrase(const std::string& key, const Record& record,
                                     const std::string& path, const Json& part) const {
    const Json& value = record.reveal(part);
    if (const auto* text = value.string())
        return is_person(*this, *text) ? identify_person(*text, record.height)
                                       : write_text(*this, path, *text, guard_phrase);
    if (has_no_value(value)) return words.choose("[none]", "[leer]");
    if (const auto* digest = contract::digest_in(value))
        return explain_digest(*this, key, record, *digest);
    if (value.array() == nullptr && value.members() == nullptr) return base::write_json(value);
    if (const auto hash = record.find_file_hash(value))
        return write_file(*this, record, value, *hash);
    if (const Json* secret = value.find(contract::kFileSecretMember);
        secret != nullptr && value.find(contract::kFileRootMember) != nullptr)
        return write_phrase(key, record, path, *secret);
    std::vector<std::string> parts;
    for (const Json& item : loose::items_or_none(value))
        parts.push_back(write_phrase(key, record, path, item));
    for (const auto& [name, member] : loose::members_or_none(value)) {
        const auto inner = path + '.' + name;
        parts.push_back((scope.description.find_path(inner) != nullptr ? label_member(inner)
                                                                       : guard_phrase(name)) +
                        ": " + write_phrase(key, record, inner, member));
    }
    return fmt::format("({})", fmt::join(parts, "; "));
}

}  // namespace statements
