// SPDX-License-Identifier: Apache-2.0
#include "client/normal_texts.hpp"

#include <gtest/gtest.h>

#include "contract/disclosure.hpp"
#include "lang/compiler.hpp"

namespace client {

using base::Json;

namespace {

ArgumentFields compile_fields() {
    const auto contract = lang::compile(R"(version 1;
type Part { id: string(1..9); }
action put(id: string(1..9), owner: string(1..9), name: private string(1..9), code: string(4..4),
           note: string(0..2000), any: string, count: int, parts: [Part](0..3),
           born: private string(10..10)) { emit("Put", { id }); })");
    return {"put", *lang::payload(contract.value().actions.front(), "").find("params")};
}

TEST(NormalTexts, trim_keys_and_names_but_not_prose_or_padded_codes) {
    const auto fields = compile_fields();
    const std::array<const char*, 3> cases[] = {
        {"id", "\u200bS1\u00a0\n", "S1"},
        {"id", "a\u200b  b", "a\u200b  b"},
        {"id", "\xff ", "\xff "},
        {"name", " Zoe\u0308 ", "Zoë"},
        {"name", " ", ""},
        {"born", "\u200e2004-02-29 ", "2004-02-29"},
        {"count", " 5\u00a0", "5"},
        {"code", "AB  ", "AB  "},
        {"note", " Zoe\u0308\n", " Zoë\n"},
        {"note", "\n", "\n"},
        {"owner", "a\nb\n", "a\nb\n"},
        {"any", "B1 ", "B1"},
        {"any", "Dear all\n", "Dear all\n"},
    };
    for (const auto& [path, text, normal] : cases)
        EXPECT_EQ(normal_text(*fields.find(path), text), normal) << path << '=' << text;
}

TEST(NormalTexts, keep_stored_keys_and_ask_once_about_public_texts_that_would_change) {
    const auto fields = compile_fields();
    std::vector<std::set<std::string>> requests;
    NormalTexts texts{StoredKeyFinder{[&](const std::set<std::string>& asked) {
        requests.push_back(asked);
        return StoredKeys{{"old "}, {"gone "}};
    }}};
    const auto action = [](const char* id, const char* owner, const Json& name, const char* part) {
        return Json::object({{"id", id},
                             {"owner", owner},
                             {"name", name},
                             {"count", "not a number "},
                             {"parts", Json::Array{Json::object({{"id", part}})}}});
    };
    const auto digest = contract::sealed_value(std::string(43, 'A'));
    const auto first = action("old ", "clean", "secret ", "new ");
    const auto second = action("gone ", "gone ", digest, "old ");
    texts.note(fields, first);
    texts.note(fields, second);
    EXPECT_EQ(texts.normalise(fields, first), action("old ", "clean", "secret", "new"));
    EXPECT_EQ(texts.normalise(fields, second), action("gone", "gone ", digest, "old "));
    EXPECT_EQ(requests, (std::vector<std::set<std::string>>{{"gone ", "new ", "old "}}));
}

}  // namespace

}  // namespace client
