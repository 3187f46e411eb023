// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <utility>
#include <variant>

#include "api/endpoints.hpp"
#include "base/overloaded.hpp"
#include "engine/event.hpp"

namespace node {

/// Returns the event with which the engine gets a command of the API.
inline engine::Event to_event(engine::Ticket ticket, api::Command command) {
    const auto submit = [ticket](api::SubmitToken& request) -> engine::Event {
        return engine::TokenSubmitted{ticket, std::move(request.token),
                                      std::move(request.disclosures),
                                      std::move(request.find_doubts)};
    };
    const auto export_blocks = [ticket](const api::ExportBlocks& request) -> engine::Event {
        return engine::ExportRequested{ticket, request.from, request.to};
    };
    return std::visit(base::Overloaded{submit, export_blocks}, command);
}

}  // namespace node
