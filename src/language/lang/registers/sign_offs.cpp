// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/sign_offs.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lang/ownership.hpp"
#include "lang/registers/refusals.hpp"
#include "lang/registers/storage_functions.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

/// Bounds the gas of a write.  An earlier author is forgotten, so that no write is refused.
constexpr int kAuthorsMax = 16;

void write_comparison(const Collection& collection, const File& file, SourceWriter& out) {
    out.open_function(fmt::format("function {0}(old: {1}, record: {1}): bool",
                                  name_generated("__changes_", collection, file),
                                  name_generated("__", collection, file)),
                      collection.name, true);
    for (const auto& member : collection.declared->members)
        if (!member.is_initial && !member.is_key)
            out.add(fmt::format("if ({}) {{ return true; }}",
                                write_difference_test(*find_field(collection.type, member.name))));
    out.add("return false;");
    out.close();
}

}  // namespace

const SignOff* find_sign_off(const Collection& collection, const std::string& name) {
    if (!collection.declared) return nullptr;
    const auto& all = collection.declared->sign_offs;
    const auto found = std::ranges::find(all, name, &SignOff::name);
    return found == all.end() ? nullptr : &*found;
}

std::string write_lock_refusal(const Collection& collection, const SignOff& sign_off) {
    return write_refusal(kRecordLocked, {{name_record(collection)}, {sign_off.name}});
}

std::string write_authors_key(const Collection& collection, const SignOff& sign_off,
                              const std::string& key) {
    return fmt::format(R"(sha256("{}.{}!" + {}))", collection.name, sign_off.name, key);
}

void write_sign_off_guard(Collection& collection, const File& file, SourceWriter& out) {
    out.set_origin(collection.position);
    write_comparison(collection, file, out);
    const auto guard = name_generated("__write_", collection, file);
    out.open_function(fmt::format("function {}(key: string, record: {})", guard,
                                  name_generated("__", collection, file)),
                      collection.name, true);
    write_old_record(collection, out);
    out.add(fmt::format("let changes = !existed || {}(old, record);",
                        name_generated("__changes_", collection, file)));
    for (const auto& sign_off : collection.declared->sign_offs) {
        const auto& name = sign_off.name;
        out.set_origin(sign_off.position);
        if (sign_off.locks)
            out.add(fmt::format("require(!existed || !changes || !exists(old.{}), {});", name,
                                write_lock_refusal(collection, sign_off)));
        out.add(fmt::format("if (exists(record.{0})) {{ delete record.{0}; }}", name));
        out.add(fmt::format("if (!changes && exists(old.{0})) {{ record.{0} = old.{0}; }}", name));
        if (sign_off.excludes_authors)
            out.add(fmt::format("if (changes) {{ __add_author({}); }}",
                                write_authors_key(collection, sign_off, "key")));
    }
    out.set_origin(collection.position);
    out.add(collection.writer + "(key, record);");
    out.close();
    collection.writer = guard;
}

void write_sign_off_deletion(const Collection& collection, const File& file, SourceWriter& out) {
    for (const auto& sign_off : collection.declared->sign_offs) {
        if (sign_off.locks)
            out.add(fmt::format("require(!exists(old.{}), {});", sign_off.name,
                                write_lock_refusal(collection, sign_off)));
        if (sign_off.excludes_authors && file.generation < 4)
            out.add(fmt::format("delete {}[{}];", name_index(file),
                                write_authors_key(collection, sign_off, "key")));
    }
}

void write_author_functions(const File& file, SourceWriter& out) {
    if (file.generation >= 4 || std::ranges::none_of(file.collections, [](const Collection& one) {
            return one.declared &&
                   std::ranges::any_of(one.declared->sign_offs, &SignOff::excludes_authors);
        }))
        return;
    const auto index = name_index(file);
    out.open_function("function __add_author(key: string)", index, true);
    out.add("let authors = [caller];");
    out.open(fmt::format("if (exists({0}[key]) && !exists({0}[key].signed))", index));
    out.add(fmt::format("let earlier = {}[key].authors;", index));
    out.add("if (string(earlier[0]) == caller) { return; }");
    out.open("for (author in earlier)");
    out.open(fmt::format("if (string(author) != caller && len(authors) < {})", kAuthorsMax));
    out.add("authors = push(authors, string(author));");
    out.close();
    out.close();
    out.close();
    out.add(index + "[key] = { authors };");
    out.close();

    out.open_function("function __accept_signer(key: string): bool", index, true);
    out.add(fmt::format("if (!exists({}[key])) {{ return true; }}", index));
    out.add(fmt::format("let authors = {}[key].authors;", index));
    out.add("for (author in authors) { if (string(author) == caller) { return false; } }");
    out.add(index + "[key] = { authors, signed: true };");
    out.add("return true;");
    out.close();
}

}  // namespace lang
