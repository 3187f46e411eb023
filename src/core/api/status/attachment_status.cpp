// SPDX-License-Identifier: Apache-2.0
#include "api/status/attachment_status.hpp"

namespace api {

base::Json attachment_document(const AttachmentInfo& files) {
    return base::Json::object({{"bytes", files.bytes},
                               {"cached", files.cached},
                               {"damaged", files.damaged},
                               {"missing", files.missing},
                               {"only_here", files.only_here},
                               {"quota", files.quota},
                               {"stored", files.stored},
                               {"torrents", files.torrents},
                               {"unclaimed", files.unclaimed}});
}

std::vector<std::string> attachment_advice(const AttachmentInfo& files) {
    std::vector<std::string> sentences;
    if (files.has_problem && files.stored > 0)
        sentences.emplace_back("This node cannot update its index of attached files, so it neither "
                               "serves nor copies them. The log of the node says why.");
    if (files.lacks_copies)
        sentences.push_back(
            "Attached files that no other node keeps: " + std::to_string(files.only_here) +
            ". If this disk fails, they are lost. Start or connect the node of a "
            "member whose --keep-files and --file-quota allow them.");
    if (files.damaged > 0)
        sentences.push_back("Attached files that are damaged: " + std::to_string(files.damaged) +
                            ". The node fetches them again. If no other node has them, copy them "
                            "from a backup into attachments/. The log names them.");
    if (files.lacks_room)
        sentences.emplace_back("This node has no room for all attached files that it should keep. "
                               "Raise --file-quota, free disk space, or use --keep-files "
                               "organisation.");
    return sentences;
}

}  // namespace api
