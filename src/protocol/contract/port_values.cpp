// SPDX-License-Identifier: Apache-2.0
// Ports that read JSON values and make new ones.  Their price is already paid.
#include <algorithm>
#include <optional>

#include "base/assert.hpp"
#include "base/hash.hpp"
#include "contract/port_handler.hpp"

namespace contract {

using base::Json;
using oisc::PortAnswer;

namespace {

constexpr const char* kTooDeep = "the value is nested deeper than 24 levels";

bool is_ascii(std::string_view text) {
    return std::ranges::all_of(text, [](char c) { return static_cast<signed char>(c) >= 0; });
}

/// Like Json::set on a copy, but allocates the copy only once, in its final size.
Json with_member(const Json::Object& members, const std::string& name, const Json& value) {
    Json::Object changed;
    changed.reserve(members.size() + 1);
    const auto at = std::ranges::lower_bound(members, name, {}, &base::JsonMember::name);
    changed.assign(members.begin(), at);
    changed.push_back({name, value});
    const bool replaces = at != members.end() && at->name == name;
    changed.insert(changed.end(), replaces ? at + 1 : at, members.end());
    auto object = Json::object_of(std::move(changed));
    JOT_ASSERT(object.has_value());
    return std::move(*object);
}

/// The index of the byte with which code point `count` of valid UTF-8 begins, counted from 0.
/// Returns nullopt if the text has fewer code points.
std::optional<std::size_t> byte_index(std::string_view text, std::uint64_t count) {
    for (std::size_t at = 0; at < text.size(); ++at) {
        const bool begins = (static_cast<unsigned char>(text[at]) & 0xC0U) != 0x80U;
        if (begins && count-- == 0) return at;
    }
    return count == 0 ? std::optional{text.size()} : std::nullopt;
}

}  // namespace

const Json* PortHandler::find_value(Word v) {
    const Json* const value = values_.find(v);
    if (value == nullptr) trap_on(v, "does not exist");
    return value;
}

const std::string* PortHandler::find_string(Word v) {
    const Json* const value = find_value(v);
    if (value == nullptr) return nullptr;
    if (value->string() == nullptr) trap_on(v, "is not a string");
    return value->string();
}

PortAnswer PortHandler::get_integer(Word v) {
    const Json* const value = find_value(v);
    if (value == nullptr) return PortAnswer::trapped;
    return value->integer() == nullptr ? trap_on(v, "is not an integer")
                                       : set_result(*value->integer());
}

PortAnswer PortHandler::get_boolean(Word v) {
    const Json* const value = find_value(v);
    if (value == nullptr) return PortAnswer::trapped;
    return value->boolean() == nullptr ? trap_on(v, "is not a boolean")
                                       : set_result(*value->boolean() ? 1 : 0);
}

PortAnswer PortHandler::compare(Word v) {
    const Json* const x = find_value(x_);
    const Json* const value = find_value(v);
    if (x == nullptr || value == nullptr) return PortAnswer::trapped;
    return set_result(*x == *value ? 1 : 0);
}

PortAnswer PortHandler::get_length(Word v) {
    const Json* const value = find_value(v);
    if (value == nullptr) return PortAnswer::trapped;
    if (const auto* string = value->string())
        return set_result(static_cast<Word>(base::code_points(*string)));
    if (const auto* items = value->array()) return set_result(static_cast<Word>(items->size()));
    if (const auto* members = value->members())
        return set_result(static_cast<Word>(members->size()));
    return trap("only strings, arrays and objects have a length");
}

PortAnswer PortHandler::write_json(Word v) {
    const Json* const value = find_value(v);
    return value == nullptr ? PortAnswer::trapped
                            : set_result_value(Json{base::write_json(*value)});
}

PortAnswer PortHandler::hash(Word v) {
    const auto* const string = find_string(v);
    return string == nullptr ? PortAnswer::trapped
                             : set_result_value(Json{base::hex(base::sha256(*string))});
}

PortAnswer PortHandler::check_role(Word v) {
    const auto* const role = find_string(v);
    if (role == nullptr) return PortAnswer::trapped;
    return set_result(std::ranges::find(call_.roles, *role) != call_.roles.end() ? 1 : 0);
}

PortAnswer PortHandler::refuse(Word v) {
    const auto* const reason = find_string(v);
    if (reason == nullptr) return PortAnswer::trapped;
    if (reason->size() > kMessageBytesMax)
        return trap("the reason for the refusal is longer than 256 bytes");
    message = *reason;
    return PortAnswer::refused;
}

PortAnswer PortHandler::get_item(Word v) {
    const Json* const array = find_value(x_);
    if (array == nullptr) return PortAnswer::trapped;
    const auto* items = array->array();
    if (items == nullptr) return trap_on(x_, "is not an array");
    const auto index = static_cast<std::uint64_t>(v);
    return index < items->size() ? set_result_handle(values_.add_reference((*items)[index]))
                                 : set_result(0);
}

PortAnswer PortHandler::get_member(Word v) {
    const Json* const object = find_value(x_);
    const auto* name = find_string(v);
    if (object == nullptr || name == nullptr) return PortAnswer::trapped;
    if (object->members() == nullptr) return trap_on(x_, "is not an object");
    const Json* const member = object->find(*name);
    return member == nullptr ? set_result(0) : set_result_handle(values_.add_reference(*member));
}

PortAnswer PortHandler::make_integer(Word v) {
    if (v > base::kJsonIntegerMax || v < -base::kJsonIntegerMax)
        return trap("a JSON integer has at most 53 bits");
    return set_result_value(Json{v});
}

PortAnswer PortHandler::concatenate(Word v) {
    const auto* first = find_string(x_);
    const auto* second = find_string(v);
    if (first == nullptr || second == nullptr) return PortAnswer::trapped;
    std::string text;
    text.reserve(first->size() + second->size());
    return set_result_value(Json{std::move(text.append(*first).append(*second))});
}

PortAnswer PortHandler::slice(Word count) {
    constexpr const char* kOutside = "the string does not have that many characters";
    const auto* string = find_string(x_);
    if (string == nullptr) return PortAnswer::trapped;
    if (y_ < 0 || count < 0) return trap("the position and the length of a slice are at least 0");
    const auto from = byte_index(*string, static_cast<std::uint64_t>(y_));
    if (!from) return trap(kOutside);
    const auto rest = std::string_view{*string}.substr(*from);
    const auto length = byte_index(rest, static_cast<std::uint64_t>(count));
    if (!length) return trap(kOutside);
    return set_result_value(Json{rest.substr(0, *length)});
}

PortAnswer PortHandler::append_item(Word v) {
    const Json* const array = find_value(x_);
    const Json* const value = find_value(v);
    if (array == nullptr || value == nullptr) return PortAnswer::trapped;
    if (array->array() == nullptr) return trap_on(x_, "is not an array");
    Json::Array items;
    items.reserve(array->array()->size() + 1);
    items = *array->array();
    items.push_back(*value);
    return set_result_container(Json{std::move(items)});
}

PortAnswer PortHandler::set_member(Word v) {
    const Json* const object = find_value(x_);
    const Json* const value = find_value(v);
    const auto* name = find_string(y_);
    if (object == nullptr || value == nullptr || name == nullptr) return PortAnswer::trapped;
    if (object->members() == nullptr) return trap_on(x_, "is not an object");
    if (!is_ascii(*name)) return trap("the name of the member is not ASCII");
    return set_result_container(with_member(*object->members(), *name, *value));
}

PortAnswer PortHandler::remove_member(Word v) {
    const Json* const object = find_value(x_);
    const auto* name = find_string(v);
    if (object == nullptr || name == nullptr) return PortAnswer::trapped;
    if (object->members() == nullptr) return trap_on(x_, "is not an object");
    auto changed = *object;
    changed.erase(*name);
    return set_result_value(std::move(changed));
}

PortAnswer PortHandler::set_result_container(Json value) {
    if (depth_of(value) > kDepthMax) return trap(kTooDeep);
    return set_result_value(std::move(value));
}

PortAnswer PortHandler::emit(Word v) {
    const Json* const data = find_value(v);
    const auto* text = find_string(x_);
    if (data == nullptr || text == nullptr) return PortAnswer::trapped;
    if (events.size() >= kEventsMax) return trap("too many events: a call can emit at most 64");
    if (depth_of(*data) > kDepthMax) return trap(kTooDeep);
    events.push_back({0, *text, *data});
    return PortAnswer::ok;
}

}  // namespace contract
