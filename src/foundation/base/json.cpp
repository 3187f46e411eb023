// SPDX-License-Identifier: Apache-2.0
#include "base/json.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <functional>
#include <optional>

#include "base/assert.hpp"
#include "base/plain_text.hpp"

namespace base {

Json::Json() = default;
Json::Json(bool value) : value_{value} {}
Json::Json(std::int64_t value) : value_{value} {}
Json::Json(int value) : value_{std::int64_t{value}} {}
Json::Json(std::string value) : value_{std::move(value)} {}
Json::Json(std::string_view value) : value_{std::string{value}} {}
Json::Json(const char* value) : value_{std::string{value}} {}
Json::Json(Array value) : value_{std::move(value)} {}
Json::Json(const Json&) = default;
Json::Json(Json&&) noexcept = default;
Json& Json::operator=(const Json&) = default;
Json& Json::operator=(Json&&) noexcept = default;
Json::~Json() = default;

namespace {

/// Returns the length of the valid UTF-8 sequence at the start of `text`, or 0 if there is none.
std::size_t utf8_length(std::string_view text) {
    const auto byte = [&](std::size_t i) {
        return i < text.size() ? static_cast<unsigned char>(text[i]) : 0U;
    };
    const auto is_continuation = [&](std::size_t i) { return (byte(i) & 0xC0U) == 0x80U; };
    const unsigned first = byte(0);
    if (first < 0x80) return text.empty() ? 0 : 1;
    if (first >= 0xC2 && first <= 0xDF) return is_continuation(1) ? 2 : 0;
    if (first >= 0xE0 && first <= 0xEF) {
        const unsigned low = first == 0xE0 ? 0xA0 : 0x80;
        const unsigned high = first == 0xED ? 0x9F : 0xBF;  // D800..DFFF are surrogates
        return byte(1) >= low && byte(1) <= high && is_continuation(2) ? 3 : 0;
    }
    if (first >= 0xF0 && first <= 0xF4) {
        const unsigned low = first == 0xF0 ? 0x90 : 0x80;
        const unsigned high = first == 0xF4 ? 0x8F : 0xBF;
        return byte(1) >= low && byte(1) <= high && is_continuation(2) && is_continuation(3) ? 4
                                                                                             : 0;
    }
    return 0;
}

/// Returns whether a JSON string can contain this ASCII character without an escape.
bool is_plain(char c) { return static_cast<signed char>(c) >= 0x20 && c != '"' && c != '\\'; }

/// Like `utf8_length`, but returns 0 for ASCII.
std::size_t non_ascii_length(std::string_view text) {
    return static_cast<signed char>(text.front()) < 0 ? utf8_length(text) : 0;
}

bool is_ascii(char c) { return static_cast<signed char>(c) >= 0; }

/// Compares like `<`.  Most names differ in their first byte, which saves the call of memcmp.
constexpr auto kNameOrder = [](std::string_view a, std::string_view b) {
    if (a.empty() || b.empty() || a.front() == b.front()) return a < b;
    return std::char_traits<char>::lt(a.front(), b.front());
};

void append_utf8(std::string& out, unsigned point) {
    const auto put = [&](unsigned byte) { out += static_cast<char>(byte); };
    if (point < 0x80) return put(point);
    if (point < 0x800) {
        put(0xC0U | (point >> 6U));
    } else if (point < 0x10000) {
        put(0xE0U | (point >> 12U));
        put(0x80U | ((point >> 6U) & 63U));
    } else {
        put(0xF0U | (point >> 18U));
        put(0x80U | ((point >> 12U) & 63U));
        put(0x80U | ((point >> 6U) & 63U));
    }
    put(0x80U | (point & 63U));
}

/// Returns false if a name occurs twice.
bool sort_members(Json::Object& members) {
    // Most texts are canonical, so their members are sorted already.
    const auto is_in_order = [&members] {
        return std::ranges::adjacent_find(members, std::not_fn(kNameOrder), &JsonMember::name) ==
               members.end();
    };
    if (is_in_order()) return true;
    std::ranges::sort(members, {}, &JsonMember::name);
    return is_in_order();
}

}  // namespace

/// Recursive-descent parser.  Its functions write directly into the final value, which saves moves.
/// If one returns false, `fault_` is the reason.
class JsonReader {
  public:
    explicit JsonReader(std::string_view text) : rest_{text} {
        note_size(0, std::min(text.size() / kUsualItemBytes, kUsualItems));
    }

    Result<Json> document() {
        Json value;
        if (!read(value, 0)) return fault_;
        skip_space();
        if (!rest_.empty()) return Fault::json_syntax;
        return value;
    }
    [[nodiscard]] std::size_t unread() const { return rest_.size(); }

  private:
    static constexpr std::size_t kUsualItems = 16;
    static constexpr std::size_t kUsualItemBytes = 10;

    /// A container gets the memory that the previous one at its depth has needed, because rows are
    /// alike.  So the spare memory of a text is at most as large as the memory that it uses.
    [[nodiscard]] std::size_t expect_size(int depth) const {
        return last_sizes_[static_cast<std::size_t>(depth)];
    }
    void note_size(int depth, std::size_t size) {
        last_sizes_[static_cast<std::size_t>(depth)] =
            static_cast<std::uint8_t>(std::min(size, 2 * kUsualItems));
    }
    bool fail(Fault fault) {
        fault_ = fault;
        return false;
    }
    void skip_space() {
        while (!rest_.empty() && (rest_.front() == ' ' || rest_.front() == '\t' ||
                                  rest_.front() == '\n' || rest_.front() == '\r'))
            rest_.remove_prefix(1);
    }
    bool consume(char c) {
        if (rest_.empty() || rest_.front() != c) return false;
        rest_.remove_prefix(1);
        return true;
    }

    bool read(Json& into, int depth) {
        if (depth > kJsonDepthMax) return fail(Fault::json_depth);
        skip_space();
        switch (rest_.empty() ? '\0' : rest_.front()) {
            case 'n': return read_word("null", Json{}, into);
            case 't': return read_word("true", Json{true}, into);
            case 'f': return read_word("false", Json{false}, into);
            case '{': return read_object(into, depth);
            case '[': return read_array(into, depth);
            case '"': return read_string(into.value_.emplace<std::string>());
            default: return read_number(into);
        }
    }

    bool read_word(std::string_view word, Json value, Json& into) {
        if (!rest_.starts_with(word)) return fail(Fault::json_syntax);
        rest_.remove_prefix(word.size());
        into = std::move(value);
        return true;
    }

    bool read_object(Json& into, int depth) {
        auto& members = into.value_.emplace<Json::Object>();
        consume('{');
        skip_space();
        if (!consume('}')) {
            members.reserve(expect_size(depth));
            do {
                skip_space();
                auto& [name, value] = members.emplace_back();
                if (!read_string(name)) return false;
                if (!std::ranges::all_of(std::string_view{name}.substr(skip_plain_words(name)),
                                         is_ascii))
                    return fail(Fault::json_member_name);
                skip_space();
                if (!consume(':')) return fail(Fault::json_syntax);
                if (!read(value, depth + 1)) return false;
                skip_space();
            } while (consume(','));
            if (!consume('}')) return fail(Fault::json_syntax);
        }
        note_size(depth, members.size());
        return sort_members(members) || fail(Fault::json_duplicate_member);
    }

    bool read_array(Json& into, int depth) {
        auto& items = into.value_.emplace<Json::Array>();
        consume('[');
        skip_space();
        if (!consume(']')) {
            items.reserve(expect_size(depth));
            do {
                if (!read(items.emplace_back(), depth + 1)) return false;
                skip_space();
            } while (consume(','));
            if (!consume(']')) return fail(Fault::json_syntax);
        }
        note_size(depth, items.size());
        return true;
    }

    bool read_number(Json& into) {
        const auto digits_from = rest_.starts_with('-') ? 1U : 0U;
        auto end = std::size_t{digits_from};
        while (end < rest_.size() && rest_[end] >= '0' && rest_[end] <= '9') ++end;
        if (end == digits_from) return fail(Fault::json_syntax);
        const bool leading_zero = rest_[digits_from] == '0' && end - digits_from > 1;
        if (leading_zero || (digits_from == 1 && rest_[1] == '0')) return fail(Fault::json_number);
        if (end < rest_.size() && std::string_view{".eE"}.contains(rest_[end]))
            return fail(Fault::json_number);
        std::int64_t number = 0;
        const auto read = std::from_chars(rest_.data(), rest_.data() + end, number);
        if (read.ec != std::errc{} || number > kJsonIntegerMax || number < -kJsonIntegerMax)
            return fail(Fault::json_number);
        rest_.remove_prefix(end);
        into.value_ = number;
        return true;
    }

    bool read_string(std::string& text) {
        if (!consume('"')) return fail(Fault::json_syntax);
        for (auto run = skip_plain_words(rest_); !rest_.empty(); run = 0) {
            while (run < rest_.size()) {
                const auto length = is_plain(rest_[run]) ? 1 : non_ascii_length(rest_.substr(run));
                if (length == 0) break;
                run += length;
            }
            text.append(rest_.substr(0, run));
            rest_.remove_prefix(run);
            if (rest_.empty()) break;
            const char c = rest_.front();
            if (consume('"')) return true;
            if (c == '\\') {
                if (const auto fault = read_escape(text)) return fail(*fault);
                continue;
            }
            return fail(is_ascii(c) ? Fault::json_syntax : Fault::bad_utf8);
        }
        return fail(Fault::json_syntax);
    }

    std::optional<Fault> read_escape(std::string& text) {
        rest_.remove_prefix(1);
        constexpr std::string_view kLetters = "\"\\/bfnrt";
        constexpr std::string_view kEscaped = "\"\\/\b\f\n\r\t";
        if (rest_.empty()) return Fault::json_syntax;
        const auto which = kLetters.find(rest_.front());
        if (which != std::string_view::npos) {
            text += kEscaped[which];
            rest_.remove_prefix(1);
            return std::nullopt;
        }
        auto point = read_unit();
        if (!point) return Fault::json_syntax;
        if (*point >= 0xD800 && *point < 0xDC00) {  // a surrogate pair
            if (!rest_.starts_with('\\')) return Fault::bad_utf8;
            rest_.remove_prefix(1);
            const auto low = read_unit();
            if (!low || *low < 0xDC00 || *low > 0xDFFF) return Fault::bad_utf8;
            point = 0x10000 + ((*point - 0xD800) << 10U) + (*low - 0xDC00);
        } else if (*point >= 0xDC00 && *point <= 0xDFFF) {
            return Fault::bad_utf8;
        }
        if (*point == 0) return Fault::bad_utf8;
        append_utf8(text, *point);
        return std::nullopt;
    }

    /// Reads the `uXXXX` after a backslash.
    std::optional<unsigned> read_unit() {
        if (rest_.size() < 5 || rest_.front() != 'u') return std::nullopt;
        unsigned unit = 0;
        const auto read = std::from_chars(rest_.data() + 1, rest_.data() + 5, unit, 16);
        if (read.ec != std::errc{} || read.ptr != rest_.data() + 5) return std::nullopt;
        rest_.remove_prefix(5);
        return unit;
    }

    std::string_view rest_;
    std::array<std::uint8_t, kJsonDepthMax + 1> last_sizes_{};
    Fault fault_ = Fault::json_syntax;
};

Json Json::object(std::initializer_list<JsonMember> members) {
    Json json;
    json.value_.emplace<Object>().reserve(members.size());
    for (const JsonMember& member : members) json.set(member.name, member.value);
    return json;
}

Result<Json> Json::object_of(Object members) {
    if (!sort_members(members)) return Fault::json_duplicate_member;
    Json json;
    json.value_ = std::move(members);
    return json;
}

const Json* Json::find(std::string_view name) const {
    const auto* all = members();
    if (all == nullptr) return nullptr;
    const auto at = std::ranges::lower_bound(*all, name, kNameOrder, &JsonMember::name);
    return at != all->end() && at->name == name ? &at->value : nullptr;
}

Json* Json::find_mutable(std::string_view name) { return const_cast<Json*>(find(name)); }

void Json::set(std::string name, Json value) {
    auto* all = std::get_if<Object>(&value_);
    JOT_ASSERT(all != nullptr);
    const auto at = std::ranges::lower_bound(*all, name, kNameOrder, &JsonMember::name);
    if (at != all->end() && at->name == name)
        at->value = std::move(value);
    else
        all->insert(at, JsonMember{std::move(name), std::move(value)});
}

bool Json::erase(std::string_view name) {
    auto* all = std::get_if<Object>(&value_);
    JOT_ASSERT(all != nullptr);
    const auto at = std::ranges::lower_bound(*all, name, kNameOrder, &JsonMember::name);
    if (at == all->end() || at->name != name) return false;
    all->erase(at);
    return true;
}

bool Json::operator==(const Json& other) const { return value_ == other.value_; }

Result<Json> parse_json(std::string_view text) { return JsonReader{text}.document(); }

bool has_at_most_values(std::string_view text, std::size_t count) {
    if (text.size() <= count) return true;
    std::size_t values = 1;
    bool is_in_string = false;
    for (std::size_t at = 0; at < text.size() && values <= count; ++at) {
        const char c = text[at];
        if (c == '\\') ++at;
        if (c == '"') is_in_string = !is_in_string;
        if (!is_in_string && (c == ',' || c == '[' || c == '{')) ++values;
    }
    return values <= count;
}

std::size_t json_fault_position(std::string_view text) {
    JsonReader reader{text};
    (void)reader.document();
    return text.size() - reader.unread();
}

bool has_members(const Json& value, std::initializer_list<std::string_view> required,
                 std::initializer_list<std::string_view> optional) {
    const auto* members = value.members();
    if (members == nullptr) return false;
    const auto present = [&](std::string_view name) { return value.find(name) != nullptr; };
    const auto known = std::ranges::count_if(optional, present);
    return std::ranges::all_of(required, present) &&
           members->size() == required.size() + static_cast<std::size_t>(known);
}

std::size_t code_points(std::string_view utf8) {
    const auto plain = skip_plain_words(utf8);
    const auto is_first = [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; };
    return plain + static_cast<std::size_t>(std::ranges::count_if(utf8.substr(plain), is_first));
}

bool has_control(std::string_view utf8) {
    for (std::size_t i = 0; i < utf8.size(); ++i) {
        const auto byte = static_cast<unsigned char>(utf8[i]);
        if (byte < 0x20 || byte == 0x7F) return true;
        if (byte == 0xC2 && static_cast<unsigned char>(utf8[i + 1]) < 0xA0) return true;
    }
    return false;
}

bool is_utf8(std::string_view bytes) {
    bytes.remove_prefix(skip_plain_words(bytes));
    while (!bytes.empty()) {
        const auto length = utf8_length(bytes);
        if (length == 0) return false;
        bytes.remove_prefix(length);
    }
    return true;
}

}  // namespace base
