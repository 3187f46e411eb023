// SPDX-License-Identifier: Apache-2.0
#include "api/access/peer_route.hpp"

#include <gtest/gtest.h>

#include <string>

#include "chain/test_network.hpp"
#include "engine/peers/peer_wallets.hpp"
#include "wire/tunnels.hpp"

namespace api {

TEST(PeerRoute, a_request_costs_at_most_one_check_of_a_signature) {
    chain::TestNetwork net;
    engine::View view;
    view.genesis = net.chain->genesis();
    view.tip = net.chain->tip();
    view.now = {chain::kStart + 100};
    NodeInfo info;
    info.tunnel_origins = {"https://a.example.org", "https://b.example.org",
                           "https://b.example.org"};
    const auto sign = [&](const std::string& who, const std::string& origin) {
        engine::LinkSigner signer{net.signer(who), net.network(), wire::hash_pass_origin(origin)};
        return wire::kPassScheme + signer.renew(view.now).value();
    };
    const auto expect = [&](const std::string& pass, bool is_valid, int checks,
                            const std::string& query = "") {
        Request request{"GET", wire::kPeerPath, query, "", "198.51.100.1", "b.example.org"};
        request.websocket_key = "dGhlIHNhbXBsZSBub25jZQ==";
        request.authorization = pass;
        jose::Verifier verifier;
        EXPECT_EQ(admit_tunnel(request, view, info, verifier).value().wallet.has_value(), is_valid);
        EXPECT_EQ(verifier.count(), checks) << pass;
    };
    const auto valid = sign("alice", "https://b.example.org");
    const auto of_bob = sign("bob", "https://b.example.org");
    expect(valid, true, 1);
    expect(valid.substr(0, valid.rfind('.')) + of_bob.substr(of_bob.rfind('.')), false, 1);
    expect("", false, 0);
    expect(sign("alice", "https://c.example.org"), false, 0);
    expect(sign("carol", "https://b.example.org"), false, 0);
    expect(valid, false, 0, "trial=true");
}

}  // namespace api
