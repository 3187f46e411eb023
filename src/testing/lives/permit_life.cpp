// SPDX-License-Identifier: Apache-2.0
#include "lives/permit_life.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <functional>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "certificates/publication.hpp"
#include "certificates/status_list.hpp"
#include "client/client.hpp"
#include "client/records.hpp"
#include "contract/formats.hpp"
#include "lives/dice.hpp"
#include "lives/world.hpp"
#include "test_node/test_node.hpp"

namespace lives {

using base::Json;
using test_node::TestNode;

namespace {

constexpr int kStepsOfOffice = 20;
constexpr int kRenewedDays = 30;
constexpr const char* kSource = R"(contract office version 1;
collection permits keep history {{
    key id: int; serial?: number {} unique; last?: private date; create, update, erase by clerk;
}}
collection fees {{ key id: string(1..20); create, delete by clerk; }}
certificate "Permit" for permits {{ show id; issue by clerk; }})";

struct Permit {
    std::optional<std::int64_t> last_day;
    bool is_erased = false;
};

/// What a backup holds.
struct Records {
    std::vector<std::function<void(TestNode&)>> writes = {};  // which give the same node again
    std::vector<Permit> permits = {};                         // by key
    std::vector<std::size_t> certified = {};                  // the permit of each certificate
    std::vector<std::string> fees = {};
    std::string column = "last";  // with the last day
    [[nodiscard]] bool is_public() const { return column != "last"; }
};

std::string write_date(std::int64_t day) { return contract::write_date(day).value(); }

class Office {
  public:
    Office(const Dice& dice, std::vector<std::string>& story)
        : pattern_{dice.pick<std::string>("pattern", {"", R"("P-{000}")", R"("{year}-{0}")"})},
          story_{story} {
        story_.push_back("an office numbers its permits as " + (pattern_.empty() ? "1" : pattern_));
        start_node();
        submit(R"({"action":"set_permit_site","url":"https://a.example","name":"A"})", "founder");
        end_certificates_with("last");
        submit(R"({"action":"create_fee","record":{"id":"F098"}})");
        add_permit(dice);
    }

    bool add_permit(const Dice& dice) {
        Permit permit;
        if (dice.chance("ends", 80)) permit.last_day = today() + dice.between("days", 0, 60);
        add_numbered(permit, "");
        return true;
    }

    bool pass_days(const Dice& dice) {
        const std::chrono::days days{dice.between("days", 1, 200)};
        story_.push_back(fmt::format("{} days pass", days.count()));
        write([days](TestNode& node) { node.clock().sleep_for(days); });
        return true;
    }

    /// Takes the steps of the page: it renews a permit, and adds a fee with the next typed key.
    bool press_button(const Dice& dice) {
        const auto key = choose_permit(dice);
        auto& permit = records_.permits[key];
        story_.push_back(fmt::format("a button renews permit {}", key));
        const auto day = compute_renewed_day(key);
        if (day != (permit.last_day ? write_date(*permit.last_day + kRenewedDays) : ""))
            throw BrokenPromise{"a button computes a wrong day", day};
        if (!permit.last_day) return true;
        *permit.last_day += kRenewedDays;
        write_last_day(key);
        records_.fees.push_back(request_next("fees", "id"));
        require_new(fee_keys_, records_.fees.back());
        submit(R"({"action":"create_fee","record":{"id":")" + records_.fees.back() + R"("}})");
        return true;
    }

    bool delete_fee(const Dice& /*dice*/) {
        if (records_.fees.empty()) return false;
        story_.push_back("the clerk deletes " + records_.fees.back());
        submit(R"({"action":"delete_fee","id":")" + records_.fees.back() + R"("})");
        records_.fees.pop_back();
        return true;
    }

    bool certify(const Dice& dice) {
        const auto key = choose_permit(dice);
        const auto& permit = records_.permits[key];
        if (permit.is_erased || permit.last_day.value_or(today()) < today()) return false;
        story_.push_back(fmt::format("the clerk certifies permit {}", key));
        const auto shown = Json::object({{"id", static_cast<std::int64_t>(key)}});
        auto action = Json::object(
            {{"action", "certify_permit"},
             {"id", fmt::format("urn:uuid:{:036}", records_.certified.size())},
             {"record", std::to_string(key)},
             {"link", fmt::format("{:022}.{}", records_.certified.size(), std::string(43, 'A'))},
             {"shows", certificates::ShownContent{shown}.hash()}});
        if (permit.last_day && !records_.is_public() && dice.chance("states", 50))
            action.set("expires", write_date(*permit.last_day));
        submit(base::write_json(action));
        records_.certified.push_back(key);
        return true;
    }

    bool erase_last_day(const Dice& dice) {
        const auto key = choose_permit(dice);
        if (records_.is_public() || !records_.permits[key].last_day) return false;
        story_.push_back(fmt::format("the clerk erases the last day of permit {}", key));
        submit(fmt::format(R"({{"action":"erase_permit","id":{},"erased":["last"]}})", key));
        records_.permits[key] = {.last_day = std::nullopt, .is_erased = true};
        return true;
    }

    bool make_last_day_public(const Dice& /*dice*/) {
        if (records_.is_public()) return false;
        story_.emplace_back("the admin makes the last day public");
        end_certificates_with("");
        edit(design::ConvertColumn{"last", "Old", {.kind = design::Kind::date}});
        records_.column =
            client::request_table(clerk().node, "permits")->lineage.find_successor("last");
        for (std::size_t key = 0; key < records_.permits.size(); ++key)
            if (records_.permits[key].last_day) write_last_day(key);
        edit(design::RemoveColumn{"last"});
        end_certificates_with(records_.column);
        return true;
    }

    bool back_up(const Dice& /*dice*/) {
        story_.emplace_back("the node is backed up");
        backup_ = records_;
        return true;
    }

    /// The clerk then takes the step of *Home*, with the last number that she finds on paper.
    bool restore(const Dice& /*dice*/) {
        if (!backup_) return false;
        story_.emplace_back("the node is restored");
        const auto now = clerk().node.clock().now();
        const bool loses_numbers = backup_->permits.size() < records_.permits.size();
        records_ = *std::exchange(backup_, std::nullopt);
        start_node();
        for (const auto& again : records_.writes) again(*node_);
        const std::chrono::seconds lost{now.seconds - clerk().node.clock().now().seconds};
        write([lost](TestNode& node) { node.clock().sleep_for(lost); });
        fee_keys_.clear();
        if (!loses_numbers) return true;
        serials_.erase(last_serial_);
        add_numbered({}, last_serial_);
        return true;
    }

    void check_certificates() const {
        if (records_.certified.empty()) return;
        certificates::SiteDirectory site{node_->path_of("site"), ""};
        const auto declared = certificates::DeclaredCertificate::request_all(clerk().node);
        certificates::Publication(clerk().node, &clerk().key, site)
            .write(certificates::find_sites(clerk().node, declared, ""));
        const auto statuses = certificates::read_statuses(site.read("status-permits.jwt"));
        const auto listed = clerk().node.get("/v1/records/permits_certificates?limit=100");
        for (const Json& row : client::list_of(listed, "records")) {
            const Json& value = client::member_of(row, "value");
            const auto key = client::text_of(value, "record");
            if (records_.permits.at(std::stoul(key)).is_erased &&
                statuses.at(client::number_of(value, "index")) == certificates::TokenStatus::valid)
                throw BrokenPromise{"an erasure makes a certificate valid", "permit " + key};
        }
    }

  private:
    void start_node() {
        node_ = std::make_unique<TestNode>(test_node::Register{
            fmt::format(kSource, pattern_),
            {{"alice", {"clerk", "reads_permits", "reads_permits_certificates"}}}});
    }
    [[nodiscard]] const test_node::User& clerk() const { return node_->user("alice"); }
    [[nodiscard]] std::int64_t today() const {
        return lang::UtcOffset{}.day_of(clerk().node.clock().now());
    }
    [[nodiscard]] std::size_t choose_permit(const Dice& dice) const {
        const int count = static_cast<int>(records_.permits.size());
        return static_cast<std::size_t>(dice.between("permit", std::max(0, count - 3), count - 1));
    }

    void write(std::function<void(TestNode&)> action) {
        action(*node_);
        records_.writes.push_back(std::move(action));
    }
    void submit(const std::string& action, const char* user = "alice") {
        write([=](TestNode& node) { node.user(user).submit('[' + action + ']', "number_jump"); });
    }
    void edit(const design::Change& change) {
        write([change](TestNode& node) {
            node.user("founder").change_register("office", {{"permits", change}},
                                                 "values_unconverted");
        });
    }
    void end_certificates_with(const std::string& column) {
        edit(design::SetCertificate{"Permit", {"id"}, {"clerk"}, {}, column});
    }
    void write_last_day(std::size_t key) {
        const auto file = fmt::format("id,{}\n{},{}\n", records_.column, key,
                                      write_date(records_.permits[key].last_day.value()));
        write([file](TestNode& node) {
            if (const auto fault =
                    node.user("alice")
                        .import_table("permits", file, {}, {}, {.allows_revert = true})
                        .at(0)
                        .fault)
                throw BrokenPromise{"a last day is refused", fault->code};
        });
    }

    /// Without `typed`, the contract must give the number that the node has announced.
    void add_numbered(const Permit& permit, const std::string& typed) {
        const auto key = static_cast<std::int64_t>(records_.permits.size());
        auto record = Json::object({{"id", key}});
        if (permit.last_day) record.set(records_.column, write_date(*permit.last_day));
        if (!typed.empty())
            record.set("serial", pattern_.empty() ? base::parse_json(typed).value() : Json{typed});
        const auto expected = typed.empty() ? request_next("permits", "serial") : typed;
        story_.push_back(fmt::format("the clerk adds permit {} as {}", key, expected));
        submit(base::write_json(Json::object({{"action", "create_permit"}, {"record", record}})));
        records_.permits.push_back(permit);
        const auto stored = clerk().node.get(fmt::format("/v1/state/permits/{}", key));
        last_serial_ = pattern_.empty() ? std::to_string(client::number_of(stored, "serial"))
                                        : client::text_of(stored, "serial");
        if (last_serial_ != expected)
            throw BrokenPromise{"the next number is not the announced one", last_serial_};
        require_new(serials_, last_serial_);
    }

    static void require_new(std::set<std::string>& given, const std::string& number) {
        if (!given.insert(number).second) throw BrokenPromise{"a number is given twice", number};
    }
    [[nodiscard]] std::string request_next(const std::string& table, const char* column) const {
        const auto body = fmt::format(R"({{"column":"{}","count":1}})", column);
        const auto answer = clerk().node.post("/v1/identifiers/" + table, body);
        return client::texts_of(answer, "next").at(0);
    }
    [[nodiscard]] std::string compute_renewed_day(std::size_t key) const {
        const auto body =
            fmt::format(R"({{"collection":"permits","keys":["{0}"],"formulas":[{{"collection":)"
                        R"("permits","column":"{1}","source":"{1} + {2}"}}]}})",
                        key, records_.column, kRenewedDays);
        const auto lines =
            clerk().node.send("POST", "/v1/design/values", {"application/json", body}).body;
        const auto last = lines.substr(lines.rfind('\n', lines.size() - 2) + 1);
        const auto answer = client::member_of(base::parse_json(last).value(), "values");
        const auto& values = client::list_of(client::list_of(answer, "records").at(0), "values");
        return base::loose::text_or_empty(values.at(0), "value");
    }

    std::string pattern_;
    std::vector<std::string>& story_;
    std::unique_ptr<TestNode> node_;
    Records records_;
    std::optional<Records> backup_;
    std::set<std::string> serials_;   // also those of records that a restore has lost
    std::set<std::string> fee_keys_;  // since the last restore, because a person types such keys
    std::string last_serial_;
};

struct OfficeStep {
    const char* name;
    bool (Office::*run)(const Dice&);
    int weight;
};

constexpr std::array kOfficeSteps{
    OfficeStep{"give a number of the office", &Office::add_permit, 4},
    OfficeStep{"let a permit age", &Office::pass_days, 2},
    OfficeStep{"press a button", &Office::press_button, 3},
    OfficeStep{"delete the last fee", &Office::delete_fee, 2},
    OfficeStep{"certify a permit", &Office::certify, 4},
    OfficeStep{"erase a last day", &Office::erase_last_day, 2},
    OfficeStep{"make a column public", &Office::make_last_day_public, 1},
    OfficeStep{"back up", &Office::back_up, 1},
    OfficeStep{"restore", &Office::restore, 2}};

}  // namespace

void run_permit_life(const Plan& plan, Outcome& outcome) {
    const auto dice = Dice{plan.seed}.about("office");
    Office office{dice, outcome.story};
    for (int number = kStepsPerLife; number < kStepsPerLife + kStepsOfOffice; ++number) {
        outcome.steps_begun = number + 1;
        if (plan.omitted_steps.contains(number)) continue;
        const auto step_dice = dice.about(fmt::format("step {}", number));
        const auto& step = step_dice.pick_by_weight("kind", kOfficeSteps);
        if (!(office.*step.run)(step_dice)) continue;
        ++outcome.applied[step.name];
        office.check_certificates();
    }
}

}  // namespace lives
