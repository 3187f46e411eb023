// SPDX-License-Identifier: Apache-2.0
// The pages, by the first part of their address.  Most of them are loaded on demand.
import {HomePage} from "../home/page";
import type {Page} from "../state/router";

const loadSignIn = async () => (await import("../account/sign_in")).SignInPage;

export const PAGES = new Map<string, Page>([
  ["home", {load: () => HomePage}],
  ["sign-in", {load: loadSignIn, isBare: true}],
  ["login", {load: loadSignIn, isBare: true}],
  ["functions", {load: async () => (await import("../forms/functions_page")).FunctionsPage}],
  ["records", {load: async () => (await import("../table/records_page")).RecordsPage}],
  ["views", {load: async () => (await import("../table/records_page")).ViewPage}],
  ["as-of", {load: async () => (await import("../audit/as_of_page")).AsOfPage}],
  ["change-log", {load: async () => (await import("../audit/change_log_page")).ChangeLogPage}],
  ["reads", {load: async () => (await import("../audit/reads_page")).ReadsPage}],
  ["data", {load: async () => (await import("../records/person_data/data_page")).DataPage}],
  ["welcome", {load: async () => (await import("../account/welcome")).WelcomePage, isBare: true}],
  ["settings", {load: async () => (await import("./settings_page")).SettingsPage}],
  ["members", {load: async () => (await import("../members/members")).MembersPage}],
  ["organisations", {load: async () =>
    (await import("../members/organisations_page")).OrganisationsPage}],
  ["sign-on", {load: async () => (await import("../sign_on/page")).SignOnPage}],
  ["approvals", {load: async () => (await import("../members/approvals")).ApprovalsPage}],
  ["changes", {load: async () => (await import("./changes_page")).ChangesPage}],
  ["network", {load: async () => (await import("../network/page")).NetworkPage}],
  ["inbox", {load: async () => (await import("../inbox/page")).InboxPage}],
  ["import", {load: async () => (await import("../import/page")).ImportPage}],
  ["design", {load: async ([contract, task]) => contract && task !== "add"
    ? (await import("../designer/change_page")).ChangeRegisterPage
    : (await import("../designer/page")).DesignPage}],
  ["rights", {load: async () => (await import("../rights/page")).RightsPage}],
  ["service-accounts", {load: async () => (await import("../sharing")).AccountsPage}],
  ["published", {load: async () => (await import("../sharing")).PublishedPage}],
  ["notarise", {load: async () => (await import("../notary/page")).loadNotaryPage()}],
  ["certified", {load: async () => (await import("../certificates/page")).loadCertifiedPage()}],
  ["certificates", {load: async () =>
    (await import("../transcripts")).loadTranscriptPage("certificates")}],
  ["issue", {load: async () => (await import("../transcripts")).loadTranscriptPage("issue")}],
  ["documents", {load: async () => (await import("../documents/page")).loadDocumentsPage()}],
  ["buttons", {load: async () => (await import("../buttons/page")).loadButtonsPage()}],
  ["guide", {load: async () => (await import("../guide/page")).GuidePage}],
]);
