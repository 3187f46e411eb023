// SPDX-License-Identifier: Apache-2.0
#include "registers/cell.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr const char* kMarkerMember = "...";

bool looks_like_mark(std::string_view text) {
    return read_mark(text.substr(std::min(text.find_first_not_of('\''), text.size()))).has_value();
}

}  // namespace

std::string_view name_cause(Cause cause) {
    switch (cause) {
        case Cause::withheld: return "withheld";
        case Cause::erased: return "erased";
        case Cause::expired: return "expired";
        case Cause::not_delivered: return "not_delivered";
        case Cause::not_converted: return "not_converted";
        case Cause::too_many: return "too_many";
        case Cause::outdated: return "outdated";
        case Cause::invalid: return "invalid";
        case Cause::division_by_zero: return "division_by_zero";
        case Cause::too_large: return "too_large";
    }
    std::unreachable();
}

std::optional<Cause> parse_cause(std::string_view name) {
    for (std::uint8_t number = 0; number <= std::to_underlying(Cause::too_large); ++number)
        if (name == name_cause(Cause{number})) return Cause{number};
    return std::nullopt;
}

bool is_only_unread(Cause cause) {
    switch (cause) {
        case Cause::withheld:
        case Cause::not_delivered: return true;
        case Cause::erased:
        case Cause::expired:
        case Cause::not_converted:
        case Cause::too_many:
        case Cause::outdated:
        case Cause::invalid:
        case Cause::division_by_zero:
        case Cause::too_large: return false;
    }
    std::unreachable();
}

Cell read_marked_cell(Json value) {
    if (auto missing = Missing::from_marker(value)) return std::unexpected{std::move(*missing)};
    return value;
}

Json write_marked_cell(Cell cell) { return cell ? std::move(*cell) : cell.error().to_marker(); }

Cell read_private_cell(const Json& item) {
    if (auto missing = Missing::from_item(item)) return std::unexpected{std::move(*missing)};
    return loose::member_or_null(item, "value");
}

Cell read_derived_cell(const Json& item) {
    if (item.find("missing") == nullptr) return item;
    return std::unexpected{
        parse_cause(loose::text_or_empty(item, "missing")).value_or(Cause::invalid)};
}

Json write_derived_cell(Cell cell) {
    if (cell) return std::move(*cell);
    return Json::object({{"missing", std::string{name_cause(cell.error().cause)}}});
}

std::optional<Missing> Missing::from_item(const Json& item) {
    if (item.find("missing") == nullptr) return std::nullopt;
    const auto code = loose::text_or_empty(item, "missing");
    if (code == "deleted") return Missing{Cause::expired};
    Missing missing{code == "not_delivered" ? Cause::not_delivered : Cause::withheld};
    if (missing.cause == Cause::not_delivered)
        missing.by = loose::text_or_empty(item, "by");
    else
        missing.organisations = loose::list_texts(item, "organisations");
    return missing;
}

std::optional<Missing> Missing::from_marker(const Json& value) {
    const auto* name = loose::member_or_null(value, kMarkerMember).string();
    const auto cause = name != nullptr ? parse_cause(*name) : std::nullopt;
    if (!cause) return std::nullopt;
    Missing missing{*cause};
    missing.by = loose::text_or_empty(value, "by");
    missing.organisations = loose::list_texts(value, "organisations");
    return missing;
}

Json Missing::to_marker() const {
    auto marker = Json::object({{kMarkerMember, std::string{name_cause(cause)}}});
    if (!by.empty()) marker.set("by", by);
    if (!organisations.empty())
        marker.set("organisations", Json::Array(organisations.begin(), organisations.end()));
    return marker;
}

std::string Missing::describe() const {
    if (cause == Cause::not_delivered) return "not delivered by " + by;
    if (cause == Cause::expired) return "deleted";
    if (cause != Cause::withheld) return std::string{name_cause(cause)};
    return organisations.empty() ? "private"
                                 : fmt::format("only for {}", fmt::join(organisations, ", "));
}

bool has_missing_part(const Json& value) {
    return loose::member_or_null(value, kMarkerMember).string() != nullptr ||
           std::ranges::any_of(loose::members_or_none(value), has_missing_part,
                               &base::JsonMember::value) ||
           std::ranges::any_of(loose::items_or_none(value), has_missing_part);
}

Json write_words_marker(std::string words) {
    return Json::object({{kMarkerMember, std::move(words)}});
}

Json describe_markers(Json value) {
    if (const auto missing = Missing::from_marker(value))
        return write_words_marker(missing->describe());
    if (auto* items = value.array())
        for (Json& item : *items) item = describe_markers(std::move(item));
    if (value.members() == nullptr || !has_missing_part(value)) return value;
    auto described = Json::object();
    for (const auto& [name, member] : *value.members())
        described.set(name, describe_markers(member));
    return described;
}

std::string write_mark(Cause cause) { return '#' + std::string{name_cause(cause)}; }

std::optional<Cause> read_mark(std::string_view text) {
    return text.starts_with('#') ? parse_cause(text.substr(1)) : std::nullopt;
}

std::string escape_mark(std::string text) {
    return looks_like_mark(text) ? '\'' + text : std::move(text);
}

std::string_view unescape_mark(std::string_view text) {
    return text.starts_with('\'') && looks_like_mark(text) ? text.substr(1) : text;
}

}  // namespace registers
