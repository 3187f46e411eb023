// SPDX-License-Identifier: Apache-2.0
#include "private_data/content.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "base/base64url.hpp"
#include "contract/disclosure.hpp"
#include "ledger/private_values/digests.hpp"
#include "private_data/store_fixture.hpp"

namespace private_data {

namespace {

struct PrivateLine : testing::Test {
    [[nodiscard]] Content make_value(const std::string& json) const {
        const auto text = base::base64url(json);
        return Content::of_value(ledger::value_id(origin.transaction, contract::digest_of(text)),
                                 origin, text, {}, true);
    }
    [[nodiscard]] std::string encrypt(const Content& content) const {
        // The nonce has all bytes that a line must escape.
        return content.encrypt(*keys, {"\n \0==\r123456", kLineNonceBytes});
    }
    void expect_content(const std::string& line, const Content& expected) const {
        EXPECT_EQ(std::ranges::count(line, ' '), 1);
        EXPECT_FALSE(line.contains('\n') || line.contains('\0'));
        const auto found = Content::decrypt(line, *keys).value();
        EXPECT_EQ(found.text, expected.text);
        EXPECT_EQ(found.origin.transaction, expected.origin.transaction);
        EXPECT_TRUE(found.describe({}) == expected.describe({}));
    }
    void expect_conversion(const base::Hash& key, const base::Json& old,
                           const Content& expected) const {
        auto line = make_old_line(key, old);
        line.pop_back();
        expect_content(line, expected);
        expect_content(encrypt(expected), expected);
        EXPECT_TRUE(encrypt(expected).starts_with(line.substr(0, kNameDigits)));
    }

    std::shared_ptr<const jose::DataKeys> keys = make_test_keys('k');
    Origin origin{{base::sha256("transaction")}, {5'000'000'000}};
};

}  // namespace

TEST_F(PrivateLine, returns_the_exact_disclosure_of_any_client) {
    for (const auto* json :
         {R"(["0123456789abcdefghijkA","Zoë"])", R"(["0123456789abcdefghijkA", [1] ])",
          R"(["0123456789abcdefghijkB",1])", R"(["0123456789abcdefghijkAAA",1])",
          R"(["0123456789abcdefghij!A",1])", R"(["0123456789abcdefghijkA" ,1])",
          R"( ["0123456789abcdefghijkA",1])", R"(["0123456789abcdefghijkA",1] )"})
        expect_content(encrypt(make_value(json)), make_value(json));
}

TEST_F(PrivateLine, is_refused_if_any_byte_is_changed_or_its_end_is_missing) {
    const auto line = encrypt(make_value(R"(["0123456789abcdefghijkA","Zoë"])"));
    for (std::size_t at = 0; at < line.size(); ++at) {
        auto changed = line;
        changed[at] = static_cast<char>(changed[at] ^ 1);
        EXPECT_FALSE(Content::decrypt(changed, *keys)) << at;
        EXPECT_FALSE(Content::decrypt(line.substr(0, at), *keys)) << at;
    }
}

TEST_F(PrivateLine, has_the_same_name_and_content_in_both_formats) {
    using base::Json;
    const base::WalletId wallet{base::sha256("wallet")};
    const wire::ReaderId reader{base::sha256("reader")};
    auto value = make_value(R"(["0123456789abcdefghijkA",1])");
    value.copy = Copy{Copy::Kind::deposit, wallet, {7}, reader};
    value.needs_copy = false;
    const auto copy = Json::object(
        {{"confirmed", 7}, {"keeper", wallet.hex()}, {"kind", 2}, {"opener", reader.hex()}});
    expect_conversion(value.id.hash,
                      Json::object({{"copy", copy},
                                    {"disclosure", value.text},
                                    {"only_here", false},
                                    {"received", origin.received.seconds},
                                    {"transaction", origin.transaction.hex()}}),
                      value);
    expect_conversion(base::sha256_of({base::view(value.id.hash), base::view(reader.hash),
                                       base::view(wallet.hash)}),
                      Json::object({{"deposit", "a JWE"},
                                    {"from", wallet.hex()},
                                    {"id", value.id.hex()},
                                    {"reader", reader.hex()},
                                    {"received", origin.received.seconds},
                                    {"transaction", origin.transaction.hex()}}),
                      Content::of_deposit({value.id, origin.transaction, reader, "a JWE"}, wallet,
                                          origin.received));
    expect_conversion(reader.hash, Json::object({{"token", "a JWS"}}),
                      Content::of_token(reader, "a JWS"));
}

}  // namespace private_data
