// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/numbers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string_view>

#include "base/json.hpp"
#include "contract/contract.hpp"
#include "lang/ownership.hpp"
#include "lang/registers/expansion.hpp"
#include "lang/registers/reasons.hpp"
#include "lang/registers/refusals.hpp"
#include "lang/registers/storage_functions.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

/// With the id of an organisation and 15 digits, a key then has at most 128 bytes.
constexpr std::size_t kPatternBytesMax = 40;
constexpr std::size_t kPaddedDigitsMax = 12;
/// A higher number in a first import could leave none for later records.
constexpr std::string_view kSuppliedNumberMax = "999_999_999_999";
/// A skip cannot be undone, so this limits the harm of a typing error.
constexpr int kSkippedMax = 10'000;
constexpr int kOfficeNumberCharactersMax = 200;
constexpr std::string_view kYearField = "{year}";

constexpr std::string_view kDigitParserBody = R"(if (len(digits) > 15) { return 0; }
let number = 0;
let at = 0;
while (at < len(digits)) {
    let character = slice(digits, at, 1);
    let digit = 0;
    for (one in ["0", "1", "2", "3", "4", "5", "6", "7", "8", "9"]) {
        if (one == character) { break; }
        digit = digit + 1;
    }
    if (digit == 10) { return 0; }
    number = number * 10 + digit;
    at = at + 1;
}
return number;)";

/// The texts before and after the number can have kYearField.
struct NumberPattern {
    std::string before = {};
    std::string after = {};
    std::size_t width = 1;

    /// Returns nothing unless it has one field of zeros, and no other braces than one year's.
    static std::optional<NumberPattern> parse(const std::string& text) {
        const auto open = text.find("{0");
        const auto close = text.find_first_not_of('0', open + 1);
        if (open == std::string::npos || close == std::string::npos || text[close] != '}')
            return std::nullopt;
        const auto fields = text.contains(kYearField) ? 2 : 1;
        if (std::ranges::count(text, '{') != fields || std::ranges::count(text, '}') != fields)
            return std::nullopt;
        return NumberPattern{text.substr(0, open), text.substr(close + 1), close - open - 1};
    }

    [[nodiscard]] bool has_year() const {
        return before.contains(kYearField) || after.contains(kYearField);
    }
};

bool is_number(const MemberRules& member) { return member.number_pattern || member.office_pattern; }

/// Returns the length that a part of a pattern has in a key.
std::size_t count_key_characters(std::string_view part) {
    return base::code_points(part) - (part.contains(kYearField) ? kYearField.size() - 4 : 0);
}

/// Returns ` + TERM` for each piece of a part of a pattern.
std::string write_pattern_terms(std::string_view part) {
    if (const auto at = part.find(kYearField); at != std::string_view::npos)
        return write_pattern_terms(part.substr(0, at)) + " + year" +
               write_pattern_terms(part.substr(at + kYearField.size()));
    return part.empty() ? "" : " + " + base::quote_json(part);
}

/// Admins may skip numbers.  An organisation counts for itself and may have no admin, so there it
/// is the staff who can create records without a condition.
std::string write_skip_callers(const Collection& collection) {
    const auto& rights = collection.declared.value().rights;
    const auto create = std::ranges::find(rights, "create", &Right::verb);
    if (!collection.is_owned || create == rights.end() || create->condition) return " by admin";
    const auto roles =
        create->roles.empty() ? "" : fmt::format(" by {}", fmt::join(create->roles, ", "));
    return roles + (create->needs_own_key ? " with own key" : "");
}

std::string name_for_member(const std::string& prefix, const Collection& collection,
                            const MemberRules& member, const File& file) {
    const auto place = &member - collection.declared.value().members.data();
    return name_generated(prefix + (member.is_key ? "" : std::to_string(place)) + '_', collection,
                          file);
}

std::string parse_pattern(Cursor& cursor, const TypeExpr& type) {
    constexpr const char* kHint = R"(write `number`, or `number "TR-{year}-{0000}"`)";
    if (type.min || !type.choices.empty())
        cursor.fail(type.position, "a running number has no parentheses", kHint);
    if (cursor.peek().kind != Token::Kind::text) return {};
    const Token token = cursor.next();
    const auto pattern = NumberPattern::parse(token.text);
    if (!pattern)
        cursor.fail(token.position,
                    "a pattern has one number such as {0000}, and can have one {year}", kHint);
    if (!is_number_pattern(token.text))
        cursor.fail(token.position,
                    "a pattern has at most 40 bytes and 12 zeros, and no control characters");
    return token.text;
}

void set_number_type(TypeExpr& type, const char* name, std::int64_t max) {
    type.name = name;
    type.min = 1;
    type.max = max;
}

class NumberWriter {
  public:
    NumberWriter(const Collection& collection, const MemberRules& member, const File& file,
                 SourceWriter& out)
        : collection_{collection},
          file_{file},
          out_{out},
          member_{member},
          pattern_{NumberPattern::parse(
                       member.number_pattern.value_or(member.office_pattern.value_or("")))
                       .value_or(NumberPattern{})},
          index_{name_index(file)},
          speller_{name_for_member("__spell", collection, member, file)},
          head_{collection.is_owned && member.is_key ? R"(organisation + "-")" : R"("")"} {}

    void run() {
        out_.set_origin(member_.position);
        write_speller();
        write_numberer();
        if (member_.is_key)
            write_check();
        else
            write_office_check();
    }

    void write_skip(const std::string& name) {
        out_.set_origin(member_.position);
        out_.open_function(
            fmt::format("action {}(continue_at: int(2..{}), reason: string(1..200)){} gas 650_000",
                        name, kSuppliedNumberMax, write_skip_callers(collection_)),
            collection_.name, true);
        if (collection_.is_owned)
            out_.add(fmt::format(R"(require(organisation != "", "{}");)", kOnlyStaffRefusal));
        write_blank_reason_check(out_);
        read_present_range();
        out_.add(fmt::format(
            R"(require(continue_at > last + 1 && continue_at <= last + 1 + {0}, )"
            R"("the next number is " + text(last + 1) + ", and you can skip 1 to {0} numbers");)",
            kSkippedMax));
        out_.add("if (first == 0) { first = last + 1; }");
        out_.add(index_ + "[range] = { first, last: continue_at - 1 };");
        out_.add(fmt::format(R"(emit("Skipped numbers", {{ first: {0}(year, last + 1), )"
                             "last: {0}(year, continue_at - 1), reason }});",
                             speller_));
        out_.close();
    }

  private:
    void open(const std::string& head) {
        out_.open_function("function " + head, collection_.name, true);
    }

    void write_speller() {
        open(speller_ + "(year: string, number: int): string");
        out_.add("let digits = text(number);");
        if (pattern_.width > 1)
            out_.add(fmt::format(R"(while (len(digits) < {}) {{ digits = "0" + digits; }})",
                                 pattern_.width));
        out_.add(fmt::format("return {}{} + digits{};", head_, write_pattern_terms(pattern_.before),
                             write_pattern_terms(pattern_.after)));
        out_.close();
    }

    void read_range() {
        out_.add(
            member_.is_key
                ? fmt::format(R"(let range = sha256("{}+" + {} + year);)", collection_.name, head_)
                : fmt::format(R"(let range = sha256("{}+" + range_owner + "-" + year);)",
                              name_counted(collection_, member_.name)));
        out_.add("let first = 0;");
        out_.add("let last = 0;");
        out_.open(fmt::format("if (exists({}[range]))", index_));
        out_.add(fmt::format("let counter = {}[range];", index_));
        out_.add("first = int(counter.first);");
        out_.add("last = int(counter.last);");
        out_.close();
    }

    void read_present_range() {
        out_.add(pattern_.has_year() ? "let year = slice(text(today), 0, 4);"
                                     : R"(let year = "";)");
        read_range();
    }

    [[nodiscard]] std::string write_deletion_test() const {
        return fmt::format("exists({}[{}])", index_, write_note_key(collection_, "key"));
    }

    [[nodiscard]] std::string write_use_test(bool is_text) const {
        if (member_.is_key)
            return fmt::format("exists({}[key]) || {}", collection_.name, write_deletion_test());
        return fmt::format("exists({}[sha256({})])", index_,
                           write_unique_text(name_counted(collection_, member_.name), "range_owner",
                                             is_text ? "key" : "last"));
    }

    void write_numberer() {
        const bool is_text = find_field(collection_.type, member_.name)->type.is(Type::Kind::text);
        open(name_numberer(collection_, member_, file_) + (is_text ? "(): string" : "(): int"));
        if (!member_.is_key)
            out_.add(collection_.is_owned ? "let range_owner = organisation;"
                                          : R"(let range_owner = "";)");
        read_present_range();
        out_.add(R"(let key = "";)");
        // An earlier pattern can have made the same key from another number.
        out_.open(fmt::format(R"(while (key == "" || {}))", write_use_test(is_text)));
        out_.add("last = last + 1;");
        out_.add(fmt::format("key = {}(year, last);", speller_));
        out_.close();
        out_.add("if (first == 0) { first = last; }");
        out_.add(index_ + "[range] = { first, last };");
        out_.add(is_text ? "return key;" : "return last;");
        out_.close();
    }

    /// Returns the expression for the position of the year in `key`.
    [[nodiscard]] std::string write_year_position() const {
        const auto before_year = [](const std::string& part) {
            return base::code_points(part.substr(0, part.find(kYearField)));
        };
        if (pattern_.before.contains(kYearField))
            return fmt::format("start + {}", before_year(pattern_.before));
        return fmt::format("start + digits + {}",
                           base::code_points(pattern_.before) + before_year(pattern_.after));
    }

    void require_number(const std::string& test) {
        out_.add(
            fmt::format("require({}, {});", test,
                        write_refusal(kNumberRefused, {{name_record(collection_) + ' ', "key"}})));
    }

    void count_digits() {
        out_.add(fmt::format("let start = len({});", head_));
        out_.add(fmt::format("let digits = len(key) - start - {};",
                             count_key_characters(pattern_.before) +
                                 count_key_characters(pattern_.after)));
    }

    /// Returns the test whether `key` has the pattern.
    std::string read_number() {
        out_.add(fmt::format("let number = __parse_digits(slice(key, start + {}, digits));",
                             count_key_characters(pattern_.before)));
        out_.add(pattern_.has_year()
                     ? fmt::format("let year = slice(key, {}, 4);", write_year_position())
                     : R"(let year = "";)");
        read_range();
        return fmt::format("number > 0{} && key == {}(year, number)",
                           pattern_.has_year() ? " && __parse_digits(year) > 0" : "", speller_);
    }

    void raise_range() {
        out_.add(
            fmt::format("if (number > last) {{ {}[range] = {{ first, last: number }}; }}", index_));
    }

    void write_check() {
        open(name_number_check(collection_, member_, file_) + "(key: string)");
        out_.add(fmt::format("if ({}) {{ return; }}", write_deletion_test()));
        count_digits();
        require_number("digits > 0");
        const auto has_pattern = read_number();
        require_number(fmt::format(
            "{} && (first == 0 && number <= {} || number >= first && number <= last + 1)",
            has_pattern, kSuppliedNumberMax));
        raise_range();
        out_.close();
    }

    void write_office_check() {
        open(name_number_check(collection_, member_, file_) + "(key: string, range_owner: string)");
        count_digits();
        out_.add("if (digits <= 0) { return; }");
        const auto has_pattern = read_number();
        out_.add(fmt::format("if (!({} && number <= {})) {{ return; }}", has_pattern,
                             kSuppliedNumberMax));
        require_number(fmt::format("first == 0 || number <= last + {}", kSkippedMax));
        raise_range();
        out_.close();
    }

    const Collection& collection_;
    const File& file_;
    SourceWriter& out_;
    const MemberRules& member_;
    NumberPattern pattern_;
    std::string index_;
    std::string speller_;
    std::string head_;  // the expression for what precedes the pattern
};

}  // namespace

bool is_number_pattern(const std::string& text) {
    const auto pattern = NumberPattern::parse(text);
    return pattern && text.size() <= kPatternBytesMax && pattern->width <= kPaddedDigitsMax &&
           !base::has_control(text);
}

std::string parse_number_type(Cursor& cursor, const Collection& collection, TypeExpr& type) {
    auto pattern = parse_pattern(cursor, type);
    if (pattern.empty() && !collection.is_owned)
        set_number_type(type, "int", base::kJsonIntegerMax);
    else
        type.name = "key";
    return pattern;
}

std::string parse_office_number_type(Cursor& cursor, TypeExpr& type) {
    auto pattern = parse_pattern(cursor, type);
    if (pattern.empty())
        set_number_type(type, "int", base::kJsonIntegerMax);
    else
        set_number_type(type, "string", kOfficeNumberCharactersMax);
    return pattern;
}

const MemberRules* find_number(const Collection& collection) {
    if (!collection.declared) return nullptr;
    for (const auto& member : collection.declared->members)
        if (member.number_pattern) return &member;
    return nullptr;
}

std::string name_numberer(const Collection& collection, const MemberRules& member,
                          const File& file) {
    return name_for_member("__next", collection, member, file);
}

std::string name_number_check(const Collection& collection, const MemberRules& member,
                              const File& file) {
    return name_for_member("__claim", collection, member, file);
}

bool gets_number(const Collection& collection, const MemberRules& member) {
    return member.number_pattern ||
           (member.office_pattern && !std::ranges::contains(collection.declared.value().members,
                                                            member.name, &MemberRules::successor));
}

void write_number_functions(Collection& collection, const File& file, SourceWriter& out) {
    if (!collection.declared) return;
    for (const auto& member : collection.declared->members) {
        if (is_number(member)) NumberWriter{collection, member, file, out}.run();
        if (member.number_pattern) collection.numberer = name_numberer(collection, member, file);
    }
}

void write_skip_actions(const std::vector<Function>& functions, const File& file,
                        SourceWriter& out) {
    if (file.generation < 4) return;
    auto actions = static_cast<std::size_t>(std::ranges::count_if(functions, &Function::is_action));
    for (const auto& collection : file.collections) {
        const auto name = "skip_" + collection.name + "_numbers";
        if (collection.numberer.empty() || collection.is_foreign ||
            actions >= limit_actions(file) || !contract::is_name(name) ||
            std::ranges::contains(functions, name, &Function::name))
            continue;
        NumberWriter{collection, *find_number(collection), file, out}.write_skip(name);
        ++actions;
    }
}

void write_digit_parser(const File& file, SourceWriter& out) {
    const auto has_number = [](const Collection& one) {
        return !one.is_foreign && one.declared &&
               std::ranges::any_of(one.declared->members, is_number);
    };
    if (std::ranges::none_of(file.collections, has_number)) return;
    out.open_function("function __parse_digits(digits: string): int", name_index(file), true);
    out.add_lines(kDigitParserBody);
    out.close();
}

}  // namespace lang
