// SPDX-License-Identifier: Apache-2.0
// The endpoints with which staff list, preview and switch published views and forms.
#pragma once
#include <optional>

#include "api/records/queries.hpp"
#include "log/logger.hpp"
#include "published/availability.hpp"
#include "published/catalog.hpp"
#include "published/publication.hpp"
#include "published/selection.hpp"

namespace published {

/// Returns 403 unless the caller may preview views and switch them on.
std::optional<api::Response> refuse_non_manager(const api::Caller& caller,
                                                const engine::View& node);

api::Response answer_list(const api::Caller& caller, const engine::View& node,
                          const Availability& availability, const Offers& offers);
/// What the node reads for it goes into the log of reads.
api::Response answer_preview(const api::Caller& caller, const ViewName& name,
                             const Selection& selection, api::Queries& queries,
                             const engine::View& node);
/// Waits for the disk.
api::Response answer_switch(const api::Request& request, const engine::View& node,
                            const Offers& offers, const logging::Logger& log);

}  // namespace published
