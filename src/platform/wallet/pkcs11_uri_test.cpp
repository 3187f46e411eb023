// SPDX-License-Identifier: Apache-2.0
#include "wallet/pkcs11_uri.hpp"

#include <gtest/gtest.h>

#include "wallet/error.hpp"

namespace {

using wallet::Pkcs11Uri;

TEST(Pkcs11Uri, decodes_its_attributes) {
    const Pkcs11Uri uri{"pkcs11:token=Main%20office;id=%00%fF;type=private?module-path=/a%26b.so"};
    EXPECT_EQ(uri.find("token"), "Main office");
    EXPECT_EQ(uri.find("id"), std::string("\0\xff", 2));
    EXPECT_EQ(uri.find("module-path"), "/a&b.so");
    EXPECT_EQ(uri.find("object"), std::nullopt);
    EXPECT_EQ(uri.pin_file(), "");
    for (const char* source : {"/pin", "file:/pin", "file:///pin"})
        EXPECT_EQ(Pkcs11Uri{uri.text() + "&pin-source=" + source}.pin_file(), "/pin");
}

TEST(Pkcs11Uri, refuses_what_is_malformed_or_could_match_another_key) {
    for (const char* path :
         {"", "token=t", "object=o", "token=t;object=", "token=t;object", "token=t;;object=o",
          "token=t;object=o;object=p", "token=t;object=o;colour=red", "token=t;id=%",
          "token=t;id=%1", "token=t;id=%1g", "token=t;id=%-1", "token=t;object=%00",
          "token=t;object=o;type=cert"})
        EXPECT_THROW(Pkcs11Uri{std::string{"pkcs11:"} + path + "?module-path=/m"}, wallet::Error)
            << path;
    for (const char* query :
         {"", "module-path=m", "module-path=/m%00", "module-path=/m&pin-value=1",
          "module-path=/m&pin-source=|/program", "module-path=/m&pin-source=file://host/pin"})
        EXPECT_THROW(Pkcs11Uri{std::string{"pkcs11:token=t;object=o?"} + query}, wallet::Error)
            << query;
    EXPECT_THROW(Pkcs11Uri{"token=t;object=o?module-path=/m"}, wallet::Error);
    EXPECT_THROW(Pkcs11Uri{"pkcs11:token=t;object=o?module-path=/" + std::string(2048, 'm')},
                 wallet::Error);
}

}  // namespace
