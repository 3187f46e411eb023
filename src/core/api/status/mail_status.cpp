// SPDX-License-Identifier: Apache-2.0
#include "api/status/mail_status.hpp"

namespace api {

std::string mail_advice(const MailInfo& mail) {
    if (!mail.problem.empty()) return "The node cannot send mail. " + mail.problem;
    if (mail.refused == 0) return {};
    return "The mail server has not accepted the daily mail for " + std::to_string(mail.refused) +
           (mail.refused == 1 ? " person" : " people") + ". The log says for whom, and why.";
}

base::Json mail_status(const MailInfo& mail) {
    auto status = base::Json::object({{"sent", mail.sent}, {"subscribers", mail.subscribers}});
    if (mail.is_failing()) status.set("problem", mail_advice(mail));
    return status;
}

}  // namespace api
