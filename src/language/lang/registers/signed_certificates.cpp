// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/signed_certificates.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "lang/ownership.hpp"
#include "lang/registers/certificates.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/file_types.hpp"
#include "lang/registers/signed_writes.hpp"
#include "lang/registers/storage_functions.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

constexpr const char* kReferredValueNote = R"(if ({has_ref}) {{
    let _target = {target}[_stored.{ref}];
    if ({has_value}) {{ _seen = push(_seen, {hash}); }}
}})";

// An erasure can remove a sign-off, so its note counts too.
constexpr const char* kSignedValuesCheck = R"(if (exists(_stored.{sign_off}) || exists({note})) {{
    let _signed = [{{ path: "", hash: "" }}];
    let _shown = "";
    _signed = [];{values}
    {issued}[id].signed = _signed;
}}
)";

// The sign-off can be older than the declaration.  It then covers a record that has never changed.
constexpr const char* kReferredValueCheck = R"(
    if ({has_ref}) {{
        let _target = {target}[_stored.{ref}];
        if ({has_value}) {{
            let _hash = {hash};
            let _was_seen = {is_original};
            if (exists({note})) {{
                for (_seen in {note}) {{ _was_seen = _was_seen || string(_seen) == _hash; }}
            }}
            require(_was_seen, {refusal});
        }}
    }})";

constexpr const char* kReferredValueHash = R"(
    _shown = "[]";
    if ({has_ref}) {{
        let _target = {target}[_stored.{ref}];
        if ({has_value}) {{ _shown = json(_target.{member}); }}
    }}
    _signed = push(_signed, {{ path: "{ref}.{member}", hash: sha256(_shown) }});)";

const Certificate* find_signed_certificate(const Collection& collection, const File& file) {
    for (const auto& certificate : file.certificates)
        if (certificate.collection.text == collection.name && has_signed_writes(collection, file))
            return &certificate;
    return nullptr;
}

std::string write_seen_note(const Collection& collection, const SignOff& sign_off, const File& file,
                            const char* key) {
    return fmt::format(R"({}[sha256("{}.{}?" + {})])", name_index(file), collection.name,
                       sign_off.name, key);
}

std::string find_oldest_name(const Collection& collection, const std::string& member) {
    const auto* rules = find_rules(collection, member);
    return rules == nullptr || rules->former_names.empty() ? member : rules->former_names.back();
}

std::string write_unsigned_refusal(const Collection& collection, const std::string& path) {
    return fmt::format(R"("this {} was not signed with its present {}")", name_record(collection),
                       path);
}

/// Returns the test that a record does not merely show the default of a member.
std::string write_own_value_test(const Collection& collection, const std::string& key,
                                 const std::string& member) {
    const auto* rules = find_rules(collection, member);
    if (rules == nullptr || !rules->value) return "true";
    return write_stored_test(*rules, fmt::format(R"(__get("{}", {}))", collection.name, key));
}

const Collection& find_shown_target(const std::vector<Token>& path, const Collection& collection,
                                    const File& file) {
    const auto& name = find_field(collection.type, path.front().text)->type.limits->target;
    return *std::ranges::find(file.collections, name, &Collection::name);
}

bool is_shown_as_stored(const std::vector<Token>& path, const Collection& collection,
                        const File& file) {
    const Type& type =
        find_field(find_shown_target(path, collection, file).type, path.back().text)->type;
    return !type.has_private && !has_part(type, is_file);
}

std::string fill_referred_value(const char* text, const std::vector<Token>& path,
                                const Collection& collection, const File& file,
                                const std::string& note) {
    const Field& ref = *find_field(collection.type, path.front().text);
    const auto& target = find_shown_target(path, collection, file);
    const Field& member = *find_field(target.type, path.back().text);
    const auto hash =
        fmt::format(R"(sha256("{}.{}=" + {}(_target.{})))", find_oldest_name(collection, ref.name),
                    find_oldest_name(target, member.name),
                    member.type.has_private ? "__json" : "json", member.name);
    const auto is_original =
        target.declared && !find_rules(collection, ref.name)->is_initial
            ? fmt::format("_target.revision <= 1 && ({})",
                          write_own_value_test(target, "_stored." + ref.name, member.name))
            : "false";
    return fmt::format(
        fmt::runtime(text), fmt::arg("ref", ref.name), fmt::arg("target", target.name),
        fmt::arg("member", member.name), fmt::arg("hash", hash), fmt::arg("note", note),
        fmt::arg("has_ref", write_presence_test("_stored", ref)),
        fmt::arg("has_value", write_presence_test("_target", member)),
        fmt::arg("is_original", is_original),
        fmt::arg("refusal", write_unsigned_refusal(collection, ref.name + '.' + member.name)));
}

}  // namespace

void write_signed_values_note(const Collection& collection, const SignOff& sign_off,
                              const File& file, SourceWriter& out) {
    const auto* certificate = find_signed_certificate(collection, file);
    if (certificate == nullptr) return;
    auto paths = certificate->shown;
    std::erase_if(paths, [](const auto& path) { return path.size() == 1; });
    if (paths.empty()) return;
    const auto note = write_seen_note(collection, sign_off, file, "_key");
    out.add(R"(let _seen = [""]; _seen = [];)");
    for (const auto& path : paths)
        out.add_lines(fill_referred_value(kReferredValueNote, path, collection, file, note));
    out.add(note + " = _seen;");
}

std::string write_signed_values_check(const Collection& collection, const File& file) {
    const auto* certificate = find_signed_certificate(collection, file);
    if (certificate == nullptr) return {};
    auto paths = certificate->shown;
    if (certificate->until) paths.push_back({*certificate->until});
    std::string text;
    for (const auto& sign_off : collection.declared->sign_offs) {
        const auto note = write_seen_note(collection, sign_off, file, "record");
        std::string values;
        for (const auto& path : paths) {
            const auto* rules = find_rules(collection, path.front().text);
            if (path.size() > 1 && is_shown_as_stored(path, collection, file))
                values += fill_referred_value(kReferredValueHash, path, collection, file, note);
            if (path.size() > 1)
                values += fill_referred_value(kReferredValueCheck, path, collection, file, note);
            else if (rules != nullptr && rules->value && !rules->is_initial)
                values += fmt::format("\n    require({}, {});",
                                      write_own_value_test(collection, "record", rules->name),
                                      write_unsigned_refusal(collection, rules->name));
        }
        if (!values.empty())
            text +=
                fmt::format(fmt::runtime(kSignedValuesCheck), fmt::arg("sign_off", sign_off.name),
                            fmt::arg("note", note), fmt::arg("values", values),
                            fmt::arg("issued", name_issued_collection(*certificate)));
    }
    return text;
}

}  // namespace lang
