// SPDX-License-Identifier: Apache-2.0
#include "launch/sign_on_settings.hpp"

#include <set>
#include <utility>

#include "client/errors.hpp"
#include "http/outside_request.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/organisation.hpp"
#include "oidc/account.hpp"
#include "oidc/provider_text.hpp"
#include "oidc/vendors.hpp"

namespace launch {

namespace {

static_assert(oidc::kAccountRolesMax == contract::kManyRoles.count);

class SignOnChecker {
  public:
    SignOnChecker(oidc::Settings settings, const cli::Configuration& configuration)
        : settings_{std::move(settings)},
          vendor_{oidc::find_vendor(settings_.issuer)},
          configuration_{configuration} {}

    oidc::Settings check(const SignOnOptions& options) && {
        check_client();
        for (const auto& row : options.required_claims) add_required_claim(row);
        if (!options.record.empty()) set_record(options.record);
        check_record_prefix();
        check_claims();
        for (const auto& row : options.roles) add_group(row);
        for (const auto& list : options.default_roles)
            add_roles("--sign-on-default-role", list, settings_.default_roles);
        return std::move(settings_);
    }

  private:
    void require(bool condition, const std::string& option, const std::string& rule) const {
        if (!condition)
            throw client::UsageError{option + rule + configuration_.describe_origins({option})};
    }

    /// No message repeats the issuer, because a wrong URL can contain a password.
    void check_client() {
        const auto& issuer = settings_.issuer;
        require(oidc::is_secure_url(issuer) && issuer.find_first_of("?@") == std::string::npos &&
                    !issuer.contains("/.well-known/"),
                "--sign-on-issuer",
                " must be the provider's issuer, such as https://login.example.org/realms/staff, "
                "without /.well-known/. Only a loopback address may have http://.");
        if (vendor_ == oidc::Vendor::entra)
            if (const auto mistake = oidc::find_entra_mistake(issuer))
                require(false, "--sign-on-issuer", *mistake);
        require(oidc::is_printable(settings_.client_id), "--sign-on-client-id",
                " must be the id that the provider has given this node.");
        const auto& scope = settings_.scope;
        require(scope.empty() ||
                    (oidc::is_printable(scope) && (' ' + scope + ' ').contains(" openid ")),
                "--sign-on-scope", " must have openid, with spaces between the scopes.");
        if (settings_.label.empty()) settings_.label = name_provider();
        require(ledger::is_label(settings_.label), "--sign-on-label",
                " must have 1 to 64 characters, and no control characters.");
    }

    [[nodiscard]] std::string name_provider() const {
        switch (vendor_) {
            case oidc::Vendor::entra: return "Microsoft";
            case oidc::Vendor::google: return "Google";
            case oidc::Vendor::other: break;
        }
        const auto host = *http::outside_host(settings_.issuer);
        return std::string{oidc::take_letters(host.substr(0, host.rfind(':')), 64)};
    }

    void check_claims() {
        const bool is_entra = vendor_ == oidc::Vendor::entra;
        auto& id = settings_.id_claim;
        if (id.empty()) id = is_entra ? "oid" : "sub";
        const std::set<std::string> changing{"email", "mail", "name", "preferred_username", "upn"};
        require(!changing.contains(id), "--sign-on-id-claim",
                " must name a claim that never changes. With " + id +
                    ", another person could later get the same wallet.");
        require(!changing.contains(settings_.record_claim), "--sign-on-record",
                " must name a claim that people cannot edit. With " + settings_.record_claim +
                    ", a person could get the record of another.");
        require(!is_entra || id == "oid", "--sign-on-id-claim",
                " must be oid for Entra, where sub changes with the application.");
        for (const auto& [option, claim] :
             {std::pair{"--sign-on-id-claim", id},
              std::pair{"--sign-on-name-claim", settings_.name_claim},
              std::pair{"--sign-on-groups-claim", settings_.groups_claim}})
            require(!claim.empty() && base::is_utf8(claim), option, " must name a claim.");
        require(vendor_ != oidc::Vendor::google || settings_.required_claims.contains("hd"),
                "--sign-on-require",
                " must have hd=YOUR.DOMAIN for Google, or anyone with a Google account could sign "
                "in.");
    }

    void set_record(const std::string& row) {
        const auto sign = row.rfind('=');
        require(sign != std::string::npos && sign > 0 && base::is_utf8(row) &&
                    contract::is_name(row.substr(sign + 1)),
                "--sign-on-record", " must be CLAIM=TABLE, such as member_number=members.");
        settings_.record_claim = row.substr(0, sign);
        settings_.record_table = row.substr(sign + 1);
    }

    void check_record_prefix() const {
        const auto& prefix = settings_.record_prefix;
        if (prefix.empty()) return;
        require(!settings_.record_claim.empty(), "--sign-on-record-prefix",
                " needs --sign-on-record, which names its claim.");
        require(oidc::is_printable(prefix) && !prefix.contains(' ') &&
                    prefix.size() <= oidc::kIdBytesMax &&
                    (!prefix.starts_with("urn:") || prefix.ends_with(':')),
                "--sign-on-record-prefix",
                " must be all that stands before the key, with the last colon of a URN. It can "
                "have 255 ASCII characters, and no space.");
    }

    void add_required_claim(const std::string& row) {
        const auto sign = row.find('=');
        require(sign != std::string::npos && sign > 0 && sign + 1 < row.size() &&
                    base::is_utf8(row),
                "--sign-on-require", " must be CLAIM=VALUE, such as hd=example.org.");
        settings_.required_claims[row.substr(0, sign)].insert(row.substr(sign + 1));
    }

    /// A group can be any text, such as cn=clerks,ou=groups.
    void add_group(const std::string& row) {
        const auto sign = row.rfind('=');
        require(sign != std::string::npos && sign > 0 && sign + 1 < row.size(), "--sign-on-role",
                " must be GROUP=ROLE or GROUP=ROLE,ROLE, not " + row +
                    ". A variable is split at commas and spaces, so repeat the group there.");
        add_roles("--sign-on-role", row.substr(sign + 1),
                  settings_.roles_by_group[row.substr(0, sign)]);
    }

    void add_roles(const std::string& option, const std::string& list,
                   std::set<std::string>& roles) const {
        for (const auto& role : cli::split_list(list)) {
            require(ledger::parse_roles(base::Json::Array{role}, contract::kManyRoles).has_value(),
                    option,
                    " has `" + role + "`, but a role has only a to z, digits and underscores.");
            require(!ledger::is_network_role(role) && role != "manager", option,
                    " cannot give " + role +
                        ". Admins, miners, witnesses and managers keep wallets of their own.");
            roles.insert(role);
        }
        require(roles.size() <= oidc::kAccountRolesMax, option,
                " gives more than 320 roles at once.");
    }

    oidc::Settings settings_;
    oidc::Vendor vendor_;
    const cli::Configuration& configuration_;
};

}  // namespace

void add_sign_on_settings(cli::Command& command, SignOnOptions& options) {
    auto& given = options.given;
    command.begin_settings("Single sign-on");
    command
        .add_text("--sign-on-issuer URL", given.issuer,
                  "let staff sign in with this OpenID provider; the node holds their keys")
        .if_empty("Each person needs a wallet file.");
    command
        .add_text("--sign-on-client-id ID", given.client_id,
                  "id of this node at the provider; `jotchain sign-on secret` stores its secret")
        .if_wrong("The provider refuses each login.");
    command
        .add_text("--sign-on-label TEXT", given.label,
                  "name of the provider on the button (default: Microsoft, Google or its host)")
        .if_wrong("People do not know which account to use.");
    command
        .add_text("--sign-on-scope TEXT", given.scope,
                  "scopes to ask for (default: openid, and profile, groups and offline_access if "
                  "the provider offers them)")
        .if_wrong("The provider refuses the login, or leaves claims out.");
    command
        .add_text("--sign-on-id-claim CLAIM", given.id_claim,
                  "claim that identifies an account (default: sub, and oid for Entra)")
        .if_wrong("If its value changes, the person gets another wallet.");
    command
        .add_text("--sign-on-name-claim CLAIM", given.name_claim,
                  "claim with the name or the staff number that names a wallet")
        .if_wrong("All members see the name, and it cannot be changed.");
    command
        .add_text("--sign-on-record CLAIM=TABLE", options.record,
                  "give each person the record of this table whose key is in this claim")
        .if_wrong("A person who can edit the claim can take a record that has no account yet.");
    command
        .add_text("--sign-on-record-prefix TEXT", given.record_prefix,
                  "text before the key in that claim, such as the beginning of a URN; any other "
                  "value gives no record")
        .if_wrong("People get no record.");
    command
        .add_flag("--sign-on-split-claims", given.splits_claims,
                  "split the groups, required claims and the claim of the record at spaces, unless "
                  "they are lists")
        .if_off("Values that the provider joins with spaces, as Shibboleth does, match nothing.")
        .if_on("The group `former admin` counts as the groups `former` and `admin`.");
    command
        .add_text("--sign-on-groups-claim CLAIM", given.groups_claim,
                  "claim with the groups; it can be a path such as realm_access.roles")
        .if_wrong("People get only the default roles.");
    command
        .add_list("--sign-on-role GROUP=ROLES", options.roles,
                  "give these roles to the members of a group; can be repeated")
        .if_empty("Only an account with a role gets a wallet.");
    command
        .add_list("--sign-on-default-role ROLE", options.default_roles,
                  "give this role to every account; can be repeated")
        .if_wrong("Anyone whom the provider lets in gets a wallet.");
    command
        .add_list("--sign-on-require CLAIM=VALUE", options.required_claims,
                  "accept only accounts whose claim has this value, or one of the repeated values")
        .if_wrong("The node refuses each account.");
    command
        .add_flag("--sign-on-confirm", given.confirm,
                  "let a manager confirm each new person and each change of roles")
        .if_off("The node holds the key of a manager.")
        .if_on("New people and new roles wait for a manager.");
    command
        .add_number("--sign-on-hours HOURS", given.hours, {1, 720},
                    "length of a session if the provider gives no refresh token")
        .too_low("People must sign in again during their work.")
        .too_high("A disabled account keeps its access for this long.");
    command
        .add_number("--sign-on-unused-days DAYS", given.unused_days, {0, 3'650},
                    "revoke a wallet after this time without a sign-in, until the next one; 0: "
                    "never")
        .too_low("The history fills with revocations after each holiday.")
        .too_high("People who have left remain in the list of staff.");
}

std::shared_ptr<const oidc::Settings> check_sign_on_settings(
    const SignOnOptions& options, const std::string& home,
    const cli::Configuration& configuration) {
    if (options.given.issuer.empty()) return nullptr;
    auto settings = SignOnChecker{options.given, configuration}.check(options);
    settings.secret_file = home + '/' + oidc::kSecretFile;
    return std::make_shared<const oidc::Settings>(std::move(settings));
}

}  // namespace launch
