// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>

namespace api {

/// A request to an endpoint below /v1/sign-on.  `sign_on::Service` answers it.
enum class SignOnRequest : std::uint8_t {
    begin,
    finish,
    renew,
    confirm,
    link,
    end,
    sign,
    token,
    take_over,
    approve,
    decline,
    describe,
};

}  // namespace api
