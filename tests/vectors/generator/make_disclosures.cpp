// SPDX-License-Identifier: Apache-2.0
// disclosures.json: tokens that are followed by disclosures.
#include "base/base64url.hpp"
#include "contract/disclosure.hpp"
#include "vectors.hpp"

namespace vectors {

void add_disclosures(VectorFiles& out) {
    const auto add_text = [&](const char* name, const std::string& text, Rule rule) {
        const auto parsed = contract::parse_sd_jwt(text);
        out.expect(name, rule, rule_of(parsed));
        auto members = Json::object({{"text", text}});
        if (parsed) {
            auto values = Json::object();
            for (const auto& one : parsed->disclosures) values.set(one.digest, one.value);
            members.set("token", parsed->token);
            members.set("values", std::move(values));
        }
        out.add("disclosures.json", name, rule, std::move(members));
    };
    const std::string example = "WyJsa2x4RjVqTVlsR1RQVW92TU5JdkNBIiwgIkZSIl0";
    const auto salted = [](const std::string& value) {
        return R"(["lklxF5jMYlGTPUovMNIvCA",)" + value + ']';
    };
    add_text("a token alone", "a.b.c", kValid);
    add_text("no disclosures", "a.b.c~", kValid);
    add_text("RFC 9901, section 4.2.2", "a.b.c~" + example + '~', kValid);
    add_text("the same JSON without the space has another digest",
             "a.b.c~" + example + '~' + base::base64url(salted(R"("FR")")) + '~', kValid);
    add_text("the last tilde is missing", "a.b.c~" + example, "2.14");
    add_text("a key binding token", "a.b.c~" + example + "~d.e.f", "2.14");
    add_text("an empty disclosure", "a.b.c~~", "2.14");
    add_text("a disclosure twice", "a.b.c~" + example + '~' + example + '~', "2.14");
    add_text("padding", "a.b.c~" + example + "=~", "2.14");

    const auto add_json = [&](const char* name, const std::string& text, Rule rule) {
        add_text(name, "a.b.c~" + base::base64url(text) + '~', rule);
    };
    add_json("a name that is not ASCII", salted(R"("Zoë Ünal")"), kValid);
    add_json("null", salted("null"), kValid);
    add_json("an object", salted(R"({"b":[1,true],"a":"..."})"), kValid);
    add_json("16,384 characters", salted('"' + std::string(12'259, 'x') + '"'), kValid);
    add_json("16,386 characters", salted('"' + std::string(12'260, 'x') + '"'), "2.14");
    add_json("a fraction", salted("1.5"), "2.14");
    add_json("a member twice", salted(R"({"a":1,"a":2})"), "2.14");
    add_json("the form for members of objects", salted(R"("name","FR")"), "2.14");
    add_json("a digest in the value", salted(R"([{"...":"x"}])"), "2.14");
    add_json("_sd in the value", salted(R"({"a":{"_sd":[]}})"), "2.14");
    add_json("a salt of 21 bytes", R"(["lklxF5jMYlGTPUovMNIvC","FR"])", "2.14");
    add_json("a salt that is a number", R"([1,"FR"])", "2.14");
    add_json("no value", R"(["lklxF5jMYlGTPUovMNIvCA"])", "2.14");
    add_json("no array", "{}", "2.14");
}

}  // namespace vectors
