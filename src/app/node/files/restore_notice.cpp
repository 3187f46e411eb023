// SPDX-License-Identifier: Apache-2.0
#include "node/files/restore_notice.hpp"

#include <algorithm>
#include <cstddef>
#include <string>

#include "base/time_text.hpp"
#include "statements/incidents.hpp"

namespace node {

namespace {

constexpr const char* kRestoreNoticeFile = "restore_notice";
constexpr std::size_t kRestoreNoticeBytesMax = 65'536;

std::string write_restore_key(const api::RestoreInfo& period) {
    return statements::Incident{true, period.began, period.ended}.write_key();
}

}  // namespace

RestoreNotice::RestoreNotice(const store::DataDir& dir, const logging::Logger& log)
    : dir_{dir}, log_{log} {
    const auto key = dir.read_file(kRestoreNoticeFile, kRestoreNoticeBytesMax);
    if (!key) return;
    if (const auto incident = statements::Incident::parse_key(*key))
        period_ = {incident->began, incident->ended};
    else
        log_.write("damaged",
                   "The file restore_notice is damaged. Record the restore with `jotchain "
                   "incident --restore --from TIME`, and delete the file.",
                   base::Json::object(), logging::Level::warning);
}

void RestoreNotice::open(const chain::ValidBlock& last, base::Time now) {
    api::RestoreInfo doubted{last.header().iat, std::max(now, last.header().iat)};
    if (period_) doubted.began = std::min(doubted.began, period_->began);
    dir_.write_file(kRestoreNoticeFile, write_restore_key(doubted), 0600);
    period_ = doubted;
    log_.write("log",
               "The restore may have lost the changes since " + base::utc_text(doubted.began) +
                   ". `jotchain status` says what to do.",
               base::Json::object(), logging::Level::warning);
}

void RestoreNotice::close_if_recorded(const engine::View& view) {
    if (!period_ || !view.final->state.get({statements::kIncidents, write_restore_key(*period_)}))
        return;
    dir_.remove_file(kRestoreNoticeFile);
    period_.reset();
}

}  // namespace node
