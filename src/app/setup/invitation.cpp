// SPDX-License-Identifier: Apache-2.0
#include "setup/invitation.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>

#include "api/access/credentials.hpp"
#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/links/pasted_link.hpp"
#include "client/node.hpp"
#include "contract/contract.hpp"
#include "http/upgrade_request.hpp"
#include "log/notes.hpp"
#include "text/saved_text.hpp"
#include "wallet/key_sizes.hpp"
#include "wire/magnet.hpp"
#include "wire/tunnels.hpp"

namespace setup {

namespace {

constexpr std::string_view kInvitationPage = "/#welcome/organisation/";
constexpr std::size_t kInvitationBytesMax = 4'096;

/// The link is shown in commands and written into units, so its path has no special characters.
bool is_plain_path(std::string_view path) {
    return std::ranges::all_of(path, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               std::string_view{"/-._~"}.contains(c);
    });
}

std::size_t find_url_path(const std::string& url) {
    return std::min(url.find('/', std::string_view{"https://"}.size()), url.size());
}

/// Returns an empty text if it works, or if the node accepts no tunnels.
std::string try_tunnel(const std::string& origin) try {
    http::request_upgrade({origin, wire::kPeerPath + std::string{"?trial=true"}}, {});
    return {};
} catch (const http::UpgradeRefused& error) {
    return error.status == 404 ? "" : error.what();
} catch (const http::ConnectionError& error) {
    return error.what();
}

}  // namespace

std::string write_invitation(const Invitation& invitation) {
    return invitation.url + std::string{kInvitationPage} + invitation.network.hex() +
           (invitation.organisation.empty() ? "" : '/' + invitation.organisation);
}

Invitation parse_invitation(const std::string& text) {
    const auto link = text.size() > kInvitationBytesMax ? "" : text::unwrap_link(text);
    const auto page = link.find(kInvitationPage);
    if (page == std::string::npos)
        throw client::UsageError{
            "--join needs the link that `jotchain organisation invite` prints, such as "
            "'https://HOST/#welcome/organisation/ID'. A magnet link is for `jotchain join`."};
    const auto names = link.substr(page + kInvitationPage.size());
    const auto slash = names.find('/');
    const auto network =
        base::id_from_hex<base::NetworkId>(client::unwrap_hex_id(names.substr(0, slash)));
    const auto organisation = slash == std::string::npos ? "" : names.substr(slash + 1);
    const auto url = link.substr(0, page);
    const auto path = find_url_path(url);
    const auto origin = api::parse_origin(url.substr(0, path));
    if (!network || !origin || !is_plain_path(url.substr(path)) ||
        (slash != std::string::npos && !contract::is_name(organisation)))
        throw client::UsageError{"The link of --join is damaged or cut off. Copy all of it."};
    if (!origin->is_secure())
        throw client::UsageError{"The link of --join must begin with https://."};
    return {origin->text + url.substr(path), *network, organisation};
}

std::string warn_of_setup_link(const std::string& invitation) {
    const std::string start = "Do not share it: the person who uses it ";
    if (invitation.empty()) return start + "becomes the admin.";
    return start + (parse_invitation(invitation).organisation.empty() ? "becomes the manager."
                                                                      : "names this server.");
}

Welcome request_welcome(const Invitation& invitation) {
    http::follow_proxy_variables();
    const auto welcome = client::Node{invitation.url}.get("/v1/welcome");
    if (client::text_of(welcome, "network") != invitation.network.hex())
        throw client::RefusedError{invitation.url + " belongs to another network than the link. " +
                                   "Ask for a new link."};
    const auto bits = client::number_of(welcome, "key_bits_max");
    if (!std::ranges::contains(wallet::kKeySizes, bits))
        throw client::RefusedError{invitation.url + " asks for keys of " + std::to_string(bits) +
                                   " bits, which this release cannot make. Upgrade jotchain."};
    return {client::text_of(welcome, "name"), static_cast<int>(bits),
            base::loose::text_or_empty(welcome, "peer_address")};
}

Welcome try_invitation(const Invitation& invitation) {
    const auto origin = invitation.url.substr(0, find_url_path(invitation.url));
    const auto needs = " The firewall must allow outgoing HTTPS to " + origin +
                       ", including WebSockets. If that goes through a proxy, set https_proxy. For "
                       "an authority of your own, set SSL_CERT_FILE, because tunnels use no pinned "
                       "certificates. A server reads both from /etc/default/jotchain.";
    Welcome welcome;
    try {
        welcome = request_welcome(invitation);
    } catch (const http::ConnectionError& error) {
        throw http::ConnectionError{error.what() + needs};
    }
    const auto problem = try_tunnel(origin);
    if (problem.empty()) return welcome;
    const auto text = "This machine cannot open a tunnel to " + origin + ". " + problem + needs +
                      " A proxy in front of that node must pass on WebSockets too.";
    if (!wire::is_host_port(welcome.peer_address))
        logging::write_note("warning: " + text +
                            " Otherwise it must reach that node's port for peers.");
    else if (!http::accepts_connections(welcome.peer_address))
        throw client::RefusedError{text + " Outgoing TCP to " + welcome.peer_address +
                                   " would do as well."};
    return welcome;
}

}  // namespace setup
