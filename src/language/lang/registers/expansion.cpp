// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/expansion.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "lang/handovers.hpp"
#include "lang/ownership.hpp"
#include "lang/registers/certificate_actions.hpp"
#include "lang/registers/certificates.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/erasure.hpp"
#include "lang/registers/file_types.hpp"
#include "lang/registers/formulas.hpp"
#include "lang/registers/generated_actions.hpp"
#include "lang/registers/literals.hpp"
#include "lang/registers/numbers.hpp"
#include "lang/registers/readers.hpp"
#include "lang/registers/reasons.hpp"
#include "lang/registers/refusals.hpp"
#include "lang/registers/storage_functions.hpp"
#include "lang/registers/times.hpp"
#include "lang/rights/moved_values.hpp"
#include "lang/rights/rights_checker.hpp"
#include "lang/rights/rights_code.hpp"

namespace lang {

namespace {

/// Makes the action begin with a refusal for each `ref` in its arguments that has no record, and
/// for each file or decimal that breaks its limits.
void require_valid_arguments(Function& action, const File& file, TypeTable& types,
                             std::vector<Diagnostic>& diagnostics) {
    SourceWriter out;
    out.set_origin(action.position);
    out.open_function("function arguments()", "");
    if (file.generation >= 4 && needs_public_reason(action)) write_blank_reason_check(out);
    for (const auto& parameter : action.parameters) {
        out.set_origin(parameter.position);
        const Field field{parameter.name, types.resolve(parameter.type_expr), parameter.optional};
        out.walk(parameter.name, "", field, is_ref, [&](auto& value, auto&, const Type& type) {
            const auto target =
                std::ranges::find(file.collections, type.limits->target, &Collection::name);
            if (target == file.collections.end()) return;  // `resolve` has reported it
            const auto noun = name_record(*target);
            out.add(fmt::format("require(exists({}[{}]), {});", target->name, value,
                                write_refusal(kRecordMissing, {{noun + ' ', value}})));
            if (is_own_ref(type) && !action.for_any_owner)
                out.add(fmt::format(
                    "require(exists({0}[{1}].owner) && {0}[{1}].owner == organisation, {2});",
                    target->name, value, write_refusal(kRecordForeign, {{noun}})));
        });
        out.walk(parameter.name, parameter.name, field, has_decimal_range,
                 [&](auto& value, auto& path, const Type& type) {
                     out.add(fmt::format(R"(require({}, "{} {}");)",
                                         write_decimal_range_test(value, type), path,
                                         describe_limits(type)));
                 });
        out.walk(parameter.name, parameter.name, field, is_file,
                 [&](auto& value, auto& path, const Type& type) {
                     list_file_tests(value, type, [&](auto& test, auto& message) {
                         out.add(fmt::format(R"(require({}, "{} {}");)", test, path, message));
                     });
                 });
    }
    out.close();
    for (auto& function : out.parse(diagnostics))
        action.body.insert(action.body.begin(), function.body.begin(), function.body.end());
}

}  // namespace

void resolve_collections(File& file, TypeTable& types) {
    for (auto& collection : file.collections) {
        collection.type = types.resolve(collection.type_expr);
        if (collection.is_owned) collection.type = with_owner(collection.type);
    }
}

std::string expand(File& file, TypeTable& types, std::vector<Diagnostic>& diagnostics) try {
    if (file.name.empty() || !diagnostics.empty()) return {};
    for (const auto& collection : file.collections) {
        if (collection.declared) check_declaration(collection, file, diagnostics);
        if (auto error = check_readers(collection)) diagnostics.push_back(std::move(*error));
    }
    check_rights(file, diagnostics);
    for (const auto& certificate : file.certificates)
        if (const auto entry = describe_certificate(certificate, file); !entry)
            diagnostics.push_back(entry.error());
    for (auto& function : file.functions)
        if (function.is_action && diagnostics.empty())
            require_valid_arguments(function, file, types, diagnostics);
    if (!diagnostics.empty()) return {};
    if (file.generation >= 2)
        for (auto* write : find_handovers(file)) write->hands_over = true;
    SourceWriter out;
    for (auto& collection : file.collections) {
        if (!collection.declared) continue;
        if (auto erase = derive_erase_right(collection, file))
            collection.declared->rights.push_back(std::move(*erase));
        if (auto recompute = derive_recompute_right(collection, file))
            collection.declared->rights.push_back(std::move(*recompute));
        write_actions(collection, file, types, out);
    }
    std::string collections;
    for (const auto& certificate : file.certificates)
        collections += expand_certificate(certificate, file, types, out);
    write_rights_functions(file, out);
    write_value_tracker(file, out);
    write_storage_functions(file, types, out);
    // The generated actions come first, as their collections usually do.
    auto functions = out.parse(diagnostics);
    std::ranges::move(file.functions, std::back_inserter(functions));
    SourceWriter last;
    write_month_function(functions, file, last);
    write_skip_actions(functions, file, last);
    std::ranges::move(last.parse(diagnostics), std::back_inserter(functions));
    file.functions = std::move(functions);
    return collections + out.text() + last.text();
} catch (const SourceWriter::TooLong& error) {
    diagnostics.push_back({error.position, "the rules of this contract need too much code",
                           "use fewer or smaller types with limits"});
    return {};
}

}  // namespace lang
