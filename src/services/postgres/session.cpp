// SPDX-License-Identifier: Apache-2.0
#include "postgres/session.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <utility>

#include "chain/genesis.hpp"
#include "postgres/typed_views.hpp"

namespace postgres {

using base::Json;

namespace {

std::string describe_seconds(std::int64_t seconds) {
    if (seconds < 120) return fmt::format("{} s", seconds);
    if (seconds < 2 * 3'600) return fmt::format("{} min", seconds / 60);
    return fmt::format("{} h", seconds / 3'600);
}

}  // namespace

Session::Session(const Options& options, Log log, const std::stop_token& stop)
    : log_{std::move(log)},
      database_{options.url, Connection::Access::write, stop},
      blocks_{database_, options.commit_blocks} {
    if (options.has_private_values) private_values_.emplace(database_);
    backfill_.emplace(blocks_.height(), Clock::now());
}

bool Session::step(const engine::View& view) {
    if (private_values_ || chain::is_closed(*view.genesis)) database_.require_protection();
    const auto& final = *view.final;
    if (final.first_height().value > 0) {
        log_once({"replication_waits", "This node has started from a snapshot. The replication "
                                       "begins when it has validated all blocks."});
        return false;
    }
    // While the node downloads blocks, only whole segments are written.
    const bool is_synchronised = is_node_synchronised(view);
    const bool is_whole = is_synchronised || final.segments.complete_id;
    const base::Height last{is_whole ? final.height().value : final.segments.first.value - 1};
    write_blocks(view, last);
    if (blocks_.height() > final.height()) {
        // Views and private values must not return to an older state.
        log_once({"replication_waits",
                  fmt::format("The database has blocks up to {}. The replication continues when "
                              "they are final for this node.",
                              blocks_.height().value)});
        return false;
    }
    if (blocks_.height().value < 0) return last.value >= 0;
    if (views_due_ && *views_due_ <= Clock::now()) update_views(final);
    if (is_synchronised && private_values_ && view.private_values) update_private_values(view);
    if (blocks_.height() < last) return true;
    if (is_synchronised && backfill_) end_backfill();
    return false;
}

/// Peers can lie about their height, so a recent block or a pause count too.  A wrong answer costs
/// only speed.
bool Session::is_node_synchronised(const engine::View& view) {
    constexpr std::int64_t kRecentSeconds = 60;
    constexpr std::chrono::seconds kPause{10};
    const auto& tip = *view.tip;
    if (std::exchange(last_tip_, tip.height()) != tip.height() || view.is_downloading)
        last_tip_change_ = Clock::now();
    is_synchronised_ = is_synchronised_ ||
                       (view.ready_peers > 0 && tip.height() >= view.best_peer_height) ||
                       view.now.seconds - tip.header().iat.seconds < kRecentSeconds ||
                       Clock::now() - last_tip_change_ > kPause;
    return is_synchronised_;
}

void Session::write_blocks(const engine::View& view, base::Height last) {
    const auto written = blocks_.advance(view.final, last);
    if (written.blocks == 0) return;
    if (written.changes_functions) views_due_ = Clock::now();
    const auto height = blocks_.height();
    log_({"replicated", fmt::format("wrote the blocks up to {} to PostgreSQL", height.value),
          backfill_ ? LogLine::Level::debug : LogLine::Level::info,
          Json::object({{"blocks", written.blocks}, {"height", height.value}})});
    if (!backfill_) return;
    const auto goal = is_synchronised_ ? last : std::max(last, view.best_peer_height);
    if (const auto report = backfill_->report(height, goal, Clock::now()))
        log_({"backfill",
              fmt::format("backfill: block {} of {} ({} %), about {} left", height.value,
                          goal.value, report->percent, describe_seconds(report->seconds_left)),
              LogLine::Level::info,
              Json::object({{"goal", goal.value},
                            {"height", height.value},
                            {"seconds_left", report->seconds_left}})});
}

void Session::end_backfill() {
    if (create_part(database_, SchemaPart::indexes))
        database_.execute(
            "ANALYZE jotchain.blocks, jotchain.transactions, jotchain.versions, jotchain.records");
    backfill_.reset();
    if (!private_values_ && has_part(database_, SchemaPart::private_values))
        log_({"private_values_left",
              "The database has tables for private values, but without --private no deletion "
              "reaches them. Pass --private, or drop the schema jotchain_private.",
              LogLine::Level::warning});
    const auto height = blocks_.height().value;
    log_({"following",
          fmt::format("PostgreSQL has all final blocks, up to {}, and its indexes", height),
          LogLine::Level::info, Json::object({{"height", height}})});
}

void Session::update_views(const chain::ValidBlock& final) {
    constexpr std::chrono::minutes kRetry{1};
    views_due_.reset();
    for (const auto& [collection, table] : find_collection_types(final)) {
        try {
            update_view(database_, collection, *table, ViewKind::without_private);
            if (private_values_) update_view(database_, collection, *table, ViewKind::with_private);
        } catch (const DatabaseError& error) {
            if (error.state().empty()) throw;
            views_due_ = Clock::now() + kRetry;
            log_({"view_outdated",
                  fmt::format("The view of {} cannot get the columns of the current contract. {}. "
                              "Drop your own views that use it. The next attempt is in a minute.",
                              collection, error.what()),
                  LogLine::Level::warning, Json::object({{"collection", collection}})});
        }
    }
}

void Session::update_private_values(const engine::View& view) {
    private_values_->update(view);
    if (!private_values_->vacuum())
        log_once({"vacuum_waits",
                  "Deleted private values are still in the files of PostgreSQL, because an older "
                  "transaction is open. The replication tries again until it has ended. "
                  "pg_stat_activity shows it.",
                  LogLine::Level::warning});
}

void Session::log_once(LogLine line) {
    if (std::exchange(last_line_, line.text) != line.text) log_(std::move(line));
}

}  // namespace postgres
