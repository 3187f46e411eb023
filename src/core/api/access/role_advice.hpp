// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace api {

/// Follows each refusal of a write that names a missing role.  Like those, it has no full stop.
inline constexpr const char* kWhoGivesRoles =
    "The admins give roles, and a manager gives them to the staff of an organisation";

}  // namespace api
