// SPDX-License-Identifier: Apache-2.0
#include "lang/rights/moved_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <vector>

#include "lang/registers/refusals.hpp"
#include "lang/registers/storage_functions.hpp"
#include "lang/rights/columns.hpp"
#include "lang/rights/rights_code.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

// `_columns` has the column of each old value.  A digest can be any text, but the name of a member
// must be ASCII, hence the hash.  A short one saves gas, and a collision only refuses a call.
constexpr const char* kValueTracker = R"(
function __track_value(_columns: value, _sealed: string, _column: string, _is_old: bool): value {{
    if (_sealed == "[]") {{ return _columns; }}
    let _id = slice(sha256(_sealed), 0, 12);
    if (_is_old) {{ return __set_member(_columns, _id, _column); }}
    require(__find_member(_columns, _id) == 0 || __same(__member(_columns, _id), _column), {});
    return _columns;
}})";

bool is_sealed_type(const Type& type) { return type.is(Type::Kind::sealed); }

std::string write_tracking(const std::string& value, const std::string& column) {
    return fmt::format("_columns = __track_value(_columns, __json({}), {}, _is_old);", value,
                       column);
}

void track_members(const std::vector<std::string>& names, const std::string& record,
                   const std::string& test, SourceWriter& out) {
    out.open(fmt::format(R"(for (_name in ["{}"]))", fmt::join(names, R"(", ")")));
    out.add(fmt::format("if ({} && __find_member({}, _name) != 0) {{ {} }}", test, record,
                        write_tracking("__member(" + record + ", _name)", "_name")));
    out.close();
}

}  // namespace

void write_moved_values_check(const Collection& collection, const File& file, SourceWriter& out) {
    if (!collection.type.has_private) return;
    const auto differs = name_generated("__differs_", collection, file);
    out.add(R"(let _columns = __set_member({}, "-", "");)");  // has the type `value`
    out.add("let _side = _old;");
    out.open("for (_is_old in [true, false])");
    std::vector<std::string> plain;
    for (const auto& member : collection.declared->members) {
        const Field& field = *find_field(collection.type, member.name);
        if (is_sealed_type(field.type) && member.successor.empty()) {
            plain.push_back(member.name);
        } else if (field.type.has_private) {
            const auto column = base::quote_json(find_column(collection, member.name)->name);
            out.open(fmt::format(R"(if ({}(_old, _stored, "{}")))", differs, member.name));
            out.walk("_side." + member.name, "", field, is_sealed_type,
                     [&](auto& value, auto&, auto&) { out.add(write_tracking(value, column)); });
            out.close();
        }
    }
    if (!plain.empty()) track_members(plain, "_side", differs + "(_old, _stored, _name)", out);
    out.add("if (!_is_old) { break; }");
    // The stored record has its removed members until this write.
    std::vector<std::string> removed;
    removed.reserve(collection.declared->removed.size());
    for (const Token& name : collection.declared->removed) removed.push_back(name.text);
    if (!removed.empty()) {
        out.add(fmt::format(R"(let _raw = __get("{}", _key);)", collection.name));
        track_members(removed, "_raw", "_is_old", out);
    }
    out.add("_side = _stored;");
    out.close();
}

void write_value_tracker(const File& file, SourceWriter& out) {
    const auto first = std::ranges::find_if(file.collections, has_partial_rights);
    if (first == file.collections.end()) return;
    out.add_function(fmt::format(kValueTracker, write_refusal(kValueMoved, {{"", "_column"}})),
                     first->name);
}

}  // namespace lang
