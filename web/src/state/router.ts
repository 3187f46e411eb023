// SPDX-License-Identifier: Apache-2.0
// The address of a page is #PAGE/ARGUMENT/…, and a list adds ?QUERY.  Browsers keep addresses, so
// none may contain a private value.
import {signal} from "@preact/signals";
import type {Invitation} from "jotchain/types";
import type {ComponentType} from "preact";
import {useLayoutEffect} from "preact/hooks";

export type PageProps = {args: string[]};

export type Page = {
  load: (args: string[]) => ComponentType<PageProps> | Promise<ComponentType<PageProps>>;
  /** The page has no navigation. */
  isBare?: boolean;
};

const readPath = () => location.hash.split("?", 1)[0];
export const readQuery = () => location.hash.slice(readPath().length + 1);
/** The page stays, and the history gets no further entry. */
export const replaceQuery = (query: string) =>
  history.replaceState(null, "", readPath() + (query && `?${query}`));

function readAddress() {
  try {
    return (readPath().slice(1) || "home").split("/").map(decodeURIComponent);
  } catch {
    return ["invalid"];
  }
}

export const route = signal(readAddress());
export const linkTo = (...parts: (string | number)[]) =>
  "#" + parts.map(encodeURIComponent).join("/");
export const navigate = (link: string) => void (location.hash = link);

export const linkToRecord = (collection: string, key: string) => linkTo("records", collection, key);
export const linkToList = (collection: string) => linkTo("records", collection);

export const linkToInvitation = ({organisation, post}: Invitation) =>
  linkTo("welcome", "join", organisation, ...post === "staff" ? [] : [post]);

const leaveQuestions = new Set<string>();

/** While there is a question, the user must confirm it to leave the page. */
export function useLeaveWarning(question: string | false) {
  useLayoutEffect(() => {
    if (question) leaveQuestions.add(question);
    return () => void leaveQuestions.delete(question || "");
  }, [question]);
}

addEventListener("beforeunload", (event) => leaveQuestions.size > 0 && event.preventDefault());
addEventListener("hashchange", ({oldURL}) => {
  const [question] = leaveQuestions;
  if (question && !confirm(question)) history.pushState(null, "", oldURL);
  else route.value = readAddress();
});
