// SPDX-License-Identifier: Apache-2.0
#include "contract/disclosure.hpp"

#include <gtest/gtest.h>

#include "base/base64url.hpp"
#include "contract/schema.hpp"

namespace contract {

namespace {

using base::Fault;
using base::Json;

// RFC 9901, sections 4.2.2 and 4.2.4.2.
const std::string kRfcDisclosure = "WyJsa2x4RjVqTVlsR1RQVW92TU5JdkNBIiwgIkZSIl0";
const std::string kRfcDigest = "w0I8EKcdCtUPkGCNUrfwVp2xEgNjtoIDlOxc9-PlOhs";

class Sealing : public testing::Test {
  protected:
    base::RuleResult<Json> seal_names(const std::string& names) {
        const auto salt = [this](std::size_t size) { return std::string(size, ++salts); };
        return seal(schema, Json::object({{"names", *base::parse_json(names)}}), salt, disclosures);
    }

    const Json name = Json::object({{"minLength", 2}, {"type", "string"}});
    const Json list = Json::object({{"items", private_schema(name)}, {"type", "array"}});
    const Json schema = Json::object({{"additionalProperties", false},
                                      {"properties", Json::object({{"names", list}})},
                                      {"type", "object"}});
    std::vector<Disclosure> disclosures;
    char salts = 0;
};

}  // namespace

TEST(Disclosure, reads_the_example_of_rfc_9901) {
    const auto parsed = parse_sd_jwt("a.b.c~" + kRfcDisclosure + '~');
    ASSERT_TRUE(parsed.has_value());
    EXPECT_EQ(parsed->token, "a.b.c");
    EXPECT_EQ(parsed->disclosures.at(0).digest, kRfcDigest);
    EXPECT_EQ(parsed->disclosures.at(0).value, Json{"FR"});
    EXPECT_EQ(write_sd_jwt(*parsed), "a.b.c~" + kRfcDisclosure + '~');
    EXPECT_EQ(write_sd_jwt(*parse_sd_jwt("a.b.c")), "a.b.c");
}

TEST(Disclosure, is_refused_without_repeating_its_content) {
    for (const char* text :
         {R"(["short","secret"])", R"(["lklxF5jMYlGTPUovMNIvCA","name","secret"])",
          R"(["lklxF5jMYlGTPUovMNIvCA",[{"...":"secret"}]])",
          R"(["lklxF5jMYlGTPUovMNIvCA",{"secret":{"_sd":1}}])", "secret"}) {
        const auto parsed = parse_disclosure(base::base64url(text));
        ASSERT_FALSE(parsed.has_value()) << text;
        EXPECT_EQ(parsed.fault(), Fault::bad_disclosure);
        EXPECT_FALSE(parsed.error().detail.contains("secret"));
    }
}

TEST(Disclosure, occurs_once_and_ends_with_a_tilde) {
    EXPECT_EQ(parse_sd_jwt("t~" + kRfcDisclosure).fault(), Fault::bad_disclosure);
    EXPECT_EQ(parse_sd_jwt("t~" + kRfcDisclosure + '~' + kRfcDisclosure + '~').fault(),
              Fault::bad_disclosure);
}

TEST(Disclosure, digests_are_found_only_in_objects_with_one_member) {
    const auto found =
        find_digests(R"([{"...":"a"},"{\"...\":\"b\"}",{"...":"c","d":{"...":"e\"}"}},{"...":1}])");
    const std::vector<std::string_view> expected{"a", R"(e\"})"};
    EXPECT_EQ(found, expected);
}

// Threat: guessed-private-value
TEST_F(Sealing, gives_equal_values_different_digests) {
    const auto sealed = seal_names(R"(["Zoë","Zoë",null,[]])");
    ASSERT_TRUE(sealed.has_value());
    ASSERT_EQ(disclosures.size(), 3U);
    EXPECT_NE(disclosures[0].digest, disclosures[1].digest);
    EXPECT_TRUE(Schema::parse(schema)->check(*sealed).has_value());
    EXPECT_EQ(check_disclosures(schema, *sealed, disclosures)->size(), 3U);
    const auto plain = reveal(*sealed, [this](const std::string& digest) -> std::optional<Json> {
        for (const auto& disclosure : disclosures)
            if (disclosure.digest == digest) return parse_disclosure(disclosure.text)->value;
        return std::nullopt;
    });
    EXPECT_EQ(base::write_json(plain), R"({"names":["Zoë","Zoë",null,[]]})");
}

TEST_F(Sealing, keeps_a_digest) {
    const Json names{Json::Array(1, sealed_value(kRfcDigest))};
    EXPECT_EQ(*seal_names(base::write_json(names))->find("names"), names);
    EXPECT_TRUE(disclosures.empty());
}

TEST_F(Sealing, refuses_a_value_that_does_not_fit) {
    EXPECT_EQ(seal_names(R"(["Zoë","Z"])").error().detail, "/names/1: minLength is 2");
    EXPECT_EQ(seal_names("[\"" + std::string(13'000, 'x') + "\"]").fault(), Fault::bad_arguments);
    disclosures = {make_disclosure(std::string(kSaltBytes, 's'), 7)};
    const auto arguments =
        Json::object({{"names", Json::Array(1, sealed_value(disclosures[0].digest))}});
    EXPECT_EQ(check_disclosures(schema, arguments, disclosures).error().detail,
              "/names/0: must be a string");
}

TEST_F(Sealing, treats_a_value_as_private_even_without_a_description) {
    auto sealed = private_schema(name);
    EXPECT_EQ(*plain_schema(sealed), name);
    EXPECT_FALSE(plain_schema(list).has_value());
    sealed.erase("description");
    EXPECT_EQ(seal(sealed, "Zoë", {}, disclosures).fault(), Fault::bad_arguments);
}

}  // namespace contract
