// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/json.hpp"
#include "lang/syntax.hpp"

namespace lang {

/// The type of the time in a sign-off, which is a string.  No source can name it.
inline constexpr const char* kInstantType = "@instant";

/// A type without members or items.
Type basic_type(Type::Kind kind);
Type make_decimal_type(int decimals);
Type make_record_type(std::vector<Field> fields, std::string name);
Type make_list_type(Type item);
Type make_private_type(Type plain, bool is_for_owner = false);
/// Returns a member of a record type, or null if it has no such member.
const Field* find_field(const Type& type, std::string_view name);
std::vector<std::string> list_field_names(const Type& type);

/// Limit of Type::size.  Without it, a few lines could declare a type with billions of members,
/// because each declaration can double the previous one.
inline constexpr std::size_t kTypeSizeMax = 1'000;

/// Limit for the JSON Schema of an action's arguments.  A token cannot contain a longer one.  A few
/// lines could otherwise produce gigabytes, because a schema repeats a type at each use.
inline constexpr std::size_t kSchemaBytesMax = 64 * 1024;

/// Whether the type is `value`, or has members or items of this type.
bool contains_value(const Type& type);

bool is_ref(const Type& type);
/// Returns true for `organisation` and `wallet`.
bool is_party(const Type& type);
/// Returns true for `ref(owner)`.
bool is_own_ref(const Type& type);
/// Returns whether the type, or a public part of it, `is_wanted`.
bool has_part(const Type& type, bool (*is_wanted)(const Type&));

/// Whether a value of type `from` can be used where `to` is expected.  A record may have more
/// members than `to`.  Every value without private parts can be used as `value`.
bool is_assignable(const Type& from, const Type& to);

/// The declared types of a file.
class TypeTable {
  public:
    /// Reports types that are declared twice or contain themselves.
    TypeTable(const File& file, std::vector<Diagnostic>& diagnostics);

    /// Gives a type another name, for generated code.
    void add_alias(const std::string& name, Type type) { aliases_[name] = std::move(type); }
    /// Returns the type.  Reports unknown names and invalid limits.
    Type resolve(const TypeExpr& type_expr);
    /// Returns the JSON Schema for arguments of this type, in the subset that functions may use
    /// (SPEC, section 5, "Schemas").  Returns nullopt if it is longer than kSchemaBytesMax.
    /// Requires that `resolve` reported no error.
    [[nodiscard]] std::optional<base::Json> schema(const TypeExpr& type_expr) const;
    /// The members of a record type in the order of the source.  Other types have none.
    [[nodiscard]] std::vector<TypeExpr::Member> members_of(const TypeExpr& type_expr) const;

  private:
    struct Entry {
        const TypeDeclaration* declaration = nullptr;
        enum class State { unresolved, resolving, resolved } state = State::unresolved;
        Type type;
    };
    Type resolve_name(const TypeExpr& type_expr);
    /// A declared type can have the name `file`, and then hides the built-in one.
    [[nodiscard]] bool names_file(const TypeExpr& type_expr) const;
    Type resolve_format(const TypeExpr& type_expr);
    Type resolve_later_format(const TypeExpr& type_expr);
    Type resolve_private(const TypeExpr& plain, bool is_for_owner);
    Type resolve_declaration(Entry& entry);
    void check_limits(const TypeExpr& type_expr, const Type& type);
    [[nodiscard]] std::vector<std::string> names() const;
    [[nodiscard]] std::vector<Field> resolve_members(const std::vector<TypeExpr::Member>& members);
    [[nodiscard]] std::vector<TypeExpr::Member> all_members(const TypeDeclaration& type) const;
    // Both subtract the length of the schema, or a little less, from `bytes`.  When 0 bytes are
    // left, the result is incomplete.
    [[nodiscard]] base::Json schema(const TypeExpr& type_expr, std::size_t& bytes) const;
    [[nodiscard]] base::Json object_schema(const std::vector<TypeExpr::Member>& members,
                                           std::size_t& bytes) const;
    void report(Position position, std::string message, std::string hint = {});

    const File& file_;
    std::map<std::string, Entry> entries_;
    std::map<std::string, Type> aliases_;
    int resolving_ = 0;  // number of declarations that are being resolved
    std::vector<Diagnostic>& diagnostics_;
};

}  // namespace lang
