// SPDX-License-Identifier: Apache-2.0
// What arrives in a tunnel: the header of the upgrade, and the frames.  Frames give the same stream
// however their bytes are cut.
#include <string>

#include "fuzz.hpp"
#include "http/upgrade_reply.hpp"
#include "tunnel/frames.hpp"

namespace {

void check_frames(tunnel::Side side, std::string_view input) {
    std::string whole;
    const bool is_open = tunnel::Frames{side}.receive(input, whole);
    CHECK(whole.size() <= input.size());
    tunnel::Frames frames{side};
    std::string split;
    const auto cut = input.size() / 2;
    CHECK(is_open == (frames.receive(input.substr(0, cut), split) &&
                      frames.receive(input.substr(cut), split)));
    CHECK(!is_open || split == whole);
    // A client must mask its frames, so it answers an empty ping of two bytes with six.
    const std::size_t growth = side == tunnel::Side::client ? 3 : 1;
    CHECK(frames.count_output() <= (growth * input.size()) + 16);
}

}  // namespace

FUZZ(input) {
    const auto status = http::read_upgrade_status(input, "key");
    CHECK(status == 0 || (status >= 100 && status <= 999));
    CHECK(status != 101 || input.contains(api::accept_websocket_key("key")));
    for (const auto side : {tunnel::Side::client, tunnel::Side::server}) check_frames(side, input);
}
