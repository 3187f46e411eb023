// SPDX-License-Identifier: Apache-2.0
// Neither the page nor the node is trusted here: either can send any request.  So the command
// builds each transaction and certificate itself, from exactly what it has shown to the user.
#include "programs/jotchain/commands/access/browser_login.hpp"

#include <poll.h>
#include <termios.h>
#include <unistd.h>

#include <csignal>

#include "api/access/browser_sessions.hpp"
#include "certificates/certificate_draft.hpp"
#include "client/client.hpp"
#include "client/organisations/value_readers.hpp"
#include "client/sign_in.hpp"
#include "client/transactions.hpp"
#include "client/wallets/page_connection.hpp"
#include "launch/redirect_file.hpp"
#include "ledger/actions.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

/// Reads the answers of the user without blocking, because the node must hear from the command.
class AnswerReader {
  public:
    AnswerReader() {
        struct sigaction action{};
        action.sa_handler = [](int) { is_closed_ = 1; };
        action.sa_flags = static_cast<int>(SA_RESETHAND);  // the second signal ends the process
        for (const int number : {SIGINT, SIGTERM, SIGHUP}) ::sigaction(number, &action, nullptr);
    }

    /// Returns true after a signal, and at the end of the input.
    [[nodiscard]] static bool is_closed() { return is_closed_ != 0; }

    /// Returns nullopt if no line is complete within half a second.
    std::optional<std::string> read_line() {
        constexpr std::size_t kLineBytesMax = 80;
        while (const auto c = read_byte(500)) {
            if (*c == '\n') return std::exchange(line_, {});
            if (line_.size() < kLineBytesMax) line_ += *c;
        }
        return std::nullopt;
    }

    /// A yes that was typed before a question must not answer it.
    void discard_input() {
        ::tcflush(STDIN_FILENO, TCIFLUSH);
        while (read_byte(0)) continue;
        line_.clear();
    }

  private:
    static std::optional<char> read_byte(int timeout_ms) {
        pollfd input{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0};
        if (is_closed() || ::poll(&input, 1, timeout_ms) <= 0) return std::nullopt;
        if (char c = 0; ::read(STDIN_FILENO, &c, 1) == 1) return c;
        is_closed_ = 1;
        return std::nullopt;
    }

    static inline volatile std::sig_atomic_t is_closed_ = 0;
    std::string line_;
};

/// Prints the actions and the question.  Throws RefusedError if the user could not tell from the
/// text what they do.
void show_requested_actions(const Json::Array& actions, const std::vector<std::string>& readers) {
    if (base::write_json(actions).size() > api::kSigningRequestBytesMax)
        throw RefusedError{"The actions are larger than 8 KiB. Use `jotchain submit`."};
    std::string names;
    for (const Json& action : actions) {
        const auto* name =
            action.find("action") == nullptr ? nullptr : action.find("action")->string();
        if (name == nullptr || !(contract::is_name(*name) || ledger::find_protocol_action(*name)))
            throw RefusedError{
                "An action must be a JSON object with its name in the member `action`."};
        // Their arguments are tokens and ids, in which a page could hide a new key for the wallet.
        if (ledger::find_protocol_action(*name))
            throw RefusedError{
                "A page cannot submit " + *name +
                ", which is an action of the protocol. Use the commands of jotchain for it."};
        if (*name == "issue_certificate" || *name == "continue_certificate")
            throw RefusedError{"A page cannot submit " + *name +
                               ", because you could not read its credential. Open the student and "
                               "choose Certificate."};
        names.append(names.empty() ? "" : ", ").append(*name);
    }
    print("\nThe page wants to submit this transaction:");
    for (const Json& action : actions) print("  " + base::write_json(action));
    for (const auto& sentence : readers) print(sentence);
    // The question repeats the names, because a long action can push others off the screen.
    print("Sign " + names + "? Type yes or no.");
}

bool wait_for_yes(AnswerReader& reader, PageConnection& connection) {
    while (!AnswerReader::is_closed()) {
        const auto line = reader.read_line();
        connection.poll();  // nothing is signed after the session has ended
        if (line) return *line == "yes" || *line == "y";
    }
    return false;
}

/// Returns the `id` of the transaction and the `warning` of the node.
Json submit_for_page(const Json::Array& actions, jose::Signer& signer, const Node& node) {
    const auto accepted = submit_transaction(signer, node, actions, answer_doubts({}));
    print("accepted " + text_of(accepted, "id"));
    auto result = Json::object({{"id", text_of(accepted, "id")}});
    if (const Json* warning = accepted.find("warning")) result.set("warning", *warning);
    return result;
}

/// One yes covers the proof, the credential and the transactions that store it.
Json certify_for_page(const Json& request, jose::Signer& signer, const Node& node,
                      AnswerReader& reader, PageConnection& connection) {
    certificates::CertificateDraft draft{request, node, connection.credential(), signer.key()};
    reader.discard_input();  // only now, because the node decides how long the draft takes
    print("\nThe page wants to issue this certificate:");
    for (const auto& [name, value] : draft.describe()) print_row("  " + name, value);
    print(draft.question());
    if (!wait_for_yes(reader, connection))
        throw RefusedError{"The certificate was declined in the terminal."};
    auto result = Json::object();
    for (const auto& actions : draft.sign(signer)) {
        connection.poll();
        result = submit_for_page(actions, signer, node);
    }
    result.set("certificate", draft.id());
    return result;
}

/// Returns the result for the page, which can be a `refusal`.
Json sign_for_page(const Json& request, jose::Signer& signer, const Node& node,
                   AnswerReader& reader, PageConnection& connection) {
    try {
        if (const Json* certificate = request.find("certificate"))
            return certify_for_page(*certificate, signer, node, reader, connection);
        auto actions = list_of(request, "actions");
        const auto readers = choose_readers(node, signer, {}, actions);
        reader.discard_input();
        show_requested_actions(actions, readers);
        if (!wait_for_yes(reader, connection))
            throw RefusedError{"The transaction was declined in the terminal."};
        return submit_for_page(actions, signer, node);
    } catch (const SignedOutError&) {
        throw;
    } catch (const std::runtime_error& error) {
        constexpr std::size_t kMessageBytesMax = 1'000;
        const std::string message = error.what();
        print("not submitted: " + message);
        const bool fits = message.size() <= kMessageBytesMax && base::is_utf8(message);
        return Json::object({{"refusal", fits ? message : "The terminal shows the reason."}});
    }
}

}  // namespace

void run_browser_login(jose::Signer& signer, const Node& node, const std::string& home,
                       bool opens_browser) {
    AnswerReader reader;
    PageConnection connection{signer, node};
    print("This link signs in one page within the next 5 minutes:\n  " + connection.link() +
          "\nKeep this command running. Press Control-C to sign out.");
    std::optional<launch::RedirectFile> redirect;
    if (opens_browser)
        redirect.emplace(home + "/login-" + std::to_string(::getpid()) + ".html", connection.link())
            .open();
    try {
        for (bool has_page = false; !AnswerReader::is_closed(); reader.read_line()) {
            const auto request = connection.poll();
            if (flag_of(request, "has_page") && !std::exchange(has_page, true)) {
                redirect.reset();
                print("The page is signed in.");
            }
            if (request.find("actions") == nullptr && request.find("certificate") == nullptr)
                continue;
            const auto result = sign_for_page(request, signer, node, reader, connection);
            connection.poll(
                Json::object({{"number", number_of(request, "number")}, {"result", result}}));
        }
    } catch (const SignedOutError&) {
        return print("The session has ended: the page was signed out, or the session has expired "
                     "or was revoked.");
    } catch (const std::runtime_error&) {
        if (!AnswerReader::is_closed()) throw;  // otherwise the signal has interrupted a request
    }
    print("Signing out.");
}

}  // namespace programs
