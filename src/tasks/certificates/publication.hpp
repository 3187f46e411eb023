// SPDX-License-Identifier: Apache-2.0
// One run of `jotchain site`: the files that transcripts and the certificates of records share.
// docs/SPEC.md lists them.
//
// A clerk can put any text into a record.  So the name of a certificate's file is a hash that
// includes the key of its record.
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "certificates/site_directory.hpp"
#include "certificates/site_reader.hpp"
#include "certificates/sites.hpp"
#include "certificates/unknown_certificates.hpp"
#include "client/node.hpp"
#include "client/records.hpp"

namespace certificates {

bool is_certificate_id(std::string_view id);
bool is_key_id(std::string_view kid);

/// The encrypted file to which the link of a certificate leads.
struct CredentialFile {
    std::string name;
    std::string key;  // 32 bytes

    /// Takes the three parts of the link.  Returns nullopt if they are not valid.
    static std::optional<CredentialFile> of_link(const std::string& id, const base::Json& file,
                                                 const base::Json& key);
};

class Publication {
  public:
    using Reasons = std::map<std::string, std::string>;  // by id of the certificate
    struct Summary {
        std::int64_t issued = 0;  // includes those that are out of date or have expired
        std::int64_t outdated = 0;
        std::int64_t expired = 0;
        std::int64_t withdrawn = 0;
        std::int64_t last_change = 0;             // height of the newest record that has mattered
        std::int64_t complete_until = INT64_MAX;  // a height below all that are `postponed`
        std::map<std::string, Reasons> left_out;  // by Site::record_action
        Reasons postponed;                        // a later run can sign them
        Reasons kept;                             // the site knows more about them than the node
        std::map<std::string, int> invalid_keys;  // numbers of listed certificates by thumbprint
        std::vector<std::int64_t> false_pins;     // heights
        std::vector<std::string> undelivered;     // if there is one, no file was deleted
        std::map<std::string, std::int64_t> outdated_by_table;  // of declared certificates
        bool has_unsigned = false;                              // see `limit_signing`
    };

    /// `wallet` may be null, as for RecordReader, unless a site is that of a declared certificate.
    Publication(client::Node node, jose::Signer* wallet, SiteDirectory& directory);

    /// Withdraws a certificate that only the site knows.  Call it before `write`.  Throws
    /// UsageError.
    void withdraw_unknown(const std::string& id);
    /// `write` then postpones the certificates that it has not signed this long after the first.
    void limit_signing(client::Clock::Duration time) { signing_time_ = time; }
    /// Call it once, with sites that have one address.  The withdrawals are written before the
    /// certificates are read, so that no record, pin or lost role can prevent their publication.
    /// Throws RefusedError if the user may not read the private values or sign.
    Summary write(const std::vector<Site>& sites);

    // The rest is for TranscriptPublisher and RecordPublisher.

    void read(const std::string& collection, const client::RecordSelection& selection,
              const std::function<void(client::ListedRecord)>& visit, Values values = Values::all);
    /// Throws RefusedError if the time of `limit_signing` is over.
    void require_signing_time();
    /// Returns an empty text if the file is missing or damaged.
    [[nodiscard]] std::string read_credential(const CredentialFile& file) const;
    void write_credential(const CredentialFile& file, const std::string& credential);
    /// The check page accepts a credential with this id only if it finds the hash of `listed`.
    void list(const std::string& id, std::string_view listed);
    void add_withdrawal(const std::string& id, std::int64_t time) { withdrawn_.emplace(id, time); }
    void add_outdated(const std::string& id) { outdated_.insert(id); }
    [[nodiscard]] bool is_withdrawn(const std::string& id) const { return withdrawn_.contains(id); }
    [[nodiscard]] bool is_outdated(const std::string& id) const {
        return outdated_.contains(id) || (is_behind_ && was_outdated(id));
    }
    /// According to the last run.
    [[nodiscard]] bool was_outdated(const std::string& id) const;

    [[nodiscard]] const client::Node& node() const { return node_; }
    [[nodiscard]] SiteReader reader() const { return {node_, wallet_}; }
    [[nodiscard]] const std::string& network() const { return network_; }
    [[nodiscard]] jose::Signer& wallet() const { return *wallet_; }
    [[nodiscard]] SiteDirectory& directory() const { return directory_; }
    /// The ids of block 0 and the pins.
    [[nodiscard]] const std::set<std::string>& trusted() const { return trusted_; }
    UnknownCertificates& unknown() { return unknown_; }
    Summary& summary() { return summary_; }

  private:
    void write_page(const std::vector<Site>& sites);
    void write_withdrawals(const std::string& address);
    void write_outdated();
    void write_lists();

    client::Node node_;
    std::string network_;
    jose::Signer* wallet_;
    SiteDirectory& directory_;
    UnknownCertificates unknown_;
    std::map<std::string, std::string> issued_;      // hashes by id
    std::map<std::string, std::int64_t> withdrawn_;  // times by id
    std::set<std::string> trusted_;
    std::set<std::string> outdated_;
    std::set<std::string> outdated_before_;
    bool is_behind_ = false;  // the node lacks the block at which that list has last changed
    std::optional<client::Clock::Duration> signing_time_;
    std::optional<client::Clock::Instant> signing_end_;
    Summary summary_;
};

}  // namespace certificates
