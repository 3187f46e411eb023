// SPDX-License-Identifier: Apache-2.0
// The parameters with which a request names days, times and their zone.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "api/records/list_parameters.hpp"
#include "lang/utc_offset.hpp"
#include "ledger/state.hpp"
#include "registers/catalog.hpp"
#include "registers/period.hpp"

namespace api {

inline std::optional<registers::Moment> take_moment(ListParameters& parameters,
                                                    const std::string& name) {
    const auto text = parameters.take(name);
    const auto moment = text ? registers::Moment::parse(*text) : std::nullopt;
    if (text && !moment)
        parameters.report('`' + name + "` must be " + registers::kMomentForms + '.');
    return moment;
}

inline std::optional<lang::UtcOffset> take_zone(ListParameters& parameters) {
    const auto minutes = parameters.take_number("utc_offset", -lang::kUtcOffsetMinutesMax,
                                                lang::kUtcOffsetMinutesMax);
    return minutes ? std::optional{lang::UtcOffset{*minutes}} : std::nullopt;
}

/// `named` is the result of `take_zone`.
inline lang::UtcOffset choose_zone(std::optional<lang::UtcOffset> named, const ledger::State& state,
                                   const std::vector<std::string>& collections) {
    return named ? *named
                 : registers::choose_utc_offset(registers::list_registers(state), collections);
}

}  // namespace api
