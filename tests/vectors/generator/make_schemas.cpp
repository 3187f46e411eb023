// SPDX-License-Identifier: Apache-2.0
#include <limits>

#include "base/base64url.hpp"
#include "contract/ports.hpp"
#include "contract/schema.hpp"
#include "oisc/image.hpp"
#include "vectors.hpp"

namespace vectors {

namespace {

struct Value {
    const char* text;
    const char* pointer;  // null if the value matches
};
struct ValidSchema {
    const char* name;
    const char* schema;
    std::vector<Value> values;
};

std::vector<ValidSchema> valid_schemas() {
    return {
        {"string",
         R"({"type":"string"})",
         {{R"("")", nullptr}, {R"("a")", nullptr}, {"1", ""}, {"null", ""}, {"[]", ""}}},
        {"integer",
         R"({"type":"integer"})",
         {{"0", nullptr}, {"-9007199254740991", nullptr}, {R"("1")", ""}, {"true", ""}}},
        {"boolean",
         R"({"type":"boolean"})",
         {{"true", nullptr}, {"false", nullptr}, {"0", ""}, {R"("true")", ""}, {"null", ""}}},
        {"minLength, maxLength: code points",
         R"({"type":"string","minLength":2,"maxLength":3})",
         {{R"("ab")", nullptr},
          {"\"\xE5\xAD\xA6\xE5\xAD\xA6\xE5\xAD\xA6\"", nullptr},
          {"\"\xF0\x9F\x98\x80\xF0\x9F\x98\x80\xF0\x9F\x98\x80\"", nullptr},
          {R"("a\u0301x")", nullptr},
          {R"("a")", ""},
          {R"("abcd")", ""}}},
        {"format date",
         R"({"type":"string","format":"date"})",
         {{R"("0001-01-01")", nullptr},
          {R"("2028-02-29")", nullptr},
          {R"("9999-12-31")", nullptr},
          {R"("0000-01-01")", ""},
          {R"("2027-02-29")", ""},
          {R"("2027-3-1")", ""},
          {R"("2027-03-01\n")", ""},
          {"20270301", ""}}},
        {"format decimal:1",
         R"({"type":"string","format":"decimal:1"})",
         {{R"("0.0")", nullptr},
          {R"("-99999999999999999.9")", nullptr},
          {R"("100000000000000000.0")", ""},
          {R"("-0.0")", ""},
          {R"("00.5")", ""},
          {R"("1.50")", ""},
          {R"("\u0661.5")", ""},
          {"1", ""}}},
        {"format decimal:9",
         R"({"type":"string","format":"decimal:9"})",
         {{R"("999999999.999999999")", nullptr},
          {R"("1000000000.000000000")", ""},
          {R"("1.0")", ""}}},
        {"format key with a length",
         R"({"type":"string","format":"key","maxLength":2})",
         {{R"("\u00eb/")", nullptr},
          {R"("")", ""},
          {R"("\t")", ""},
          {R"("\u0085")", ""},
          {R"("abc")", ""}}},
        {"format ref",
         R"({"type":"array","items":{"type":"string","format":"ref:books"}})",
         {{R"(["no such book"])", nullptr}, {R"(["a",""])", "/1"}}},
        {"format instant",
         R"({"type":"string","format":"instant"})",
         {{R"("0001-01-01T00:00:00Z")", nullptr},
          {R"("9999-12-31T23:59:59Z")", nullptr},
          {R"("2027-02-29T00:00:00Z")", ""},
          {R"("2027-03-01T24:00:00Z")", ""},
          {R"("2027-03-01T00:60:00Z")", ""},
          {R"("2016-12-31T23:59:60Z")", ""},
          {R"("2027-03-01T00:00:00")", ""},
          {R"("2027-03-01t00:00:00z")", ""},
          {R"("2027-03-01T00:00:00.0Z")", ""},
          {R"("2027-03-01T00:00:00+00:00")", ""},
          {R"("2027-03-01T+1:00:00Z")", ""},
          {R"("2027-03-01T00:00:00Z\n")", ""},
          {R"("2027-03-01")", ""}}},
        {"format organisation",
         R"({"type":"string","format":"organisation"})",
         {{R"("lab_2")", nullptr}, {R"("")", ""}, {R"("Lab")", ""}, {R"("a.b")", ""}, {"1", ""}}},
        {"format wallet",
         R"({"type":"string","format":"wallet"})",
         {{R"("-_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAE")", nullptr},
          {R"("AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB")", ""},
          {R"("AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")", ""},
          {R"("AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")", ""},
          {R"("AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=")", ""},
          {R"("+AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")", ""}}},
        {"format text",
         R"({"type":"string","format":"text"})",
         {{R"("")", nullptr}, {R"("a\nb\u0001")", nullptr}, {"1", ""}}},
        {"minimum, maximum",
         R"({"type":"integer","minimum":-1,"maximum":5})",
         {{"-1", nullptr}, {"5", nullptr}, {"-2", ""}, {"6", ""}}},
        {"a minimum above the maximum",
         R"({"type":"integer","minimum":5,"maximum":1})",
         {{"3", ""}, {"5", ""}, {"1", ""}}},
        {"enum",
         R"({"type":"string","enum":["a","b",1]})",
         {{R"("a")", nullptr}, {R"("b")", nullptr}, {R"("c")", ""}, {"1", ""}}},
        {"enum of objects",
         R"({"type":"array","items":{"type":"integer"},"enum":[[1,2],[]]})",
         {{"[1,2]", nullptr}, {"[]", nullptr}, {"[2,1]", ""}}},
        {"const", R"({"type":"integer","const":1})", {{"1", nullptr}, {"2", ""}, {"true", ""}}},
        {"const of another type matches nothing",
         R"({"type":"integer","const":"1"})",
         {{"1", ""}, {R"("1")", ""}}},
        {"title, description",
         R"({"type":"boolean","title":"t","description":"d"})",
         {{"true", nullptr}, {R"("t")", ""}}},
        {"array",
         R"({"type":"array","items":{"type":"integer"}})",
         {{"[]", nullptr}, {"[1,2]", nullptr}, {R"([1,"2",3])", "/1"}, {"{}", ""}}},
        {"minItems, maxItems",
         R"({"type":"array","items":{"type":"boolean"},"minItems":1,"maxItems":2})",
         {{"[true]", nullptr}, {"[true,false]", nullptr}, {"[]", ""}, {"[true,true,true]", ""}}},
        {"array of arrays",
         R"({"type":"array","items":{"type":"array","items":{"type":"string","maxLength":1}}})",
         {{R"([["a"],[]])", nullptr}, {R"([["a"],["b","cd"]])", "/1/1"}, {R"([[],"a"])", "/1"}}},
        {"empty object",
         R"({"type":"object","additionalProperties":false})",
         {{"{}", nullptr}, {R"({"a":1})", "/a"}, {"[]", ""}}},
        {"properties, none required",
         R"({"type":"object","additionalProperties":false,"properties":{"a":{"type":"integer"}}})",
         {{"{}", nullptr}, {R"({"a":1})", nullptr}, {R"({"a":null})", "/a"}, {R"({"b":1})", "/b"}}},
        {"required",
         R"({"type":"object","additionalProperties":false,"required":["b"],"properties":)"
         R"({"a":{"type":"integer"},"b":{"type":"integer"}}})",
         {{R"({"b":1})", nullptr}, {R"({"a":1,"b":2})", nullptr}, {R"({"a":1})", "/b"}}},
        {"nested objects",
         R"({"type":"object","additionalProperties":false,"properties":{"inner":)"
         R"({"type":"object","additionalProperties":false,"required":["x"],"properties":)"
         R"({"x":{"type":"boolean"}}}}})",
         {{R"({"inner":{"x":true}})", nullptr},
          {R"({"inner":{}})", "/inner/x"},
          {R"({"inner":{"x":true,"y":1}})", "/inner/y"},
          {R"({"inner":{"x":1}})", "/inner/x"}}},
        {"names with ~ and /",
         R"({"type":"object","additionalProperties":false,"properties":)"
         R"({"a~b":{"type":"boolean"},"c/d":{"type":"boolean"}}})",
         {{R"({"a~b":true,"c/d":false})", nullptr},
          {R"({"a~b":0})", "/a~0b"},
          {R"({"c/d":0})", "/c~1d"},
          {R"({"~1":0})", "/~01"}}},
    };
}

struct InvalidSchema {
    const char* name;
    std::string schema;
};

/// Returns a schema with an enum of `n` integers.
std::string enum_of(int n) {
    std::string text = R"({"type":"integer","enum":[0)";
    for (int i = 1; i < n; ++i) text += ',' + std::to_string(i);
    return text + "]}";
}

std::vector<InvalidSchema> invalid_schemas() {
    return {
        {"not an object", "true"},
        {"a schema in a list", R"([{"type":"string"}])"},
        {"no type", "{}"},
        {"type number", R"({"type":"number"})"},
        {"type null", R"({"type":"null"})"},
        {"two types", R"({"type":["string","integer"]})"},
        {"pattern", R"({"type":"string","pattern":"a*"})"},
        {"an unknown format", R"({"type":"string","format":"date-time"})"},
        {"format a number", R"({"type":"string","format":1})"},
        {"format with integer", R"({"type":"integer","format":"date"})"},
        {"format decimal", R"({"type":"string","format":"decimal"})"},
        {"format decimal:0", R"({"type":"string","format":"decimal:0"})"},
        {"format decimal:01", R"({"type":"string","format":"decimal:01"})"},
        {"format decimal:10", R"({"type":"string","format":"decimal:10"})"},
        {"format ref without a name", R"({"type":"string","format":"ref:"})"},
        {"format ref in upper case", R"({"type":"string","format":"ref:Books"})"},
        {"$ref", R"({"type":"string","$ref":"#"})"},
        {"default", R"({"type":"string","default":"a"})"},
        {"minLength below 0", R"({"type":"string","minLength":-1})"},
        {"maxLength as a string", R"({"type":"string","maxLength":"5"})"},
        {"minItems true", R"({"type":"array","items":{"type":"string"},"minItems":true})"},
        {"maxItems below 0", R"({"type":"array","items":{"type":"string"},"maxItems":-1})"},
        {"minimum as a string", R"({"type":"integer","minimum":"1"})"},
        {"maximum null", R"({"type":"integer","maximum":null})"},
        {"title a number", R"({"type":"string","title":5})"},
        {"description a list", R"({"type":"string","description":[]})"},
        {"enum a string", R"({"type":"string","enum":"a"})"},
        {"empty enum", R"({"type":"string","enum":[]})"},
        {"enum of 65", enum_of(65)},
        {"no additionalProperties", R"({"type":"object"})"},
        {"additionalProperties true", R"({"type":"object","additionalProperties":true})"},
        {"additionalProperties a schema", R"({"type":"object","additionalProperties":{}})"},
        {"properties a list", R"({"type":"object","additionalProperties":false,"properties":[]})"},
        {"required a string", R"({"type":"object","additionalProperties":false,"required":"a"})"},
        {"required names no property",
         R"({"type":"object","additionalProperties":false,"required":["a"]})"},
        {"required a number",
         R"({"type":"object","additionalProperties":false,"required":[1],"properties":{}})"},
        {"required names a property twice",
         R"({"type":"object","additionalProperties":false,"required":["a","a"],"properties":)"
         R"({"a":{"type":"integer"}}})"},
        {"no items", R"({"type":"array"})"},
        {"items a list", R"({"type":"array","items":[{"type":"string"}]})"},
        {"minLength with integer", R"({"type":"integer","minLength":1})"},
        {"maxLength with array", R"({"type":"array","items":{"type":"string"},"maxLength":1})"},
        {"minimum with string", R"({"type":"string","minimum":1})"},
        {"maximum with boolean", R"({"type":"boolean","maximum":1})"},
        {"minItems with string", R"({"type":"string","minItems":1})"},
        {"maxItems with object", R"({"type":"object","additionalProperties":false,"maxItems":1})"},
        {"items with string", R"({"type":"string","items":{"type":"string"}})"},
        {"properties with array", R"({"type":"array","items":{"type":"string"},"properties":{}})"},
        {"required with integer", R"({"type":"integer","required":[]})"},
        {"additionalProperties with string", R"({"type":"string","additionalProperties":false})"},
        {"an invalid property",
         R"({"type":"object","additionalProperties":false,"properties":{"a":{}}})"},
        {"invalid items", R"({"type":"array","items":{"type":"object"}})"},
    };
}

/// Returns the JSON pointer (RFC 6901).  "" is the whole value, for which the detail contains "/".
std::string pointer_of(const std::string& detail) {
    auto place = detail.substr(0, detail.find(": "));
    return place == "/" ? "" : place;
}

void add_valid_schema(VectorFiles& out, const ValidSchema& valid) {
    const auto schema = contract::Schema::parse(json(valid.schema));
    out.expect(valid.name, kValid, rule_of(schema));
    if (!schema) return;
    Json::Array values;
    for (const auto& [text, pointer] : valid.values) {
        const auto result = schema->check(json(text));
        const bool matches = pointer == nullptr;
        if (result.has_value() != matches ||
            (!matches && pointer_of(result.error().detail) != pointer))
            out.report_error(std::string{valid.name} + ": " + text + " has another result");
        values.push_back(
            Json::object({{"pointer", matches ? Json{} : Json{pointer}}, {"value", json(text)}}));
    }
    out.add("schemas.json", valid.name, kValid,
            Json::object({{"schema", json(valid.schema)}, {"values", Json(std::move(values))}}));
}

}  // namespace

void add_schemas(VectorFiles& out) {
    for (const auto& valid : valid_schemas()) add_valid_schema(out, valid);
    const auto most = enum_of(64);
    add_valid_schema(out,
                     {"enum of 64", most.c_str(), {{"0", nullptr}, {"63", nullptr}, {"64", ""}}});
    const auto longest = '"' + std::string(126, 'k') + "\\u00eb\"";
    const auto too_long = "\"k" + longest.substr(1);
    add_valid_schema(out, {"format key: 128 bytes",
                           R"({"type":"string","format":"key"})",
                           {{longest.c_str(), nullptr}, {too_long.c_str(), ""}}});
    for (const auto& [name, text] : invalid_schemas()) {
        out.expect(name, "5.11", rule_of(contract::Schema::parse(json(text), 3)));
        out.add("schemas.json", name, "5.11", Json::object({{"schema", json(text)}}));
    }
}

namespace {

constexpr auto kInt64Min = std::numeric_limits<std::int64_t>::min();
constexpr auto kInt64Max = std::numeric_limits<std::int64_t>::max();

oisc::Image small() {
    oisc::Image image;
    image.cells = {0, 0, -1};
    return image;
}

std::string bytes(std::initializer_list<int> values) {
    std::string text = "OISC\x01";
    for (const int value : values) text += static_cast<char>(value);
    return text;
}

void add_valid_images(VectorFiles& out) {
    struct Case {
        const char* name;
        oisc::Image image;
    };
    std::vector<Case> cases{{"the smallest program", small()}};
    auto& one = cases.emplace_back("one cell", small()).image;
    one.cells = {0};
    auto& values = cases.emplace_back("every size of number", small()).image;
    values.cells = {
        0,         -1,          1,      -64,     63,        64,        -65,           8'191,
        8'192,     -8'192,      -8'193, 1 << 20, kInt64Max, kInt64Min, kInt64Max - 1, kInt64Min + 1,
        1LL << 62, -(1LL << 55)};
    auto& all = cases.emplace_back("every field", small()).image;
    all.entry = 2;
    all.code = 3;
    all.self_modifying = true;
    all.constants = {"text", 5, true, Json{}, json(R"({"a":[1],"b":"\u00eb"})")};
    auto& many = cases.emplace_back("4,096 constants", small()).image;
    many.constants.assign(4'096, Json{1});
    cases.emplace_back("list 2 of ports", small()).image.ports = 2;
    cases.emplace_back("list 3 of ports", small()).image.ports = 3;
    for (const auto& [name, image] : cases) {
        const auto text = oisc::encode(image);
        const auto read = oisc::decode(text);
        out.expect(name, kValid, rule_of(read));
        if (!read || !(*read == image)) continue;
        Json::Array cells(image.cells.begin(), image.cells.end());
        out.add("images.json", name, kValid,
                Json::object({{"cells", Json(std::move(cells))},
                              {"code", image.code},
                              {"constants", Json(Json::Array(image.constants))},
                              {"entry", image.entry},
                              {"image", base::base64url(text)},
                              {"ports", image.ports},
                              {"self_modifying", image.self_modifying}}));
    }
}

}  // namespace

void add_images(VectorFiles& out) {
    add_valid_images(out);
    const auto whole = oisc::encode(small());
    struct Case {
        const char* name;
        std::string bytes;
    };
    for (const auto& [name, text] : std::vector<Case>{
             {"empty text", ""},
             {"another magic", "oisc\x01" + whole.substr(5)},
             {"another version", "OISC\x02" + whole.substr(5)},
             {"magic only", "OISC\x01"},
             {"ports 0", bytes({0, 0, 0, 0, 2, 0}) + "[]"},
             {"ports 4", bytes({8, 0, 0, 0, 2, 0}) + "[]"},
             {"entry below 0", bytes({2, 1, 0, 0, 2, 0}) + "[]"},
             {"entry after the cells", bytes({2, 2, 0, 0, 2, 0}) + "[]"},
             {"no cells", bytes({2, 0, 0, 0, 0}) + "[]"},
             {"code below 0", bytes({2, 0, 1, 0, 2, 0}) + "[]"},
             {"code after the cells", bytes({2, 0, 4, 0, 2, 0}) + "[]"},
             {"flag 2", bytes({2, 0, 0, 4, 2, 0}) + "[]"},
             {"flag -1", bytes({2, 0, 0, 1, 2, 0}) + "[]"},
             {"cells below 0", bytes({2, 0, 0, 0, 1}) + "[]"},
             {"65,537 cells", bytes({2, 0, 0, 0, 0x82, 0x80, 0x08}) + std::string(9, '\0')},
             {"a cell is missing", bytes({2, 0, 0, 0, 4, 0}) + "[]"},
             {"an unfinished varint", bytes({2, 0, 0, 0, 2, 0x80})},
             {"a varint that could be shorter", bytes({2, 0x80, 0, 0, 0, 2, 0}) + "[]"},
             {"a varint of 65 bits", bytes({2, 0, 0, 0, 2}) + std::string(9, '\xFF') + "\x03[]"},
             {"a varint of eleven bytes",
              bytes({2, 0, 0, 0, 2}) + std::string(10, '\x80') + '\x01' + "[]"},
             {"no constants", whole.substr(0, whole.size() - 2)},
             {"constants with a space", whole.substr(0, whole.size() - 2) + "[ ]"},
             {"constants not canonical", whole.substr(0, whole.size() - 2) + R"([{"b":1,"a":2}])"},
             {"constants an object", whole.substr(0, whole.size() - 2) + "{}"},
             {"a fraction among the constants", whole.substr(0, whole.size() - 2) + "[1.5]"},
             {"additional text", whole + "x"}}) {
        const auto image = oisc::decode(text);
        const bool known = !image || contract::port_list(image->ports) != nullptr;
        out.expect(name, "5.12", known ? rule_of(image) : "5.12");
        out.add("images.json", name, "5.12", Json::object({{"image", base::base64url(text)}}));
    }
}

}  // namespace vectors
