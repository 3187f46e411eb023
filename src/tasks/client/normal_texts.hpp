// SPDX-License-Identifier: Apache-2.0
// Gives the texts in an action their one form, so that the same name or key has the same bytes
// from every user.  web/src/forms/typed_keys.ts does the same for forms.
#pragma once
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "client/argument_fields.hpp"
#include "client/lists/similar_keys.hpp"
#include "client/node.hpp"

namespace client {

/// Whether the field is declared or named as (a part of) the key of the action's own record.
bool is_id_field(const ArgumentField& field);

/// Returns the text in NFC, without spaces and invisible characters at its ends.  Prose keeps its
/// ends: a text of several lines, or one in a field for long texts.  A text that fits its field
/// only as it is, such as a padded code, does not change.  Neither does invalid UTF-8.
/// A decimal gets all its digits.
std::string normal_text(const ArgumentField& field, std::string_view text);

/// Calls `visit` for each text in the arguments, also in lists, and replaces it by the result.
/// Leaves out digests, and whatever does not fit the schema.
using TextVisitor = std::function<std::string(const ArgumentField&, const std::string&)>;
base::Json visit_texts(const ArgumentFields& fields, base::Json action, const TextVisitor& visit);

using StoredKeyFinder = std::function<StoredKeys(const std::set<std::string>& texts)>;

/// Applies `normal_text`, except to a public text that is a stored key exactly as it is given.
/// It asks only about public texts that would change.  To ask about many at once, note them first.
class NormalTexts {
  public:
    explicit NormalTexts(const Node& node);
    explicit NormalTexts(StoredKeyFinder find) : find_{std::move(find)} {}

    void note(const ArgumentField& field, std::string_view text);
    void note(const ArgumentFields& fields, const base::Json& action);
    /// Throws as the requests of client::Node do.
    std::string normalise(const ArgumentField& field, std::string_view text);
    base::Json normalise(const ArgumentFields& fields, const base::Json& action);

  private:
    StoredKeyFinder find_;
    std::set<std::string> noted_;  // the node was not asked about them yet
    std::set<std::string> asked_;
    StoredKeys stored_;
};

}  // namespace client
