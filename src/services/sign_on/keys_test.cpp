// SPDX-License-Identifier: Apache-2.0
#include "sign_on/keys.hpp"

#include <gtest/gtest.h>

namespace sign_on {

// A separate program has computed these ids from docs/SPEC.md.  If they change, everyone loses
// their wallet.
TEST(Keys, follow_from_the_data_key_the_network_and_the_account) {
    const std::shared_ptr<const jose::DataKeys> data_keys{
        new jose::DataKeys{jose::Secret{std::string(32, 'k')}, jose::Secret{std::string{}}}};
    Keys keys{data_keys, base::NetworkId{}};
    EXPECT_EQ(base::text(wallet_of(keys.of_manager())),
              "C1W2IlbSLGjUqv5e2TNmdPYZ9B16BheGUyRXOVTd-vk");
    EXPECT_EQ(base::text(wallet_of(*keys.of_person(subject_of("https://id.example", "anna")))),
              "hY-AHYIXQCtqgbgB_Q_jIwcmv01Y2rFXHfypZd1dhXg");
    EXPECT_NE(keys.for_tickets().bytes, keys.for_sessions().bytes);
}

}  // namespace sign_on
