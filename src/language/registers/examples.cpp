// SPDX-License-Identifier: Apache-2.0
#include "registers/examples.hpp"

#include <algorithm>

#include "contract/disclosure.hpp"
#include "contract/schema.hpp"
#include "registers/schema.hpp"
#include "registers/types/value_type.hpp"

namespace registers {

using base::Json;

namespace {

constexpr std::size_t kExamplesMax = 3;

/// Makes a small value for a valid schema.  A schema can demand billions of items, so the builder
/// stops at a limit.  The value then does not fit the schema.
class ExampleBuilder {
  public:
    Json build(const Json& schema) {
        bytes_left_ -= std::ssize(base::write_json(schema));
        if (bytes_left_ < 0) return {};
        if (const auto plain = contract::plain_schema(schema))
            return contract::Schema::parse(*plain) ? build(*plain) : Json{};
        if (const Json* constant = schema.find("const")) return *constant;
        if (const Json* allowed = schema.find("enum")) return allowed->array()->front();
        const auto type = read_column_type(schema);
        if (type.is(kListType)) return build_list(schema);
        if (type.is(kObjectType)) return build_object(schema);
        auto value = type.kind->make_example(schema);
        bytes_left_ -= std::ssize(base::write_json(value));
        return value;
    }

  private:
    Json build_list(const Json& schema) {
        const auto [low, high] = read_limits(schema);
        const auto size = std::min(std::max<std::int64_t>(low, 1), high);
        Json::Array items;
        while (std::ssize(items) < size && bytes_left_ >= 0)
            items.push_back(build(*schema.find("items")));
        return items;
    }

    Json build_object(const Json& schema) {
        auto object = Json::object();
        for (const auto& [name, member] : list_member_schemas(schema))
            if (requires_member(schema, name)) object.set(name, build(member));
        return object;
    }

    std::int64_t bytes_left_ = 64 * 1024;  // for the schemas that it reads and the texts it makes
};

bool is_valid_example(const contract::Schema& schema, const Json& arguments) {
    const auto make_salt = [](std::size_t size) { return std::string(size, '0'); };
    std::vector<contract::Disclosure> disclosures;
    const auto sealed = contract::seal(schema.document(), arguments, make_salt, disclosures);
    return sealed && schema.check(*sealed);
}

}  // namespace

Json::Array choose_examples(const Json& schema, const Json::Array& candidates) {
    const auto parsed = contract::Schema::parse(schema);
    if (!parsed) return {};
    Json::Array examples;
    const auto consider = [&](const Json& arguments) {
        if (examples.size() < kExamplesMax && std::ranges::count(examples, arguments) == 0 &&
            is_valid_example(*parsed, arguments))
            examples.push_back(arguments);
    };
    for (const Json& candidate : candidates) consider(candidate);
    if (examples.empty()) consider(ExampleBuilder{}.build(schema));
    return examples;
}

}  // namespace registers
