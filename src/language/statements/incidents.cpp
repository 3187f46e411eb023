// SPDX-License-Identifier: Apache-2.0
#include "statements/incidents.hpp"

#include <utility>

#include "base/loose_json.hpp"
#include "base/time_text.hpp"
#include "registers/period.hpp"

namespace statements {

namespace {

std::string name_incident_kind(const Incident& incident) {
    return incident.is_restore ? "restore" : "failure";
}

}  // namespace

std::optional<Incident> Incident::parse_key(std::string_view key) {
    const auto parts = base::loose::list_texts(base::parse_json(key).value_or(base::Json{}));
    if (parts.size() != 3) return std::nullopt;
    const auto first = registers::Moment::parse(parts[1]);
    const auto last = registers::Moment::parse(parts[2]);
    if (!first || !last) return std::nullopt;
    const Incident incident{parts[0] == "restore", first->first({}), last->last({})};
    return incident.write_key() == key ? std::optional{incident} : std::nullopt;
}

std::string Incident::write_key() const {
    return base::write_json(
        base::Json::Array{name_incident_kind(*this), base::utc_text(began), base::utc_text(ended)});
}

base::Json Incident::make_action(const std::string& description, const std::string& remedy) const {
    auto record = base::Json::object({{"began", base::utc_text(began)},
                                      {"description", description},
                                      {"ended", base::utc_text(ended)},
                                      {"kind", name_incident_kind(*this)}});
    if (!remedy.empty()) record.set("remedy", remedy);
    return base::Json::object(
        {{"action", "create_ledger_incident"}, {"record", std::move(record)}});
}

std::string explain_lost_block(const std::vector<Incident>& incidents, base::Time block) {
    for (const auto& [is_restore, began, ended] : incidents)
        if (is_restore && began <= block && block <= ended)
            return " The ledger records a restore that may have lost the changes from " +
                   base::utc_text(began) + " to " + base::utc_text(ended) +
                   ". That may explain the conflict, but it is only the operator's claim.";
    return {};
}

}  // namespace statements
