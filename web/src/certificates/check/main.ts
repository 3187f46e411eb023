// SPDX-License-Identifier: Apache-2.0
// The page on which anyone checks a certificate.  `jotchain site` writes it as one file.  It uses
// no npm package and no node.
import {extractCredential} from "jotchain/certificate_picture.js";
import {checkCertificate, checkCertificateLink} from "jotchain/check_certificate.js";
import {decodeJson} from "jotchain/encoding.js";
import type {PublishedSite} from "jotchain/types";
import {type Child, button, element, icon} from "../../ui/elements";
import {isLogo} from "../logo";
import {type Result, renderResult} from "./result";
import {LANGUAGES, type Texts} from "./texts";

const FILE_BYTES_MAX = 8_388_608;
const TIMEOUT_MILLISECONDS = 60_000;
/** The first bytes of PDF, JPEG, PNG, GIF, TIFF, WebP and HEIF files. */
const PDF_OR_PHOTO = /^(%PDF|\xff\xd8\xff|\x89PNG|GIF8|II\*\0|MM\0\*|RIFF.{4}WEBP|.{4}ftyp)/s;

const isSavedCopy = !location.protocol.startsWith("http");
const address = location.host + location.pathname.replace(/\/(index\.html)?$/, "");
const site: PublishedSite =
  {...decodeJson(document.querySelector<HTMLMetaElement>("#site")!.content), read};
let t = LANGUAGES.find(({code}) => navigator.language.startsWith(code)) ?? LANGUAGES[0];
let result: Result | Promise<Result> | undefined;

/** Never uses a cache or a saved list, because an old list lacks later withdrawals. */
async function read(path: string) {
  if (isSavedCopy) throw new Error("A saved copy has no current lists.");
  const signal = AbortSignal.timeout(TIMEOUT_MILLISECONDS);
  const response = await fetch(path, {cache: "no-store", signal});
  if (response.ok) return response.text();
  if (response.status !== 404) throw new Error(`The server has answered ${response.status}.`);
}

async function show(pending?: Promise<Result>) {
  result = pending;
  render();
  const check = await pending;
  if (result !== pending) return;  // The user has begun another check meanwhile.
  result = check;
  render();
  document.querySelector("h1")?.focus();
}

async function checkBytes(bytes: Uint8Array): Promise<Result> {
  const check = await checkCertificate(extractCredential(bytes), site);
  const isPaper = PDF_OR_PHOTO.test(String.fromCharCode(...bytes.subarray(0, 12)));
  if (check.verdict === "unreadable" && isPaper) return {verdict: "paper"};
  // The credential of a large picture can be at its start.
  const isLarge = check.verdict === "unreadable" && bytes.length > FILE_BYTES_MAX;
  return isLarge ? {verdict: "large"} : check;
}

function checkFile(file?: File) {
  if (!file) return;
  history.replaceState(null, "", "#");  // The link belongs to another certificate.
  show(file.slice(0, FILE_BYTES_MAX + 1).arrayBuffer().then(
    (bytes) => checkBytes(new Uint8Array(bytes)),
    () => ({verdict: "unreadable"})));
}

const checkLink = () => show(location.hash ? checkCertificateLink(location.hash, site) : undefined);

function renderChooser() {
  const input = element("input", {type: "file", hidden: ""});
  input.onchange = () => checkFile(input.files?.[0]);
  return element("section", {class: "drop"},
    element("h2", {}, result ? t.another : t.scan), element("p", {}, t.drop), input,
    button(t.choose, () => input.click(), {class: result ? "" : "main"}));
}

function renderContent(): Child[] {
  const heading = element("h1", {}, t.title);
  if (!crypto.subtle) return [heading, element("p", {role: "alert"}, t.insecure)];
  if (result instanceof Promise) return [heading, element("p", {role: "status"}, t.checking)];
  const advice = element("div", {class: "note", "data-kind": "warn"}, icon("warn"),
    element("p", {}, element("strong", {}, isSavedCopy ? t.compareCopy : t.compare(address))));
  return [advice, ...result ? renderResult(t, result, site) : [heading], renderChooser()];
}

function chooseLanguage(texts: Texts) {
  t = texts;
  render();
  document.querySelector<HTMLElement>("footer button")?.focus();
}

function render() {
  document.documentElement.lang = t.code;
  document.title = `${t.title} · ${site.name}`;
  document.body.replaceChildren(
    element("header", {},
      element("b", {}, isLogo(site.logo) && element("img", {src: site.logo, alt: ""}), site.name),
      element("p", {class: "under"}, isSavedCopy ? t.savedCopy : address)),
    element("main", {}, ...renderContent()),
    element("footer", {},
      !isSavedCopy && element("a", {href: "index.html", download: "check.html"}, t.savePage),
      ...LANGUAGES.filter((other) => other !== t).map((other) =>
        button(other.language, () => chooseLanguage(other), {class: "quiet", lang: other.code}))));
}

addEventListener("hashchange", checkLink);
addEventListener("dragover", (event) => event.preventDefault());
addEventListener("drop", (event) => {
  event.preventDefault();
  checkFile(event.dataTransfer?.files[0]);
});
checkLink();
