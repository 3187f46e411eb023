// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/storage_functions.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "lang/cursor.hpp"
#include "lang/ownership.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/erasure.hpp"
#include "lang/registers/file_types.hpp"
#include "lang/registers/formulas.hpp"
#include "lang/registers/literals.hpp"
#include "lang/registers/numbers.hpp"
#include "lang/registers/readers.hpp"
#include "lang/registers/refusals.hpp"
#include "lang/registers/sign_offs.hpp"
#include "lang/registers/signed_writes.hpp"

namespace lang {

namespace {

using base::quote_json;

bool has_limits(const Type& type) {
    return type.limits && (type.limits->min || !type.limits->choices.empty());
}

/// A member of a collection's records.  Values that are not records have one without a name.
struct StoredMember {
    Position position;
    Field field;
    std::string path;     // such as `.serial`
    std::string counted;  // COLLECTION.MEMBER in the index
    bool is_unique = false;

    [[nodiscard]] bool is_counted() const { return is_unique || has_part(field.type, is_ref); }
    [[nodiscard]] bool depends_on_owner() const {
        return is_unique || has_part(field.type, is_own_ref);
    }
};

std::vector<StoredMember> list_stored_members(const Collection& collection,
                                              const TypeTable& types) {
    if (!collection.type.is(Type::Kind::record))
        return {{collection.position, {"", collection.type}, "", collection.name}};
    std::vector<StoredMember> members;
    for (const auto& member : types.members_of(collection.type_expr)) {
        const auto* rules = find_rules(collection, member.name);
        members.push_back({member.position, *find_field(collection.type, member.name),
                           '.' + member.name, name_counted(collection, member.name),
                           rules != nullptr && rules->is_unique});
    }
    return members;
}

std::string write_limit_test(const std::string& value, const Type& type) {
    const auto& [min, max, choices, target, ref_owner] = *type.limits;
    std::string test;
    for (const auto& choice : choices)
        test += (test.empty() ? "" : " || ") + value + " == " + quote_json(choice);
    if (!min || !max) return test;
    if (has_decimal_range(type)) return write_decimal_range_test(value, type);
    if (type.is(Type::Kind::integer))
        return fmt::format("{0} >= {1} && {0} <= {2}", value, *min, *max);
    // A string that is not empty needs no second count of its characters.
    if (*min == 1 && type.is(Type::Kind::text))
        return fmt::format(R"({0} != "" && len({0}) <= {1})", value, *max);
    // A list of private values can always be cleared.
    if (*min > 0 && type.has_private) test = fmt::format("len({}) == 0 || ", value);
    return test + (*min > 0 ? fmt::format("len({}) >= {} && ", value, *min) : "") +
           fmt::format("len({}) <= {}", value, *max);
}

/// The next owner of a key could erase the earlier values of the last one, or take its number.
bool reserves_deleted_keys(const Collection& collection, const File& file) {
    return file.generation >= 3 && collection.is_owned && collection.declared &&
           (collection.declared->history || find_number(collection) != nullptr ||
            !list_erasable_names(collection, file).empty());
}

/// By the name of the target: the texts in the index, and the collections that refer to it.
using Referrers = std::map<std::string, std::map<std::string, std::string>>;

class StorageWriter {
  public:
    StorageWriter(const File& file, Collection& collection, TypeTable& types, SourceWriter& out)
        : file_{file},
          collection_{collection},
          name_{collection.name},
          out_{out},
          members_{list_stored_members(collection, types)},
          suffix_{name_generated("", collection, file)} {
        types.add_alias("__" + suffix_, collection.type);
    }

    void write_reader() {
        if (!collection_.declared) return;
        collection_.reader = open("__read_", "(record: value): value");
        for (const auto& member : collection_.declared->members) {
            out_.set_origin(member.position);
            auto names = member.former_names;
            // The newest name must come last, so that its value counts.
            if (file_.generation >= 2) std::ranges::reverse(names);
            for (const auto& former : names)
                out_.add(fmt::format(
                    "if (exists(record.{0})) {{ record.{1} = record.{0}; delete record.{0}; }}",
                    former, member.name));
        }
        out_.set_origin(collection_.position);
        for (const auto& removed : collection_.declared->removed)
            out_.add(fmt::format("if (exists(record.{0})) {{ delete record.{0}; }}", removed.text));
        const auto defaults = list_defaults(collection_, file_);
        for (const auto& [name, value] : *defaults.members())
            out_.add(fmt::format("if (!exists(record.{0})) {{ record.{0} = {1}; }}", name,
                                 base::write_json(value)));
        out_.add("return record;");
        out_.close();
    }

    void write_writer(Referrers& referrers) {
        const bool needs_old =
            collection_.declared || is_counted() || has_part(collection_.type, is_party);
        if (!needs_old && !has_part(collection_.type, has_limits)) return;
        write_number_functions(collection_, file_, out_);
        const bool is_signed = collection_.declared && !collection_.declared->sign_offs.empty();
        const bool is_guarded = has_signed_writes(collection_, file_);
        const auto from_guard = ", existed: bool, old: __" + suffix_ + ", _is_transition: bool";
        collection_.writer =
            open(is_signed ? "__store_" : "__write_",
                 "(key: string, record: __" + suffix_ + (is_guarded ? from_guard : "") + ')');
        for (const auto& member : members_) {
            out_.set_origin(member.position);
            walk("record", member, has_limits, [&](auto& value, auto& path, const Type& type) {
                const auto add = [&](const std::string& test, const std::string& message) {
                    require_valid(test, member.path + path, message);
                };
                if (is_file(type)) return list_file_tests(value, type, add);
                add(write_limit_test(value, type), describe_limits(type));
            });
        }
        out_.set_origin(collection_.position);
        if (needs_old) read_old_record();
        for (const auto& member : members_) {
            check_parties(member);
            check_replaced(member);
            write_readers_check(collection_, member.field, file_, out_);
        }
        out_.set_origin(collection_.position);
        // This comes first, so that a record can refer to itself.
        out_.add(name_ + "[key] = " + write_stored_form(collection_, file_, "key", "record") + ';');
        for (const auto& member : members_)
            if (member.is_counted()) move_counts(member, referrers);
        if (collection_.declared)
            for (const auto& check : collection_.declared->checks) write_check(check, true);
        out_.close();
        if (is_guarded) return write_guard();
        if (is_signed) write_sign_off_guard(collection_, file_, out_);
        if (has_formulas(collection_)) write_computing_writer();
    }

    void write_deleter(const std::map<std::string, std::string>& referrers,
                       const std::string& index) {
        if (!needs_index() && referrers.empty()) return;
        collection_.deleter = open("__delete_", "(key: string)");
        if (needs_index()) {
            out_.add(fmt::format("if (!exists({}[key])) {{ return; }}", name_));
            out_.add(fmt::format("let old = {}[key];", name_));
            if (collection_.declared) write_sign_off_deletion(collection_, file_, out_);
            read_owner("old");
            for (const auto& member : members_) subtract_counts(member);
        }
        for (const auto& [counted, referrer] : referrers)
            require(fmt::format(R"(!exists({}[sha256("{}/" + key)]))", index, counted),
                    write_refusal(kRecordReferredTo, {{name_}, {"", "key"}, {referrer}}));
        if (notes_deletions()) write_note(index);
        out_.add(fmt::format("delete {}[key];", name_));
        out_.close();
    }

    [[nodiscard]] bool needs_index() const { return is_counted() || notes_deletions(); }

  private:
    [[nodiscard]] bool is_counted() const {
        return std::ranges::any_of(members_, &StoredMember::is_counted);
    }

    [[nodiscard]] bool notes_deletions() const {
        return collection_.declared && file_.generation >= 2;
    }

    [[nodiscard]] std::string write_first_revision() const {
        if (!notes_deletions()) return "1";
        const auto key = write_note_key(collection_, "key");
        if (!reserves_deleted_keys(collection_, file_)) return "__first_revision(" + key + ')';
        return fmt::format("__first_own_revision({}, record.owner, {})", key,
                           write_refusal(kRecordForeign, {{name_record(collection_)}}));
    }

    void write_note(const std::string& index) {
        const auto note = fmt::format("{}[{}]", index, write_note_key(collection_, "key"));
        const auto plain = note + " = { revision: old.revision };";
        if (!collection_.is_owned) return out_.add(plain);
        out_.open("if (exists(old.owner))");
        out_.add(note + " = { owner: old.owner, revision: old.revision };");
        out_.add_else();
        out_.add(plain);
        out_.close();
    }

    std::string open(const std::string& prefix, const std::string& signature) {
        out_.set_origin(collection_.position);
        out_.open_function("function " + prefix + suffix_ + signature, name_, true);
        return prefix + suffix_;
    }

    /// The paths that `visit` gets begin below the member.
    void walk(const std::string& record, const StoredMember& member, bool (*is_wanted)(const Type&),
              const SourceWriter::Visitor& visit) {
        out_.walk(record + member.path, "", member.field, is_wanted, visit);
    }

    /// `message` is an expression.
    void require(const std::string& test, const std::string& message) {
        out_.add(fmt::format("require({}, {});", test, message));
    }

    void require_valid(const std::string& test, const std::string& path,
                       const std::string& reason) {
        require(test, write_refusal(kRecordInvalid, {{name_}, {"", "key"}, {path}, {reason}}));
    }

    void read_old_record() {
        if (!has_signed_writes(collection_, file_)) write_old_record(collection_, out_);
        if (collection_.declared) {
            if (const auto key = write_key(collection_, "record."); !key.empty())
                require_valid("key == " + key, "", "would have another key in its members");
            if (const auto* number = find_number(collection_))  // before the note is removed
                out_.add(fmt::format("if (!existed) {{ {}(key); }}",
                                     name_number_check(collection_, *number, file_)));
            out_.add(fmt::format("if (existed) {{ record.revision = old.revision + 1; }} "
                                 "else {{ record.revision = {}; }}",
                                 write_first_revision()));
        }
        read_owner("old");
        read_owner("record");
    }

    /// An organisation or a wallet must be active only when a record begins to name it.
    void check_parties(const StoredMember& member) {
        out_.set_origin(member.position);
        if (!has_part(member.field.type, is_party)) return;
        out_.open("if (!existed || " + write_difference_test(member.field) + ')');
        walk("record", member, is_party, [&](auto& value, auto& path, const Type& type) {
            const bool is_wallet = type.party == Party::wallet;
            require((is_wallet ? "is_wallet(" : "__is_organisation(") + value + ')',
                    write_refusal(is_wallet ? kWalletUnknown : kOrganisationUnknown,
                                  {{name_}, {"", "key"}, {member.path + path}}));
        });
        out_.close();
    }

    void check_replaced(const StoredMember& member) {
        const auto* rules = find_rules(collection_, member.field.name);
        if (rules == nullptr || rules->successor.empty() || rules->is_initial) return;
        require(fmt::format("!({}) || existed && !({})",
                            write_presence_test("record", member.field),
                            write_difference_test(member.field)),
                write_refusal(kMemberReplaced,
                              {{name_}, {"", "key"}, {member.path}, {rules->successor}}));
    }

    /// Takes the place of the writer.  It computes first, so that a sign-off sees the results.
    void write_computing_writer() {
        write_computer(collection_, file_, out_);
        const auto inner = collection_.writer;
        collection_.writer = open("__prepare_", "(key: string, record: __" + suffix_ + ')');
        for (const auto& check : collection_.declared->checks)
            if (can_precede_formulas(check, collection_, file_)) write_check(check);
        out_.set_origin(collection_.position);
        out_.add(
            fmt::format("{}(key, {}(key, record));", inner, name_computer(collection_, file_)));
        out_.close();
    }

    void write_guard() {
        if (has_formulas(collection_)) {
            write_computer(collection_, file_, out_);
            open("__precheck_",
                 fmt::format("(key: string, record: __{0}, old: __{0}, _is_transition: bool)",
                             suffix_));
            for (const auto& check : collection_.declared->checks)
                if (can_precede_formulas(check, collection_, file_)) write_check(check);
            out_.close();
        }
        collection_.writer = write_signed_writer(collection_, file_, out_);
    }

    void read_owner(const std::string& record) {
        if (std::ranges::none_of(members_, &StoredMember::depends_on_owner)) return;
        out_.add(fmt::format(R"(let {}_owner = "";)", record));
        if (collection_.is_owned)
            out_.add(fmt::format("if (exists({0}.owner)) {{ {0}_owner = {0}.owner; }}", record));
    }

    void visit_unique(const std::string& record, const StoredMember& member,
                      const std::function<void(const std::string&)>& visit) {
        if (!member.is_unique) return;
        walk(
            record, member, [](const Type&) { return true; },
            [&](auto& value, auto&, auto&) {
                visit(write_unique_text(member.counted, record + "_owner", value));
            });
    }

    void subtract_counts(const StoredMember& member) {
        walk("old", member, is_ref, [&](auto& value, auto& path, auto&) {
            out_.add(fmt::format(R"(__count("{}{}/" + {}, -1);)", member.counted, path, value));
        });
        visit_unique("old", member, [&](auto& text) { out_.add("__count(" + text + ", -1);"); });
    }

    static std::string write_change_test(const StoredMember& member) {
        if (member.field.type.has_private) return "true";
        return write_difference_test(member.field) +
               (member.depends_on_owner() ? " || old_owner != record_owner" : "");
    }

    void move_counts(const StoredMember& member, Referrers& referrers) {
        out_.set_origin(member.position);
        out_.open("if (!existed || " + write_change_test(member) + ')');
        out_.open("if (existed)");
        subtract_counts(member);
        out_.close();
        walk("record", member, is_ref, [&](auto& value, auto& path, const Type& type) {
            const auto& target = type.limits->target;
            referrers[target][member.counted + path] = name_;
            require(fmt::format("exists({}[{}])", target, value),
                    write_refusal(kReferenceMissing,
                                  {{name_}, {"", "key"}, {member.path + path}, {target}}));
            if (is_own_ref(type))
                require_valid(
                    fmt::format("exists({0}[{1}].owner) && {0}[{1}].owner == record_owner", target,
                                value),
                    member.path + path, "refers to a record of another organisation");
            out_.add(fmt::format(R"(__count("{}{}/" + {}, 1);)", member.counted, path, value));
        });
        visit_unique("record", member, [&](auto& text) {
            require("__count(" + text + ", 1) == 1",
                    write_refusal(kValueUsed, {{name_}, {"", "key"}, {member.path}}));
        });
        count_office_number(member);
        out_.close();
    }

    void count_office_number(const StoredMember& member) {
        const auto* rules = find_rules(collection_, member.field.name);
        if (rules == nullptr || !rules->office_pattern) return;
        walk(
            "record", member, [](const Type&) { return true; },
            [&](auto& value, auto&, const Type& type) {
                out_.add(fmt::format("{}({}, record_owner);",
                                     name_number_check(collection_, *rules, file_),
                                     type.is(Type::Kind::text) ? value : "text(" + value + ')'));
            });
    }

    /// As in SQL, a check holds if it needs a member that is absent.
    [[nodiscard]] std::string write_check_test(const Condition& check,
                                               const std::string& record) const {
        std::string test;
        for (const auto& name : list_needed_optionals(check, collection_))
            test += fmt::format("!exists({}.{}) || ", record, name);
        const auto condition = write_condition(check, collection_, record);
        return test + (test.empty() ? condition : '(' + condition + ')');
    }

    /// After a change of type, `check exists(room_2)` keeps a column required.  A record whose old
    /// value was erased has none to convert, and must stay correctable.
    [[nodiscard]] std::string exempt_erased(const Condition& check, std::string test,
                                            bool is_written) const {
        const auto& declared = *collection_.declared;
        if (check.tokens.size() < 4) return test;
        const auto& member = check.tokens[2].text;
        if (spell(check.tokens) != "exists(" + member + ')' ||
            declared.lineage.describe_predecessors().find(member) == nullptr)
            return test;
        const auto before = is_written ? "old" : name_ + "[key]";
        auto lacked =
            fmt::format("{} && !exists({}.{})", is_written ? "existed" : "exists(" + before + ')',
                        before, member);
        for (const auto& old : declared.members) {
            if (old.successor != member) continue;
            const Field& field = *find_field(collection_.type, old.name);
            if (!field.type.is(Type::Kind::sealed)) return test;
            lacked += " && !(" + write_presence_test(before, field) + ')';
        }
        return fmt::format("({}) || {}", test, lacked);
    }

    /// `is_written` says that the collection has the new record already.
    void write_check(const Condition& check, bool is_written = false) {
        out_.set_origin(check.tokens.front().position);
        auto test = exempt_erased(check, write_check_test(check, "record"), is_written);
        if (has_signed_writes(collection_, file_))
            test = exempt_transitions(check, collection_, test, write_check_test(check, "old"));
        if (check.message.empty())
            return require_valid(test, "", "must satisfy " + quoted(spell(check.tokens)));
        require(test, quote_json(check.message));
    }

    const File& file_;
    Collection& collection_;
    std::string name_;
    SourceWriter& out_;
    std::vector<StoredMember> members_;
    std::string suffix_;  // of generated names
};

void write_counter(const std::string& index, int generation, SourceWriter& out) {
    out.open_function("function __count(counted: string, step: int): int", index, true);
    out.add("let key = sha256(counted);");
    out.add("let count = step;");
    const auto stored = index + "[key]";
    out.add(fmt::format("if (exists({})) {{ count = count + {}; }}", stored,
                        generation >= 2 ? "int(" + stored + ')' : stored));
    out.add(
        fmt::format("if (count > 0) {{ {0}[key] = count; }} else {{ delete {0}[key]; }}", index));
    out.add("return count;");
    out.close();
}

void write_note_reader(const std::string& index, SourceWriter& out) {
    out.open_function("function __first_revision(key: string): int", index, true);
    out.add(fmt::format("if (!exists({}[key])) {{ return 1; }}", index));
    out.add(fmt::format("let last = int({}[key].revision);", index));
    out.add(fmt::format("delete {}[key];", index));
    out.add("return last + 1;");
    out.close();
}

/// The last owner may hand the new record over at once, and an action for any owner may restore it.
void write_own_note_reader(const std::string& index, SourceWriter& out) {
    out.open_function(
        "function __first_own_revision(key: string, owner: string, refusal: string): int", index,
        true);
    out.add(fmt::format("if (!exists({}[key])) {{ return 1; }}", index));
    out.open(fmt::format("if (exists({}[key].owner))", index));
    out.add(fmt::format("let last = string({}[key].owner);", index));
    out.add("require(last == organisation || last == owner, refusal);");
    out.close();
    out.add("return __first_revision(key);");
    out.close();
}

}  // namespace

std::string name_index(const File& file) { return file.name + "_index"; }

std::string name_generated(const std::string& prefix, const Collection& collection,
                           const File& file) {
    // A name has at most 64 characters.
    return prefix + (collection.name.size() <= 50
                         ? collection.name
                         : std::to_string(&collection - file.collections.data()));
}

std::string name_counted(const Collection& collection, const std::string& member) {
    const auto* rules = find_rules(collection, member);
    const bool is_renamed = rules != nullptr && !rules->former_names.empty();
    return collection.name + '.' + (is_renamed ? rules->former_names.back() : member);
}

std::string write_unique_text(const std::string& counted, const std::string& owner,
                              const std::string& value) {
    return fmt::format(R"("{}=" + json([{}, {}]))", counted, owner, value);
}

std::string write_note_key(const Collection& collection, const std::string& key) {
    return fmt::format(R"(sha256("{}#" + {}))", collection.name, key);
}

void write_old_record(const Collection& collection, SourceWriter& out) {
    out.add(fmt::format("let existed = exists({}[key]);", collection.name));
    out.add("let old = record;");
    out.add(fmt::format("if (existed) {{ old = {}[key]; }}", collection.name));
}

std::string write_difference_test(const Field& member) {
    const auto path = member.name.empty() ? "" : '.' + member.name;
    auto test = member.type.has_private ? fmt::format("!__same(old{0}, record{0})", path)
                                        : fmt::format("old{0} != record{0}", path);
    if (!member.optional) return test;
    return fmt::format("exists(old{0}) != exists(record{0}) || exists(old{0}) && {1}", path, test);
}

std::string write_presence_test(const std::string& record, const Field& member) {
    const Type& type = member.type;
    const auto value = record + '.' + member.name;
    std::vector<std::string> tests;
    if (member.optional) tests.push_back("exists(" + value + ')');
    if (type.is(Type::Kind::sealed)) tests.push_back(value + " != none");
    if (type.has_private && type.is(Type::Kind::list)) tests.push_back("len(" + value + ") > 0");
    if (type.has_private && is_file(type))
        tests.push_back(fmt::format("{}.{} != none", value, contract::kFileSecretMember));
    return tests.empty() ? "true" : fmt::format("{}", fmt::join(tests, " && "));
}

void write_storage_functions(File& file, TypeTable& types, SourceWriter& out) {
    Collection index{{}, name_index(file), {}};
    index.type_expr.name = file.generation >= 2 ? "value" : "int";
    index.type = types.resolve(index.type_expr);
    index.is_hidden = true;
    Referrers referrers;
    std::vector<std::pair<StorageWriter, std::string>> writers;
    bool needs_index = false;
    for (auto& collection : file.collections) {
        StorageWriter writer{file, collection, types, out};
        writer.write_reader();
        if (collection.is_foreign) continue;
        writer.write_writer(referrers);
        if (writer.needs_index() && !std::exchange(needs_index, true))
            index.position = collection.position;
        writers.emplace_back(writer, collection.name);
    }
    for (auto& [writer, name] : writers) writer.write_deleter(referrers[name], index.name);
    if (!needs_index) return;
    out.set_origin(index.position);
    write_counter(index.name, file.generation, out);
    if (file.generation >= 2) write_note_reader(index.name, out);
    if (std::ranges::any_of(file.collections,
                            [&](auto& one) { return reserves_deleted_keys(one, file); }))
        write_own_note_reader(index.name, out);
    write_author_functions(file, out);
    write_digit_parser(file, out);
    write_reader_search(file, out);
    file.collections.push_back(std::move(index));
}

}  // namespace lang
