// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "base/base64url.hpp"
#include "base/hash.hpp"
#include "chain/merkle.hpp"
#include "ledger/base_writer.hpp"
#include "vectors.hpp"

namespace vectors {

namespace {

struct Text {
    const char* name;
    std::string bytes;
    Rule rule;
    std::string canonical;
};

/// Returns `n` nested arrays with `inner` in the middle.
std::string nested(int n, const std::string& inner) {
    const auto size = static_cast<std::size_t>(n);
    return std::string(size, '[') + inner + std::string(size, ']');
}

std::vector<Text> valid_texts() {
    return {
        {"null", "null", kValid, "null"},
        {"true", "true", kValid, "true"},
        {"false", " false", kValid, "false"},
        {"empty string", R"("")", kValid, R"("")"},
        {"whitespace", " \t\r\n{ \"a\" : [ 1 , true , null ] } \n", kValid,
         R"({"a":[1,true,null]})"},
        {"members are sorted", R"({"b":1,"a":2,"B":3,"":4,"a0":5,"_":6})", kValid,
         R"({"":4,"B":3,"_":6,"a":2,"a0":5,"b":1})"},
        {"escapes", R"("\u0041\/\b\f\n\r\t\"\\")", kValid, R"("A/\b\f\n\r\t\"\\")"},
        {"control characters", R"("\u0001\u001F\u000b\u007f")", kValid,
         "\"\\u0001\\u001f\\u000b\x7F\""},
        {"short escapes", R"("\u0008\u0009\u000a\u000C\u000d\u0022\u005C")", kValid,
         R"("\b\t\n\f\r\"\\")"},
        {"a surrogate pair", R"("\ud83d\uDE00")", kValid, "\"\xF0\x9F\x98\x80\""},
        {"U+10FFFF", R"("\udbff\udfff")", kValid, "\"\xF4\x8F\xBF\xBF\""},
        {"line separators stay unescaped", "\"\\u2028\xE2\x80\xA9\"", kValid,
         "\"\xE2\x80\xA8\xE2\x80\xA9\""},
        {"not normalised", "\"e\xCC\x81 \xC3\xA9\"", kValid, "\"e\xCC\x81 \xC3\xA9\""},
        {"escaped member name", R"({"\u0061":1})", kValid, R"({"a":1})"},
        {"zero", "0", kValid, "0"},
        {"largest integer", "9007199254740991", kValid, "9007199254740991"},
        {"smallest integer", "-9007199254740991", kValid, "-9007199254740991"},
        {"depth 32", nested(32, "1"), kValid, nested(32, "1")},
        {"depth 32, empty", nested(33, ""), kValid, nested(33, "")},
    };
}

std::vector<Text> invalid_texts() {
    using namespace std::string_literals;
    return {
        {"byte FF", "\"\xFF\"", "1.03", ""},
        {"overlong", "\"\xC0\xAF\"", "1.03", ""},
        {"overlong of three bytes", "\"\xE0\x80\xAF\"", "1.03", ""},
        {"surrogate as UTF-8", "\"\xED\xA0\x80\"", "1.03", ""},
        {"above U+10FFFF", "\"\xF4\x90\x80\x80\"", "1.03", ""},
        {"incomplete UTF-8", "\"\xE2\x82\"", "1.03", ""},
        {"a continuation byte without a first byte", "\"\x80\"", "1.03", ""},
        {"U+0000", R"("a\u0000")", "1.03", ""},
        {"high surrogate only", R"("\ud800")", "1.03", ""},
        {"high surrogate, then a letter", R"("\ud800\u0041")", "1.03", ""},
        {"high surrogate, then another", R"("\ud800\ud800")", "1.03", ""},
        {"low surrogate only", R"("\udc00")", "1.03", ""},
        {"unpaired surrogate in a member name", R"({"\ud800":1})", "1.03", ""},
        {"empty text", "", "1.04", ""},
        {"only whitespace", " \n", "1.04", ""},
        {"no end of an object", R"({"a":1)", "1.04", ""},
        {"no end of a string", R"("abc)", "1.04", ""},
        {"comma before ]", "[1,]", "1.04", ""},
        {"comma before }", R"({"a":1,})", "1.04", ""},
        {"no comma", "[1 2]", "1.04", ""},
        {"no colon", R"({"a" 1})", "1.04", ""},
        {"single quotes", "{'a':1}", "1.04", ""},
        {"a member name that is a number", "{1:2}", "1.04", ""},
        {"two values", "1 2", "1.04", ""},
        {"additional text", "{}x", "1.04", ""},
        {"an incomplete literal", "nul", "1.04", ""},
        {"a literal in upper case", "True", "1.04", ""},
        {"NaN", "NaN", "1.04", ""},
        {"control character", "\"a\x01\"", "1.04", ""},
        {"newline in a string", "\"a\nb\"", "1.04", ""},
        {"unknown escape", R"("\x41")", "1.04", ""},
        {"three hex digits", R"("\u123")", "1.04", ""},
        {"no hex digit", R"("\u12G4")", "1.04", ""},
        {"byte order mark",
         "\xEF\xBB\xBF"
         "1",
         "1.04", ""},
        {"no-break space",
         "\xC2\xA0"
         "1",
         "1.04", ""},
        {"comment", "1 // one", "1.04", ""},
        {"fraction", "1.5", "1.05", ""},
        {"fraction of zero", "1.0", "1.05", ""},
        {"exponent", "1e3", "1.05", ""},
        {"capital exponent", "1E3", "1.05", ""},
        {"minus zero", "-0", "1.05", ""},
        {"leading zero", "[01]", "1.05", ""},
        {"2^53", "9007199254740992", "1.05", ""},
        {"-2^53", "-9007199254740992", "1.05", ""},
        {"2^64", "18446744073709551616", "1.05", ""},
        {"a thousand digits", std::string(1'000, '9'), "1.05", ""},
        {"depth 33", nested(33, "1"), "1.06", ""},
        {"depth 33, empty", nested(34, ""), "1.06", ""},
        {"depth 33 of objects",
         [] {
             std::string text = "1";
             for (int i = 0; i < 33; ++i) text = R"({"a":)" + text + '}';
             return text;
         }(),
         "1.06", ""},
        {"a member name that is not ASCII", "{\"\xC3\xA9\":1}", "1.07", ""},
        {"an escaped member name that is not ASCII", R"({"\u00e9":1})", "1.07", ""},
        {"a member twice", R"({"a":1,"b":2,"a":1})", "1.08", ""},
        {"a member twice, once escaped", R"({"a":1,"\u0061":2})", "1.08", ""},
        {"a member twice, within", R"([{"a":{"b":1,"b":1}}])", "1.08", ""},
    };
}

void add_base64url(VectorFiles& out) {
    struct Case {
        const char* name;
        const char* text;
        Rule rule;
        std::string bytes;
    };
    for (const auto& [name, text, rule, bytes] :
         std::vector<Case>{{"base64url: empty", "", kValid, ""},
                           {"base64url: one byte", "Zg", kValid, "f"},
                           {"base64url: two bytes", "Zm8", kValid, "fo"},
                           {"base64url: three bytes", "Zm9v", kValid, "foo"},
                           {"base64url: characters - and _", "-_-_", kValid, "\xFB\xFF\xBF"},
                           {"base64url: padding", "Zg==", "1.02", ""},
                           {"base64url: space", "Zm9v Zm9v", "1.02", ""},
                           {"base64url: newline", "Zm9v\n", "1.02", ""},
                           {"base64url: characters + and /", "+/+/", "1.02", ""},
                           {"base64url: unused bits after one byte", "Zh", "1.02", ""},
                           {"base64url: unused bits after two bytes", "Zm9", "1.02", ""},
                           {"base64url: one character", "Z", "1.02", ""},
                           {"base64url: five characters", "Zm9vZ", "1.02", ""},
                           {"base64url: not ASCII", "Zm9\xC3\xA9", "1.02", ""}}) {
        const auto read = base::base64url_decode(text);
        out.expect(name, rule, rule_of(read));
        auto vector = Json::object({{"base64url", text}});
        if (rule == kValid) {
            vector.set("bytes", base::hex(bytes));
            if (read && *read != bytes) out.report_error(std::string{name} + ": other bytes");
        }
        out.add("encodings.json", name, rule, std::move(vector));
    }
}

void add_lists(VectorFiles& out) {
    const std::vector<int> sizes{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 31, 33};
    for (const int size : sizes) {
        std::vector<std::string> leaves;
        Json::Array items;
        for (int i = 0; i < size; ++i) {
            leaves.push_back(std::string(static_cast<std::size_t>(i % 5), static_cast<char>(i)));
            items.emplace_back(base::hex(leaves.back()));
        }
        out.add("trees.json", "list of " + std::to_string(size), kValid,
                Json::object({{"leaves", Json(std::move(items))},
                              {"root", base::hex(chain::merkle_root(leaves))}}));
    }
}

/// Returns two record keys in the collection notes.  Exactly this many first bits of their key
/// hashes are equal.
std::pair<std::string, std::string> neighbours(unsigned bits) {
    const auto front = [](int n) {
        const auto hash = ledger::key_hash({"notes", std::to_string(n)});
        return (unsigned{hash[0]} << 16U) | (unsigned{hash[1]} << 8U) | unsigned{hash[2]};
    };
    for (int n = 1;; ++n) {
        const auto differ = front(0) ^ front(n);
        if (differ >> (24 - bits) == 0 && differ >> (23 - bits) == 1)
            return {"0", std::to_string(n)};
    }
}

void add_records(VectorFiles& out) {
    struct Record {
        std::string collection, key;
        Json value;
    };
    const auto [zero, near] = neighbours(12);
    std::vector<Record> many;
    for (int i = 0; i < 40; ++i)
        many.push_back({i % 3 == 0 ? "votes" : "notes", "k" + std::to_string(i), i});
    struct Case {
        const char* name;
        std::vector<Record> records;
    };
    for (const auto& [name, records] : std::vector<Case>{
             {"no record", {}},
             {"one record", {{"notes", "k", "v"}}},
             {"one record of the protocol", {{"seqs", "k", json(R"({"height":1,"seq":1})")}}},
             {"one in each tree", {{"notes", "k", 1}, {"keys", "k", 1}}},
             {"two records", {{"notes", "a", true}, {"notes", "b", Json{}}}},
             {"one key in two collections", {{"notes", "k", 1}, {"votes", "k", 1}}},
             {"collection and key are separated by a zero byte", {{"a", "bc", 1}, {"ab", "c", 1}}},
             {"a key with a slash that is not ASCII",
              {{"votes", "P1/Zo\xC3\xAB", json(R"({"b":[1,{}],"a":"\u00eb\n"})")}}},
             {"two key hashes with the same first 12 bits",
              {{"notes", zero, 1}, {"notes", near, 2}}},
             {"every collection of the protocol",
              {{"epochs", "k", 1},
               {"finality", "k", 2},
               {"functions", "k", 3},
               {"keys", "k", 4},
               {"params", "k", 5},
               {"roles", "k", 6},
               {"seqs", "k", 7},
               {"wallets", "k", 8}}},
             {"records that fill a page of a base file exactly, and that span pages",
              {{"a", "1", std::string(4'087, 'x')},
               {"a", "2", 2},
               {"a", "3", std::string(8'200, 'x')},
               {"a", "4", 4}}},
             {"forty records", many}}) {
        ledger::RecordDiff diff;
        Json::Array items;
        for (const auto& record : records) {
            diff[{record.collection, record.key}] = base::write_json(record.value);
            items.push_back(Json::object(
                {{"collection", record.collection}, {"key", record.key}, {"value", record.value}}));
        }
        const auto state = ledger::State{}.with(diff);
        const base::Height height{1'000};
        const base::BlockId block{base::sha256("block")};
        out.add("trees.json", name, kValid,
                Json::object({{"base", base::hex(ledger::write_base(state, height, block))},
                              {"block", block.hex()},
                              {"height", height.value},
                              {"ledger_root", base::hex(state.ledger_root())},
                              {"records", Json(std::move(items))},
                              {"state_root", base::hex(state.state_root())}}));
    }
}

}  // namespace

void add_encodings(VectorFiles& out) {
    auto texts = valid_texts();
    std::ranges::move(invalid_texts(), std::back_inserter(texts));
    for (const auto& [name, bytes, rule, canonical] : texts) {
        const auto read = base::parse_json(bytes);
        out.expect(name, rule, rule_of(read));
        auto vector = Json::object({{"json", base::hex(bytes)}});
        if (rule == kValid) {
            vector.set("canonical", canonical);
            if (read && base::write_json(*read) != canonical)
                out.report_error(std::string{name} + ": other canonical text");
        }
        out.add("encodings.json", name, rule, std::move(vector));
    }
    add_base64url(out);
}

void add_trees(VectorFiles& out) {
    add_lists(out);
    add_records(out);
}

}  // namespace vectors
