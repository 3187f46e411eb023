// SPDX-License-Identifier: Apache-2.0
// Compares base/json with nlohmann/json.  What base/json accepts must have the same value there.
// If base/json refuses valid JSON, the text must break the rule that it reports.
// Also checks contract/disclosure, which searches the text of JSON without parsing it.
#include <nlohmann/json.hpp>

#include <set>
#include <string>
#include <vector>

#include "base/base64url.hpp"
#include "base/json.hpp"
#include "contract/disclosure.hpp"
#include "fuzz.hpp"

namespace {

using base::Fault;
using base::Json;
using Reference = nlohmann::json;

bool is_equal(const Json& json, const Reference& reference) {
    if (json.is_null()) return reference.is_null();
    if (const auto* flag = json.boolean())
        return reference.is_boolean() && reference.get<bool>() == *flag;
    if (const auto* number = json.integer())
        return reference.is_number_integer() && reference.get<std::int64_t>() == *number;
    if (const auto* text = json.string())
        return reference.is_string() && reference.get_ref<const std::string&>() == *text;
    if (const auto* items = json.array()) {
        if (!reference.is_array() || reference.size() != items->size()) return false;
        for (std::size_t i = 0; i < items->size(); ++i)
            if (!is_equal((*items)[i], reference[i])) return false;
        return true;
    }
    if (!reference.is_object() || reference.size() != json.members()->size()) return false;
    for (const auto& [name, value] : *json.members())
        if (!reference.contains(name) || !is_equal(value, reference[name])) return false;
    return true;
}

/// Collects all rules of base/json that a valid JSON text breaks.
class Reasons {
  public:
    std::set<Fault> found;

    bool null() { return value(); }
    bool boolean(bool) { return value(); }
    bool number_integer(std::int64_t number) {  // called only for numbers with a minus sign
        if (number == 0 || number < -base::kJsonIntegerMax) found.insert(Fault::json_number);
        return value();
    }
    bool number_unsigned(std::uint64_t number) {
        if (number > static_cast<std::uint64_t>(base::kJsonIntegerMax))
            found.insert(Fault::json_number);
        return value();
    }
    bool number_float(double, const std::string&) {
        found.insert(Fault::json_number);
        return value();
    }
    bool string(const std::string& text) { return check_characters(text), value(); }
    bool binary(const Reference::binary_t&) { return false; }
    bool start_object(std::size_t) {
        value();
        names_.emplace_back();
        ++depth_;
        return true;
    }
    bool key(const std::string& name) {
        check_characters(name);
        for (const char c : name)
            if (static_cast<signed char>(c) < 0) found.insert(Fault::json_member_name);
        if (!names_.back().insert(name).second) found.insert(Fault::json_duplicate_member);
        return true;
    }
    bool end_object() {
        names_.pop_back();
        --depth_;
        return true;
    }
    bool start_array(std::size_t) {
        value();
        ++depth_;
        return true;
    }
    bool end_array() {
        --depth_;
        return true;
    }
    bool parse_error(std::size_t, const std::string&, const nlohmann::detail::exception&) {
        return false;
    }

  private:
    bool value() {
        if (depth_ > base::kJsonDepthMax) found.insert(Fault::json_depth);
        return true;
    }
    void check_characters(const std::string& text) {
        if (text.contains('\0')) found.insert(Fault::bad_utf8);
    }
    std::vector<std::set<std::string>> names_;
    int depth_ = 0;
};

/// Adds the digests of a value as JSON strings.
void add_digests(const Reference& value, std::vector<std::string>& digests) {
    if (value.size() == 1 && value.contains("...") && value.at("...").is_string())
        digests.push_back(value.at("...").dump());
    if (value.is_structured())
        for (const auto& inner : value) add_digests(inner, digests);
}

void check_digests(const std::string& canonical, const Reference& reference) {
    std::vector<std::string> found;
    for (const auto digest : contract::find_digests(canonical))
        found.push_back('"' + std::string{digest} + '"');
    std::vector<std::string> expected;
    add_digests(reference, expected);
    CHECK(found == expected);
}

void check_sd_jwt(std::string_view text) {
    const auto parsed = contract::parse_sd_jwt(text);
    if (!parsed) return;
    const auto written = contract::write_sd_jwt(*parsed);
    CHECK(written == text || (parsed->disclosures.empty() && written + '~' == text));
    for (const auto& disclosure : parsed->disclosures) {
        const auto parts = Reference::parse(*base::base64url_decode(disclosure.text));
        CHECK(parts.size() == 2 && is_equal(disclosure.value, parts.at(1)));
        CHECK(contract::find_digests(base::write_json(disclosure.value)).empty());
    }
}

}  // namespace

FUZZ(input) {
    check_sd_jwt(input);
    check_sd_jwt("token~" + base::base64url(input) + '~');
    for (const auto digest : contract::find_digests(input)) CHECK(digest.size() < input.size());
    const auto json = base::parse_json(input);
    const auto reference = Reference::parse(input, nullptr, false);
    if (json) {
        CHECK(!reference.is_discarded());
        CHECK(is_equal(*json, reference));
        const auto text = base::write_json(*json);
        const auto again = base::parse_json(text);
        CHECK(again && *again == *json);
        CHECK(base::write_json(*again) == text);
        CHECK(text == reference.dump());  // sorted members and the same escapes
        check_digests(text, reference);
    } else if (!reference.is_discarded() && !input.starts_with("\xEF\xBB\xBF") &&
               !input.contains('\0')) {  // nlohmann/json skips both
        Reasons reasons;
        CHECK(Reference::sax_parse(input, &reasons));
        CHECK(reasons.found.contains(json.fault()));
    }
    CHECK(base::is_utf8(input) == !Reference(std::string{input})
                                       .dump(-1, ' ', false, Reference::error_handler_t::replace)
                                       .contains("\xEF\xBF\xBD") ||
          input.contains("\xEF\xBF\xBD"));
}
