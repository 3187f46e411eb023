// SPDX-License-Identifier: Apache-2.0
#include "mail/mail_service.hpp"

#include <chrono>
#include <ctime>
#include <future>
#include <system_error>
#include <utility>

#include "api/status/health.hpp"
#include "api/status/mail_status.hpp"
#include "api/status/waiting_views.hpp"
#include "base/loose_json.hpp"
#include "chain/genesis.hpp"
#include "contract/formats.hpp"
#include "mail/letters.hpp"
#include "mail/password.hpp"
#include "os/whole_file.hpp"
#include "private_data/snapshot.hpp"
#include "registers/catalog.hpp"
#include "store/restored_files.hpp"
#include "store/small_file.hpp"

namespace mail {

namespace loose = base::loose;
using base::Json;

namespace {

LocalTime read_local_time() {
    const auto now = std::chrono::system_clock::to_time_t(std::chrono::system_clock::now());
    std::tm parts{};
    localtime_r(&now, &parts);
    return {{now}, parts.tm_gmtoff};
}

std::string find_view_label(const ledger::State& state, const Waiting& waiting,
                            const std::string& language) {
    const auto owner = registers::find_owning_register(state, waiting.collection);
    const auto* view = owner->find_view(waiting.collection, waiting.view);
    return view == nullptr ? waiting.view : view->labels.choose(language, waiting.view);
}

/// `answer` is that of api::count_waiting.
std::vector<Waiting> list_waiting(const Json& answer, const ledger::State& state,
                                  const std::string& language) {
    std::vector<Waiting> views;
    for (const Json& item : loose::items_or_none(loose::member_or_null(answer, "views"))) {
        Waiting one{loose::text_or_empty(item, "collection"),
                    loose::text_or_empty(item, "name"),
                    {},
                    loose::number_or(item, "count", 0)};
        if (one.count == 0) continue;
        one.label = find_view_label(state, one, language);
        views.push_back(std::move(one));
    }
    return views;
}

}  // namespace

MailService::MailService(Settings settings, NodeAccess node)
    : settings_{std::move(settings)}, node_{std::move(node)} {
    if (!settings_.mistake.empty()) {
        give_up(settings_.mistake);
        return;
    }
    if (!settings_.password_file_problem.empty()) warn(settings_.password_file_problem);
    try {
        keep_password(settings_, node_.home);
    } catch (const std::system_error& error) {
        warn(std::string{"The node cannot keep the mail password for its backups: "} +
             error.what());
    }
    const auto path = node_.home + '/' + kSubscribersFile;
    try {
        subscriptions_.emplace(
            os::read_file(path, kSavedBytesMax).value_or(""),
            [path](const std::string& text) { store::write_small_file(path, text); });
    } catch (const std::system_error& error) {
        give_up("It cannot read its file mail.txt: " + error.code().message() +
                ". Restore or delete the file, and start the node again.");
        return;
    }
    mailer_.emplace(*subscriptions_, static_cast<MailerHost&>(*this), settings_.hour, node_.log);
    info_.set(std::make_shared<api::MailInfo>(mailer_->info()));
    worker_.start(
        {"mail", [this](const std::stop_token& stop) { return run_round(stop); },
         [this](const std::string& problem) { warn("The node cannot send mail: " + problem); }});
}

void MailService::warn(const std::string& text) const {
    node_.log.write("mail_fails", text, Json::object(), logging::Level::warning);
}

void MailService::give_up(const std::string& problem) {
    info_.set(std::make_shared<api::MailInfo>(api::MailInfo{.problem = problem}));
    warn(api::mail_advice(info()));
}

api::Response MailService::answer(api::WorkerRequest what, const api::Request& request,
                                  base::Time now) {
    if (!subscriptions_)
        return api::problem(500, "Internal Server Error", api::mail_advice(info()));
    const auto& wallet = request.caller.wallet;
    auto response = answer_mail_request(
        {what, request, now, wallet && has_right(*wallet), !info().problem.empty()},
        &*subscriptions_);
    if (request.method == "POST") worker_.wake();
    return response;
}

os::Worker::Pause MailService::run_round(const std::stop_token& stop) {
    stop_ = stop;
    const bool is_paused = store::is_paused(node_.home + '/' + kSubscribersFile);
    const bool has_more = !is_paused && mailer_->step(read_local_time());
    auto latest = mailer_->info();
    if (is_paused)
        latest.problem = "The mail is paused, because the node was restored. Unless the restore is "
                         "only a trial, run `jotchain mail confirm`.";
    info_.set(std::make_shared<api::MailInfo>(std::move(latest)));
    return {{}, std::chrono::seconds{has_more ? 0 : 1}};
}

bool MailService::is_current() {
    const auto view = node_.view.get();
    // The only mail of the day would lack the views that need private values.
    if (const auto& values = view->private_values;
        values && !values->is_current && values->has_just_started)
        return false;
    return api::is_current(*view, *node_.info.get());
}

bool MailService::has_right(const base::WalletId& wallet) {
    return may_get_mail(node_.view.get()->tip->state, wallet, node_.key);
}

/// Returns null after a stop, because the read model may then never answer.
Json MailService::ask_read_model(const api::Request& request, api::Query query) {
    const auto promise = std::make_shared<std::promise<api::Response>>();
    auto response = promise->get_future();
    node_.lists->ask(request, std::move(query),
                     [promise](api::Response answer) { promise->set_value(std::move(answer)); });
    while (response.wait_for(std::chrono::milliseconds{100}) != std::future_status::ready)
        if (is_stopping()) return {};
    return base::parse_json(response.get().body).value_or(Json{});
}

std::expected<std::optional<Letter>, std::string> MailService::write(const Recipient& recipient,
                                                                     std::int64_t day) {
    const auto view = node_.view.get();
    const Letters letters{recipient.language, chain::network_name(*view->genesis),
                          settings_.node_url};
    if (!recipient.code.empty()) return letters.write_code(recipient.code);
    api::Request request;
    request.caller.wallet = recipient.wallet;
    request.caller.scopes = {"private"};  // the roles of the wallet still decide
    const auto answer = ask_read_model(
        request, api::count_waiting(request.caller, contract::write_date(day).value()));
    if (answer.find("views") == nullptr)
        return std::unexpected{"It cannot count what waits. " +
                               loose::text_or_empty(answer, "detail")};
    const auto views = list_waiting(answer, view->tip->state, recipient.language);
    const auto person = ledger::find_wallet(view->tip->state, recipient.wallet);
    // The status reports an inbox that fails, and the views should not wait for it.
    const auto counts = ask_read_model(
        request, inbox::make_query(*node_.entries, api::InboxRequest::count, request));
    std::int64_t entries = 0;
    for (const Json& form : loose::items_or_none(loose::member_or_null(counts, "forms")))
        entries += loose::number_or(form, "count", 0);
    if (is_stopping()) return std::unexpected{"The node is stopping."};
    if ((views.empty() && entries == 0) || !person) return std::nullopt;
    return letters.write_daily(person->name, views, entries);
}

std::optional<http::SmtpFailure> MailService::send(const std::string& address,
                                                   const Letter& letter) {
    const auto message = write_message(settings_.sender, address, letter, read_local_time().time);
    const auto server = add_password(settings_, node_.home);
    if (!server) return server.error();
    return http::send_mail(*server, settings_.sender, address, message, stop_);
}

std::optional<http::SmtpFailure> MailService::check_server() {
    const auto server = add_password(settings_, node_.home);
    if (!server) return server.error();
    return http::check_smtp_server(*server, stop_);
}

}  // namespace mail
