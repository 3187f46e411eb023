// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <map>
#include <string>

#include "client/argument_fields.hpp"
#include "client/files/local_file.hpp"
#include "client/node.hpp"
#include "jose/jws.hpp"

namespace client {

/// The files that the user has named as `FIELD=@PATH`.  The action first gets placeholders, so that
/// all its mistakes are found before a byte is sent.
class FileArguments {
  public:
    /// Only a dry run needs the true hashes in the placeholders.
    explicit FileArguments(bool needs_hashes) : needs_hashes_{needs_hashes} {}

    /// Replaces `@PATH` wherever a field takes a file, also inside a list in JSON.  A list of files
    /// can be given once for each file.  Throws as `LocalFile::inspect` does.
    ArgumentFields::Texts replace_paths(const ArgumentFields& fields,
                                        const ArgumentFields::Texts& texts);

    /// Asks the node whether it has room for all files, and then uploads them.  Returns the action
    /// with their values.
    [[nodiscard]] base::Json upload(const Node& node, jose::Signer& signer,
                                    base::Json action) const;

  private:
    base::Json add_files(const base::Json& schema, base::Json value, const std::string& field);

    bool needs_hashes_;
    std::map<std::string, LocalFile> files_;  // by the root in their placeholders
};

/// Returns true if the field is a file, or a list of files.
bool takes_files(const ArgumentField& field);

/// Calls `visit` with the path, such as `scans.0`, and the value of each file in a record or an
/// action.  It may change the value.
void visit_files(base::Json& value,
                 const std::function<void(const std::string& path, base::Json& file)>& visit,
                 const std::string& path = {});

}  // namespace client
