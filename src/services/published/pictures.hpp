// SPDX-License-Identifier: Apache-2.0
// A published view shows a file only as a picture.  The record states the type of its file, and
// that decides whether the view lists it.  The bytes decide whether the node serves it.
#pragma once
#include <optional>

#include "api/service_requests.hpp"
#include "base/json.hpp"

namespace published {

/// Returns nullopt unless the value is a revealed file of the type PNG, JPEG or WebP.
std::optional<api::Picture> read_picture(const base::Json& value);

}  // namespace published
