// SPDX-License-Identifier: Apache-2.0
#include "api/functions/examples.hpp"

#include <algorithm>

#include "contract/disclosure.hpp"
#include "contract/formats.hpp"
#include "contract/schema.hpp"

namespace api {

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
        const auto& type = *schema.find("type")->string();
        if (type == "boolean") return true;
        if (type == "integer") return clamp(1, schema.find("minimum"), schema.find("maximum"));
        if (type == "string") return build_text(schema);
        return type == "array" ? build_list(schema) : build_object(schema);
    }

  private:
    static std::int64_t clamp(std::int64_t number, const Json* min, const Json* max) {
        if (min != nullptr) number = std::max(number, *min->integer());
        return max == nullptr ? number : std::min(number, *max->integer());
    }

    Json build_text(const Json& schema) {
        const auto format = contract::Format::of_schema(schema).value_or(contract::Format{});
        if (format.kind == contract::Format::Kind::date) return "2027-03-01";
        if (format.kind == contract::Format::Kind::decimal)
            return "1." + std::string(static_cast<std::size_t>(format.decimals), '0');
        std::string text = "text";
        const auto size =
            clamp(std::ssize(text), schema.find("minLength"), schema.find("maxLength"));
        bytes_left_ -= size;
        if (bytes_left_ >= 0) text.resize(static_cast<std::size_t>(size), 'x');
        return text;
    }

    Json build_list(const Json& schema) {
        const auto size = clamp(1, schema.find("minItems"), schema.find("maxItems"));
        Json::Array items;
        while (std::ssize(items) < size && bytes_left_ >= 0)
            items.push_back(build(*schema.find("items")));
        return items;
    }

    Json build_object(const Json& schema) {
        auto object = Json::object();
        if (const Json* required = schema.find("required"))
            for (const Json& name : *required->array())
                object.set(*name.string(), build(*schema.find("properties")->find(*name.string())));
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

}  // namespace api
