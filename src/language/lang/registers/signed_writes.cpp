// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/signed_writes.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lang/ownership.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/formulas.hpp"
#include "lang/registers/sign_offs.hpp"
#include "lang/registers/storage_functions.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

constexpr const char* kSignedWriter = R"(
function __write_{id}(key: string, record: __{id}) {{
    let existed = exists({collection}[key]);
    let old = record;
    if (existed) {{ old = {collection}[key]; }}
    let _is_edit = !existed || __edits_{id}(old, record);
    let _is_transition = !_is_edit && __moves_{id}(old, record);
    {formulas}
    {sign_offs}
    {author}
    __store_{id}(key, record, existed, old, _is_transition);
}})";

constexpr const char* kSignedFormulas = R"(
    if (_is_transition && ({is_locked})) {{
        {keep_results}
    }} else {{
        __precheck_{id}(key, record, old, _is_transition);
        record = __compute_{id}(key, record);
    }}
    let _changes = _is_edit || __results_{id}(old, record);)";

constexpr const char* kSignedCarryOver = R"(
    if (exists(record.{name})) {{ delete record.{name}; }}
    if (existed && exists(old.{name})) {{
        {lock}
        if (!_changes) {{ record.{name} = old.{name}; }}
    }})";

constexpr const char* kSignedAuthorNote = R"(
    if (_is_edit) {{
        let _author = {note};
        if (!exists({index}[_author])) {{ {index}[_author] = 1; }}
    }})";

constexpr const char* kSignedAuthorTest = R"(
function __wrote_{id}(key: string): bool {{
    for (_list in [{lists}]) {{
        if (!exists({index}[_list])) {{ continue; }}
        for (_author in {index}[_list].authors) {{
            if (string(_author) == caller) {{ return true; }}
        }}
    }}
    return exists({index}[{note}]);
}})";

constexpr const char* kSignedStoredForm = R"(
function __as_signed_{id}(key: string, record: __{id}): __{id} {{
    if (!({is_signed})) {{ return record; }}
    let _raw = __get("{collection}", key);
    if ({is_signed_now}) {{ return record; }}
    {drop_defaults}
    return record;
}})";

bool is_entered_member(const Collection& collection, const std::string& name) {
    const auto* rules = find_rules(collection, name);
    return rules != nullptr && !rules->is_initial && !rules->formula;
}

bool is_computed_member(const Collection& collection, const std::string& name) {
    const auto* rules = find_rules(collection, name);
    return rules != nullptr && rules->formula;
}

bool is_state_member(const Collection& collection, const std::string& name) {
    const auto* rules = find_rules(collection, name);
    return rules != nullptr ? rules->is_initial : name == kOwnerMember;
}

std::string join_alternatives(const std::vector<std::string>& tests) {
    return tests.empty() ? "false" : fmt::format("{}", fmt::join(tests, " || "));
}

std::string write_default_removal(const Collection& collection, const File& file) {
    const auto defaults = list_defaults(collection, file);
    std::string lines;
    for (const auto& member : collection.declared->members)
        if (!member.is_initial && defaults.find(member.name) != nullptr)
            lines += fmt::format("\n    if (!({})) {{ delete record.{}; }}",
                                 write_stored_test(member, "_raw"), member.name);
    return lines;
}

class SignedWriter {
  public:
    SignedWriter(const Collection& collection, const File& file, SourceWriter& out)
        : collection_{collection},
          file_{file},
          out_{out},
          id_{name_generated("", collection, file)} {}

    std::string write() {
        out_.set_origin(collection_.position);
        add_comparison("edits", is_entered_member);
        add_comparison("moves", is_state_member);
        add_comparison("results", is_computed_member);
        add(fill("function __changes_{id}(old: __{id}, record: __{id}): bool {{\n"
                 "    return __edits_{id}(old, record) || __results_{id}(old, record);\n}}"));
        add_stored_form();
        std::vector<std::string> lists;
        for (const auto& sign_off : collection_.declared->sign_offs)
            lists.push_back(write_authors_key(collection_, sign_off, "key"));
        add(fill(kSignedAuthorTest, fmt::arg("lists", fmt::format("{}", fmt::join(lists, ", ")))));
        add(fill(kSignedWriter, fmt::arg("formulas", write_formulas()),
                 fmt::arg("sign_offs", write_carry_over()),
                 fmt::arg("author", notes_authors() ? fill(kSignedAuthorNote) : "")));
        return "__write_" + id_;
    }

  private:
    template <class... Named>
    [[nodiscard]] std::string fill(const char* text, const Named&... values) const {
        const auto note = fmt::format(R"(sha256("{}!" + caller + "/" + key))", collection_.name);
        return fmt::format(fmt::runtime(text), fmt::arg("id", id_), fmt::arg("note", note),
                           fmt::arg("collection", collection_.name),
                           fmt::arg("index", name_index(file_)), values...);
    }

    void add(const std::string& function) { out_.add_function(function, collection_.name); }

    [[nodiscard]] bool notes_authors() const {
        return std::ranges::any_of(collection_.declared->sign_offs, &SignOff::excludes_authors);
    }

    void add_comparison(const char* name,
                        bool (*is_compared)(const Collection&, const std::string&)) {
        auto text =
            fmt::format("function __{0}_{1}(old: __{1}, record: __{1}): bool {{\n", name, id_);
        for (const Field& field : *collection_.type.fields)
            if (is_compared(collection_, field.name))
                text +=
                    fmt::format("    if ({}) {{ return true; }}\n", write_difference_test(field));
        add(text + "    return false;\n}");
    }

    void add_stored_form() {
        const auto removal = write_default_removal(collection_, file_);
        if (removal.empty()) return;
        std::vector<std::string> present;
        std::vector<std::string> added;
        for (const auto& sign_off : collection_.declared->sign_offs) {
            present.push_back(fmt::format("exists(record.{})", sign_off.name));
            added.push_back(fmt::format("exists(record.{0}) && !exists(_raw.{0})", sign_off.name));
        }
        add(fill(kSignedStoredForm, fmt::arg("is_signed", join_alternatives(present)),
                 fmt::arg("is_signed_now", join_alternatives(added)),
                 fmt::arg("drop_defaults", removal)));
    }

    [[nodiscard]] std::string write_formulas() const {
        if (!has_formulas(collection_)) return "let _changes = _is_edit;";
        std::vector<std::string> locks;
        for (const auto& sign_off : collection_.declared->sign_offs)
            if (sign_off.locks) locks.push_back("exists(old." + sign_off.name + ')');
        std::string kept;
        for (const auto& member : collection_.declared->members)
            if (member.formula)
                kept += fmt::format("\n        if (exists(old.{0})) {{ record.{0} = old.{0}; }} "
                                    "else {{ delete record.{0}; }}",
                                    member.name);
        return fill(kSignedFormulas, fmt::arg("is_locked", join_alternatives(locks)),
                    fmt::arg("keep_results", kept));
    }

    [[nodiscard]] std::string write_carry_over() const {
        std::string text;
        for (const auto& sign_off : collection_.declared->sign_offs) {
            const auto lock =
                "require(!_changes, " + write_lock_refusal(collection_, sign_off) + ");";
            text += fill(kSignedCarryOver, fmt::arg("name", sign_off.name),
                         fmt::arg("lock", sign_off.locks ? lock : ""));
        }
        return text;
    }

    const Collection& collection_;
    const File& file_;
    SourceWriter& out_;
    std::string id_;  // the end of generated names
};

void warn_of_locked_formulas(const Collection& collection, std::vector<Diagnostic>& warnings) {
    if (std::ranges::none_of(collection.declared->sign_offs, &SignOff::locks)) return;
    for (const auto& member : collection.declared->members) {
        if (!member.formula) continue;
        for (const auto use : find_member_uses(*member.formula, collection))
            if (const auto& name = member.formula->tokens[use].text;
                is_state_member(collection, name))
                warnings.push_back({member.position,
                                    "a locked record keeps its " + quoted(member.name) + " when " +
                                        quoted(name) + " changes",
                                    "use only members that the sign-off covers", true});
    }
}

}  // namespace

bool has_signed_writes(const Collection& collection, const File& file) {
    return file.generation >= 4 && collection.declared && !collection.declared->sign_offs.empty();
}

std::string write_signed_writer(const Collection& collection, const File& file, SourceWriter& out) {
    return SignedWriter{collection, file, out}.write();
}

std::string exempt_transitions(const Condition& check, const Collection& collection,
                               const std::string& holds, const std::string& held_before) {
    std::vector<std::string> changes;
    for (const auto use : find_member_uses(check, collection))
        if (const auto& name = check.tokens[use].text; !is_entered_member(collection, name))
            changes.push_back(write_difference_test(*find_field(collection.type, name)));
    if (changes.empty()) return fmt::format("_is_transition || ({})", holds);
    return fmt::format("_is_transition && !({}) || ({}) || _is_transition && !({})",
                       join_alternatives(changes), holds, held_before);
}

std::string write_stored_form(const Collection& collection, const File& file,
                              const std::string& key, const std::string& record) {
    if (!has_signed_writes(collection, file) || write_default_removal(collection, file).empty())
        return record;
    return fmt::format("{}({}, {})", name_generated("__as_signed_", collection, file), key, record);
}

std::string write_stored_test(const MemberRules& member, const std::string& raw) {
    auto test = fmt::format("exists({}.{})", raw, member.name);
    for (const auto& name : member.former_names)
        test += fmt::format(" || exists({}.{})", raw, name);
    return test;
}

std::vector<Diagnostic> find_sign_off_gaps(const File& file) {
    std::vector<Diagnostic> warnings;
    for (const auto& collection : file.collections) {
        if (!has_signed_writes(collection, file)) continue;
        warn_of_locked_formulas(collection, warnings);
        for (const auto& certificate : file.certificates) {
            if (certificate.collection.text != collection.name) continue;
            if (certificate.rows)
                warnings.push_back(
                    {certificate.rows->collection.position,
                     "the certificate shows linked rows, which no sign-off of its record covers",
                     "they can change after the signing", true});
            auto paths = certificate.shown;
            if (certificate.until) paths.push_back({*certificate.until});
            for (const auto& path : paths)
                if (path.size() == 1 && is_state_member(collection, path[0].text))
                    warnings.push_back(
                        {path[0].position,
                         "the certificate shows " + quoted(path[0].text) +
                             ", which no sign-off covers",
                         "the owner and `initial` members can change after the signing", true});
        }
    }
    return warnings;
}

}  // namespace lang
