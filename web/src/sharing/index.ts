// SPDX-License-Identifier: Apache-2.0
// The only module of this folder that is loaded on demand.  Each further one would cut the scripts
// of the first page into more files, which compress worse.
export {AccountsPage} from "./accounts_page";
export {showFormSheet} from "./form_sheet";
export {showPublishSheet} from "./publish_sheet";
export {PublishedPage} from "./published_page";
export {showRequests} from "./requests_sheet";
