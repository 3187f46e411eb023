// SPDX-License-Identifier: Apache-2.0
// A contract whose actions can conflict, for tests of splits.
#pragma once
#include <string>
#include <string_view>

#include "base/json.hpp"

namespace testnet {

inline constexpr std::string_view kTicketsSource = R"(
type Ticket { author: string(1..20); remark: string(0..20); added: int; }
collection tickets: Ticket;
collection counts: int;
action add_ticket(author: string(1..20)) {
    let number = 1;
    if (exists(counts["tickets"])) { number = counts["tickets"] + 1; }
    counts["tickets"] = number;
    tickets["T" + text(number)] = { author, remark: "", added: time };
}
action claim_ticket(ticket: string(1..20), author: string(1..20)) {
    require(!exists(tickets[ticket]), "this ticket exists");
    tickets[ticket] = { author, remark: "", added: time };
}
action remark_on(ticket: string(1..20), remark: string(1..20)) {
    require(exists(tickets[ticket]), "no such ticket");
    tickets[ticket].remark = remark;
}
)";

/// The ticket gets the next of the keys T1, T2 and so on.
inline base::Json add_ticket(const std::string& author) {
    return base::Json::object({{"action", "add_ticket"}, {"author", author}});
}
inline base::Json claim_ticket(const std::string& ticket, const std::string& author) {
    return base::Json::object({{"action", "claim_ticket"}, {"author", author}, {"ticket", ticket}});
}
inline base::Json remark_on(const std::string& ticket, const std::string& remark) {
    return base::Json::object({{"action", "remark_on"}, {"ticket", ticket}, {"remark", remark}});
}

}  // namespace testnet
