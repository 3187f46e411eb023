// SPDX-License-Identifier: Apache-2.0
// The web page of a node.  All data from the network is inserted as text nodes, never as HTML, so
// it cannot run scripts.  The page verifies the selected block itself: its id, proof of work,
// signatures and entries root.
"use strict";

const POLL_MS = 1500;
const POLL_MS_MAX = 15000;
const TIMEOUT_MS = 20000;
const LIST_BLOCKS = 20;
const RECORDS_MAX = 5000;  // that the page loads of one collection
const ROWS_MAX = 200;      // that a table shows; its filter searches all rows
const ENTRIES_MAX = 100;   // that a block shows at first, and more after each click
const FILTER_FROM = 8;     // rows: a shorter table has no filter
const LONG_TEXT = 240;     // characters: a longer value is collapsed
const SESSION_ENDED = "Your session has ended. To sign in again, run: jotchain login --browser";

const REGISTRIES = [
  {name: "students", title: "Students", columns: ["name", "department"]},
  {name: "courses", title: "Courses", columns: ["name", "department"]},
  {name: "proposals", title: "Proposals", columns: ["description", "votes"]},
  {name: "nfts", title: "NFTs", columns: ["name", "metadata", "owner"]},
];

// ---- elements ----

const byId = (id) => document.getElementById(id);

/** Creates an element.  Attributes must not contain data from the network; children may. */
function make(tag, attributes, ...children) {
  const node = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes ?? {}))
    if (value === true) node.setAttribute(name, "");
    else if (value !== false && value !== undefined) node.setAttribute(name, value);
  node.append(...children.filter((child) => child !== null && child !== undefined));
  return node;
}

/** Sets a text only if it differs, to keep the selection and not to interrupt screen readers. */
function setText(node, text) {
  if (node.textContent !== text) node.textContent = text;
}

/** Updates `parent` to have one child for each item.  Keeps the children of items that remain. */
function reconcile(parent, items, keyOf, create, update) {
  const old = new Map([...parent.children].map((node) => [node.dataset.key, node]));
  const keys = new Set(items.map((item) => String(keyOf(item))));
  for (const [key, node] of old) if (!keys.has(key)) node.remove();
  let next = parent.firstElementChild;
  for (const item of items) {
    const key = String(keyOf(item));
    let node = old.get(key);
    if (!node) {
      node = create(item);
      node.dataset.key = key;
    }
    update?.(node, item);
    if (node === next) next = next.nextElementSibling;
    else parent.insertBefore(node, next);
  }
}

const formatNumber = (count) => count.toLocaleString("en");
const plural = (count, one, many = one + "s") =>
  `${formatNumber(count)} ${count === 1 ? one : many}`;
const shorten = (id) => id.length > 14 ? id.slice(0, 12) + "…" : id;

function formatAge(seconds) {
  if (seconds < 1) return "now";
  for (const [size, unit] of [[86400, "d"], [3600, "h"], [60, "min"]])
    if (seconds >= size) return `${Math.floor(seconds / size)} ${unit}`;
  return `${Math.floor(seconds)} s`;
}

function formatBytes(count) {
  for (const [size, unit] of [[1e9, "GB"], [1e6, "MB"], [1e3, "kB"]])
    if (count >= size) return `${(count / size).toFixed(1)} ${unit}`;
  return `${count} B`;
}

function formatTime(seconds) {
  return new Date(seconds * 1000).toISOString().replace("T", " ").slice(0, 19) + " UTC";
}

// ---- requests to the node ----

let updates = new AbortController();  // aborts the requests of the update loop if the tab is hidden

/** Sends a GET, or a POST with `body`.  Errors of the node have `status`, and `seconds` to wait. */
async function sendRequest(path, {token, body, signal = AbortSignal.timeout(TIMEOUT_MS)}) {
  const headers = {};
  if (token) headers.Authorization = `Bearer ${token}`;
  if (body) headers["Content-Type"] = "application/json";
  const reply = await fetch(path, {method: body ? "POST" : "GET", body: JSON.stringify(body),
    headers, signal, cache: "no-store", credentials: "same-origin", redirect: "error"});
  if (reply.ok) return reply.json();
  const problem = await reply.json().catch(() => ({}));
  const error = new Error(String(problem.detail ?? problem.title ?? `status ${reply.status}`));
  error.status = reply.status;
  error.seconds = Number(reply.headers.get("Retry-After")) || 0;
  throw error;
}

/** The JSON document at this path, as the current user may see it.  Signs out if the node refuses
    the access token. */
async function fetchJson(path, signal, body) {
  const used = session;
  try {
    const answer = await sendRequest(path, {token: used?.access_token, body, signal});
    if (body || !used || used.wallet === session?.wallet) return answer;
  } catch (error) {
    if (error.status !== 401 || !used) throw error;
    await renewal;
    if (session === used) changeSession(null, SESSION_ENDED);
  }
  return fetchJson(path, signal, body);  // the token has changed meanwhile
}

/** Like `fetchJson`, for the update loop. */
function fetchUpdate(path) {
  const timeout = AbortSignal.timeout(TIMEOUT_MS);
  return fetchJson(path, AbortSignal.any?.([updates.signal, timeout]) ?? updates.signal);
}

/** Returns the pages of a list, up to RECORDS_MAX records.  `send` makes one request. */
async function fetchPages(path, send) {
  const pages = [];
  for (let count = 0, after = ""; count < RECORDS_MAX;) {
    const found = await send(`${path}?limit=${Math.min(1000, RECORDS_MAX - count)}${after}`);
    pages.push(found);
    if (found.next === undefined) break;
    count += found.records.length;
    after = `&after=${encodeURIComponent(found.next)}`;
  }
  return pages;
}

/** Returns the records of all contracts by collection and key, and notes about missing ones. */
async function loadState(head) {
  const state = {};
  const notes = [];
  try {
    for (const {name, count, protocol} of (await fetchUpdate("/v1/collections")).collections) {
      if (protocol) continue;
      const pages = count ? await fetchPages(`/v1/records/${name}`, fetchUpdate) : [];
      state[name] = Object.fromEntries(
        pages.flatMap(({records}) => records.map(({key, value}) => [key, value])));
      if (count > RECORDS_MAX)
        notes.push(`This page has loaded only the first ${formatNumber(RECORDS_MAX)} records ` +
          `of ${name}. To search all, run: jotchain state ${name} --search WORDS`);
    }
  } catch (error) {
    if (error.status !== 501) throw error;
    notes.push(error.message);  // the node has no read model
  }
  return {head, state, notes};
}

const wallets = new Map();  // id -> promise of its document; a key or name is loaded once

function wallet(id) {
  if (!wallets.has(id)) {
    if (wallets.size > 1000) wallets.clear();
    const request = fetchJson("/v1/wallets/" + encodeURIComponent(id));
    wallets.set(id, request);
    request.catch(() => wallets.delete(id));
  }
  return wallets.get(id);
}

/** Shows the id of a wallet until its name is loaded. */
function walletName(id) {
  const node = make("bdi", {title: id}, shorten(id));
  if (/^[\w-]{43}$/.test(id)) wallet(id).then((known) => setText(node, known.name), () => {});
  return node;
}

// ---- signing in ----
//
// The page never has a key.  `jotchain login --browser` opens it with a code that it can exchange
// once for an access token.  The token is sent in a header and kept in the storage of this tab.  It
// is not in a cookie, because browsers send cookies to all ports of a host.

let session = null;  // the node's answer with `access_token`, and `expires` by the page's clock
let renewal = null;  // promise, while the token is replaced

function isSignedIn() {
  return session !== null;
}

function showSession(note = "") {
  byId("account").hidden = byId("submit").hidden = !session;
  setText(byId("account-name"), session?.name ?? "");
  byId("account-name").title = session?.wallet ?? "";
  byId("account-note").hidden = !note;
  setText(byId("account-note"), note);
}

function keepSession(answer) {
  session = answer && {...answer, expires: Date.now() + 1000 * answer.expires_in};
  try {
    if (session) sessionStorage.setItem("session", JSON.stringify(session));
    else sessionStorage.removeItem("session");
  } catch { /* without storage, the session ends when the page is loaded again */ }
}

/** Signs in, or out if `answer` is null.  Removes what was shown to the previous user at once,
    because the node may not respond. */
function changeSession(answer, note) {
  keepSession(answer);
  showSession(note);
  byId("actions").value = "";
  setText(byId("submit-result"), "");
  page.private = new Map();
  page.privateStamp = null;
  if (page.state) showState();
  byId("record-body").replaceChildren();
  if (page.record) showRecord({...page.record});
  stop();
  if (!document.hidden) loop();
}

/** Signs in if the address has a code, and removes the code from the address. */
async function signInFromAddress() {
  const code = /^#login\/(.*)$/.exec(location.hash)?.[1];
  if (code === undefined) return;
  history.replaceState(null, "", location.pathname);
  try {
    changeSession(await sendRequest("/v1/browser/enter", {body: {code}}));
  } catch (error) {
    showSession(`The sign-in failed. ${error.message}`);
  }
}

async function signOut() {
  await renewal;
  const token = session?.access_token;
  changeSession(null, "You are signed out.");
  await sendRequest("/v1/logout", {token, body: {}}).catch((error) => {
    if (error.status !== 401)
      showSession("The node has not confirmed the sign-out. Press Control-C in the terminal.");
  });
}

/** Replaces the token after half of its lifetime.  Signs out if that was not possible in time. */
function renewSession() {
  const old = session;
  if (!old || renewal || old.expires - Date.now() > 1000 * old.expires_in / 2) return;
  if (old.expires <= Date.now()) return changeSession(null, SESSION_ENDED);
  renewal = sendRequest("/v1/browser/renew", {token: old.access_token, body: {}})
    .then((answer) => session === old && keepSession(answer), () => {})
    .finally(() => renewal = null);
}

/** Asks the command to sign and submit the actions.  Returns {id, warning}. */
async function submitActions(actions) {
  let request = await fetchJson("/v1/browser/request", undefined, {actions});
  const {number} = request;
  while (!request.result) {
    await new Promise((resolve) => setTimeout(resolve, 500));
    if (!session) throw new Error(SESSION_ENDED);
    // The user can still answer after a request has failed.
    request = await fetchJson("/v1/browser/request").catch(() => request);
    if (request.number !== number) throw new Error("The terminal shows the result.");
  }
  if (request.result.refusal) throw new Error(request.result.refusal);
  return request.result;
}

async function submitTypedActions() {
  const show = (text) => setText(byId("submit-result"), text);
  byId("send").disabled = true;
  try {
    const actions = [JSON.parse(byId("actions").value)].flat();
    show("Check the transaction in the terminal, and answer there.");
    const {id, warning = ""} = await submitActions(actions);
    show(`The node has accepted transaction ${id}. ${warning}`);
    byId("actions").value = "";
  } catch (error) {
    show(error instanceof SyntaxError ? `This is not JSON: ${error.message}` : error.message);
  }
  byId("send").disabled = false;
}

function startSession() {
  try {
    session = JSON.parse(sessionStorage.getItem("session"));
  } catch { /* the browser allows no storage */ }
  showSession();
  byId("sign-out").addEventListener("click", signOut);
  byId("send").addEventListener("click", submitTypedActions);
  window.addEventListener("hashchange", signInFromAddress);
  setInterval(renewSession, 5000);
  signInFromAddress();
}

// ---- decoding and verifying tokens ----

const encoder = new TextEncoder();
const subtle = globalThis.crypto?.subtle;  // undefined unless the page is from https or localhost
const NOT_VERIFIED = "Nothing is verified here, because browsers allow that only on pages from " +
  "https or localhost.";

function unbase64url(text) {
  const binary = atob(text.replaceAll("-", "+").replaceAll("_", "/"));
  return Uint8Array.from(binary, (c) => c.charCodeAt(0));
}

const base64url = (bytes) => btoa(String.fromCharCode(...bytes))
  .replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
const hex = (bytes) => [...bytes].map((b) => b.toString(16).padStart(2, "0")).join("");
const sha256 = async (bytes) => new Uint8Array(await subtle.digest("SHA-256", bytes));

function decode(token) {
  const [header, payload] = token.split(".").slice(0, 2)
    .map((part) => JSON.parse(new TextDecoder("utf-8", {fatal: true}).decode(unbase64url(part))));
  return {header, payload};
}

const looksLikeToken = (value) =>
  typeof value === "string" && /^eyJ[\w-]+\.[\w-]+\.[\w-]+$/.test(value);

/** The Merkle tree hash of RFC 6962 over the texts. */
async function listRoot(texts) {
  if (texts.length === 0) return sha256(new Uint8Array());
  if (texts.length === 1) return sha256(new Uint8Array([0, ...encoder.encode(texts[0])]));
  let split = 1;
  while (split * 2 < texts.length) split *= 2;
  const halves = [texts.slice(0, split), texts.slice(split)];
  const [left, right] = await Promise.all(halves.map(listRoot));
  return sha256(new Uint8Array([1, ...left, ...right]));
}

// A check returns {ok, says, what}.  `ok` is undefined if it could not be done.  `says` is the
// result, and `what` the hash or key that it is about.

async function checkSignature(token) {
  const kid = String(decode(token).header.kid);
  let signer;
  try {
    signer = await wallet(kid);
  } catch (error) {
    if (error.status !== 404) throw error;
    return {says: "Signature not verified: no registered wallet has this key now:", what: kid};
  }
  const {e, kty, n} = signer.jwk;
  const thumbprint = base64url(await sha256(encoder.encode(JSON.stringify({e, kty, n}))));
  if (thumbprint !== kid)
    return {ok: false, says: "Signature not verified: the node returned a wrong key for",
      what: kid};
  const algorithm = {name: "RSASSA-PKCS1-v1_5", hash: "SHA-256"};
  const jwk = {e, kty, n, alg: "RS256"};
  const key = await subtle.importKey("jwk", jwk, algorithm, false, ["verify"]);
  const dot = token.lastIndexOf(".");
  const signature = unbase64url(token.slice(dot + 1));
  const ok = decode(token).header.alg === "RS256" &&
    await subtle.verify(algorithm, key, signature, encoder.encode(token.slice(0, dot)));
  const says = `Signature of ${signer.name} is ${ok ? "valid" : "not valid"}. Key:`;
  return {ok, says, what: kid};
}

async function checkId(token, claimed) {
  const id = hex(await sha256(encoder.encode(token)));
  if (id === claimed) return {ok: true, says: "Id is correct:", what: id};
  return {ok: false, says: `Id is wrong: the node reports ${claimed}, but the token has`, what: id};
}

async function checkWork(token) {
  const {difficulty} = decode(token).payload;
  const hash = hex(await sha256(encoder.encode(token.slice(0, token.lastIndexOf(".")))));
  const ok = BigInt("0x" + hash) * BigInt(difficulty) < 1n << 256n;
  const says =
    `Proof of work ${ok ? "meets" : "does not meet"} difficulty ${formatNumber(difficulty)}. Hash:`;
  return {ok, says, what: hash};
}

async function checkEntries(block) {
  const {entries} = decode(block.token).payload;
  const root = hex(await listRoot(block.entries.map((entry) => entry.token)));
  const ok = root === entries.root && block.entries.length === entries.count;
  const says = ok ? "Entries match the entries root:"
    : "Entries do not match the entries root of the block. Their root is";
  return {ok, says, what: root};
}

/** Runs the checks, and shows a line for each that is filled when its result is known. */
function checks(...run) {
  if (!subtle) return make("p", {class: "note"}, NOT_VERIFIED);
  return make("ul", {class: "checks"}, ...run.map((check) => {
    const sign = make("span", {class: "sign", "aria-hidden": "true"}, "·");
    const says = make("span", {}, "Verifying");
    const what = make("code");
    const line = make("li", {}, sign, make("span", {class: "why"}, says, " ", what));
    const failed = (error) => ({says: `Not verified: ${error.message}`});
    check().catch(failed).then((result) => {
      const {ok} = result;
      line.dataset.state = ok === undefined ? "open" : ok ? "yes" : "no";
      setText(sign, ok === undefined ? "?" : ok ? "✓" : "✗");
      setText(says, result.says);
      setText(what, result.what ?? "");
    });
    return line;
  }));
}

// ---- private values ----

/** Stands for a private value that cannot be shown.  No data from the network has this class. */
class Withheld {
  /** `item` is what the node says about the value, if it says anything. */
  constructor(item) {
    this.reason = !item ? "private"
      : item.missing === "deleted" ? "deleted" : `not delivered by ${item.by}`;
  }
  toJSON() { return {"...": this.reason}; }
  view() { return make("bdi", {class: "withheld"}, this.reason); }
}

const hasDigests = (value) => JSON.stringify(value ?? null).includes('[{"...":"');

/** Replaces each digest by its value in `items`, which are from `/v1/private`, or by a Withheld. */
function reveal(value, items = {}) {
  if (value === null || typeof value !== "object") return value;
  if (!Array.isArray(value))
    return Object.fromEntries(Object.entries(value).map(([name, v]) => [name, reveal(v, items)]));
  const digest = value.length === 1 && value[0]?.["..."];
  if (typeof digest !== "string") return value.map((item) => reveal(item, items));
  const item = Object.hasOwn(items, digest) ? items[digest] : null;
  return item?.disclosure ? item.value : new Withheld(item);
}

/** Loads the private values of a collection, or of the record at `path` in it.  Returns {items}, or
    {note} with the reason why there are none, and `retry` if that reason may pass by itself. */
async function loadPrivate(collection, path = "") {
  if (!page.status?.private?.reads.includes(collection))
    return {note: `This node may not read the private values in ${collection}. It must run with ` +
      `a wallet to which the admins have given the role reads_${collection}.`};
  if (!isSignedIn())
    return {note: "To see private values, sign in with the command: jotchain login --browser"};
  try {
    const address = `/v1/private/${collection}${path}`;
    const answers = path ? [await fetchJson(address)] : await fetchPages(address, fetchJson);
    return {items: Object.assign({}, ...answers.map((answer) => answer.private))};
  } catch (error) {
    return {note: `The private values in ${collection} are not shown. ${error.message}`,
      retry: error.status !== 403};
  }
}

/** Loads the private values of all collections if they may have changed.  Returns true then. */
async function updatePrivate() {
  const {head, state} = page.state;
  const stamp = JSON.stringify([head, isSignedIn(), page.status.private]);
  if (stamp === page.privateStamp) return false;
  const loaded = new Map();
  for (const [name, records] of Object.entries(state))
    if (hasDigests(records)) loaded.set(name, await loadPrivate(name));
  page.private = loaded;
  page.privateStamp = [...loaded.values()].some(({retry}) => retry) ? null : stamp;
  return true;
}

// ---- values ----

/** Shows a JSON value with indentation.  Long strings are collapsed. */
function json(value, indent = "") {
  const out = document.createDocumentFragment();
  const inner = indent + "  ";
  if (value instanceof Withheld) {
    out.append(value.view());
  } else if (typeof value === "string") {
    const full = JSON.stringify(value);
    const text = make("bdi", {class: "text"}, full);
    out.append(full.length <= LONG_TEXT ? text : make("details", {},
      make("summary", {}, make("bdi", {class: "text"}, full.slice(0, 60) + "…"),
        ` ${formatNumber(value.length)} characters`), text));
  } else if (value === null || typeof value !== "object") {
    out.append(make("span", {class: "number"}, String(value)));
  } else {
    const list = Array.isArray(value);
    const items = Object.entries(value);
    if (items.length === 0) out.append(list ? "[]" : "{}");
    else {
      out.append(list ? "[\n" : "{\n");
      items.forEach(([name, item], i) => {
        out.append(inner);
        if (!list) out.append(make("span", {class: "name"}, JSON.stringify(name)), ": ");
        out.append(json(item, inner), i + 1 < items.length ? ",\n" : "\n");
      });
      out.append(indent, list ? "]" : "}");
    }
  }
  return out;
}

const plain = (value) => typeof value === "string" ? value : JSON.stringify(value) ?? "";

/** A table cell for a member of a record. */
function cell(name, value) {
  if (value instanceof Withheld) return make("td", {}, value.view());
  if (Array.isArray(value) && value.length === 0)  // a private value that was cleared
    return make("td", {}, make("span", {class: "withheld"}, "none"));
  if (name === "votes" && Number.isInteger(value))
    return make("td", {class: "figure"}, formatNumber(value));
  if (name === "owner" && typeof value === "string") return make("td", {}, walletName(value));
  const node = make("td");
  if (name === "metadata" && value !== null && typeof value === "object")
    for (const [key, item] of Object.entries(value)) {
      const line = make("span", {class: "under"}, make("bdi", {}, plain(item)));
      line.title = key;
      node.append(line);
    }
  else node.append(make("bdi", {}, plain(value)));
  return node;
}

// ---- the views ----

const page = {
  status: null, network: null, state: null,  // responses of the node
  list: null,                  // list of blocks
  from: null,                  // height of the first block in the list; null: the last block
  block: null, selected: null, // the block that is shown, and the height or id that was asked for
  record: null,                // the record whose history is shown
  private: new Map(),          // collection -> result of `loadPrivate`
  privateStamp: null,          // what these results depend on
};

function showTiles() {
  const {status} = page;
  const seeding = status.torrents.filter((torrent) => torrent.seeding).length;
  const mined = status.head_age < 1 ? "mined just now" : `mined ${formatAge(status.head_age)} ago`;
  const rows = [
    ["Last block", [formatNumber(status.height), mined]],
    ["Block id", [status.head.slice(0, 8), `state root ${status.state_root.slice(0, 8)}`,
      status.head]],
    ["Pending", [formatNumber(status.pending),
      status.pending === 1 ? "transaction" : "transactions"]],
    ["Peers", [formatNumber(status.connected_nodes),
      `this node is ${status.member ? "a member" : "a stranger"}`]],
    ["Mining", [status.mining ? "On" : status.may_mine ? "Idle" : "Off",
      `difficulty ${formatNumber(status.difficulty)}`]],
    ["Torrents", [formatNumber(status.torrents.length),
      status.fetching ? "downloading blocks" : `${formatNumber(seeding)} seeding`]],
    ["Uptime", [formatAge(Date.now() / 1000 - status.started), `version ${status.version}`]],
  ];
  reconcile(byId("tiles"), rows, ([name]) => name,
    ([name]) => make("div", {}, make("dt", {}, name), make("dd"), make("dd", {class: "more"})),
    (node, [, [big, small, title]]) => {
      setText(node.children[1], big);
      setText(node.children[2], small);
      if (title) node.children[1].title = title;
    });
  byId("advice").hidden = status.advice.length === 0;
  reconcile(byId("advice"), status.advice, (text) => text, (text) => make("li", {}, text));
  const refusal = status.last_refusal;
  byId("refusal").hidden = !refusal;
  if (refusal) setText(byId("refusal"), `Last refused: ${refusal.what}. ${refusal.message} ` +
    `(rule ${refusal.rule} ${refusal.name})`);
}

/** Creates or updates a card with a table.  `rows` are {key, cells: () => elements, text}.  The
    filter searches `text`, and a row is drawn again only if its `text` has changed.  The card shows
    `none` if there are no rows. */
function tableCard(parent, id, title, heads, rows, none) {
  let card = [...parent.children].find((node) => node.dataset.key === id);
  if (!card) {
    const filter = make("input", {type: "search", placeholder: "Filter",
      "aria-label": `Filter ${title}`, autocomplete: "off", spellcheck: "false"});
    card = make("div", {class: "card"},
      make("div", {class: "head"}, make("h3", {}, title), make("span", {class: "count"}), filter),
      make("p", {class: "muted"}, none),
      make("div", {class: "scroll", tabindex: "0", role: "region", "aria-label": title},
        make("table", {}, make("thead", {}, make("tr", {},
          ...heads.map((head) => make("th", {scope: "col"}, head)))), make("tbody"))));
    card.dataset.key = id;
    card.filter = filter;
    filter.addEventListener("input", () => card.show());
    parent.append(card);
  }
  card.show = () => {
    const wanted = card.filter.value.trim().toLowerCase();
    const fits = (row) => row.text.toLowerCase().includes(wanted);
    const fitting = wanted ? rows.filter(fits) : rows;
    const [head, empty, scroll] = card.children;
    const body = scroll.firstChild.tBodies[0];
    const first = !card.filled;
    const shown = fitting.slice(0, ROWS_MAX);
    setText(head.children[1], (shown.length < rows.length ? `${shown.length} of ` : "") +
      formatNumber(rows.length));
    card.filter.hidden = rows.length < FILTER_FROM && !wanted;
    empty.hidden = fitting.length > 0;
    scroll.hidden = fitting.length === 0;
    const fresh = !first && !wanted && "fresh";
    reconcile(body, shown, (row) => row.key, () => make("tr", {class: fresh}),
      (node, row) => {
        if (node.shown === row.text) return;
        node.shown = row.text;
        node.replaceChildren(...row.cells());
      });
    card.filled = true;
  };
  card.show();
}

const rowHead = (text) => make("th", {scope: "row"}, make("bdi", {}, text));

/** The first cell of a record's row is a link to its history. */
const recordHead = (collection, key, text) => make("th", {scope: "row"},
  make("a", {href: `#record/${collection}/${encodeURIComponent(key)}`}, make("bdi", {}, text)));

function showState() {
  const state = {...page.state.state};
  for (const [name, {items}] of page.private)
    if (state[name]) state[name] = reveal(state[name], isSignedIn() ? items : {});
  const notes = new Set([...page.private.values()].flatMap(({note}) => note ?? [])
    .concat(page.state.notes));
  reconcile(byId("private-notes"), [...notes], (text) => text,
    (text) => make("p", {class: "note"}, text));
  for (const {name, title, columns} of REGISTRIES) {
    const heads = ["id", ...columns].map((name) => name[0].toUpperCase() + name.slice(1));
    const rows = Object.entries(state[name] ?? {}).map(([key, record]) => {
      const id = typeof record?.id === "string" ? record.id : key;
      return {key, text: key + " " + JSON.stringify(record),
        cells: () => [recordHead(name, key, id),
          ...columns.map((column) => cell(column, record?.[column]))]};
    });
    tableCard(byId("registry-cards"), name, title, heads, rows, "No records yet.");
  }
  const others = Object.keys(state).filter((name) => !REGISTRIES.some((r) => r.name === name));
  for (const card of [...byId("collection-cards").children])
    if (!others.includes(card.dataset.key)) card.remove();
  byId("no-collection").hidden = others.length > 0;
  for (const name of others) {
    const rows = Object.entries(state[name]).map(([key, record]) => {
      const text = JSON.stringify(record);
      return {key, text: key + " " + text,
        cells: () => [recordHead(name, key, key), make("td", {}, make("bdi", {}, text))]};
    });
    tableCard(byId("collection-cards"), name, name, ["Key", "Record"], rows, "No records yet.");
  }
  showVotes(Object.entries(state.proposals ?? {}));
}

function showVotes(proposals) {
  const counted = proposals.map(([key, record]) =>
    ({key, record, votes: Number.isInteger(record?.votes) ? record.votes : 0}))
    .sort((a, b) => b.votes - a.votes).slice(0, ROWS_MAX);
  const most = Math.max(1, ...counted.map(({votes}) => votes));
  reconcile(byId("bars"), counted.length ? counted : [{key: "", none: true}], ({key}) => "p" + key,
    ({none}) => none ? make("li", {class: "muted"}, "No proposal has a vote yet.")
      : make("li", {},
        make("div", {class: "line"}, make("span", {}, make("strong"), " ", make("span")),
          make("span", {class: "votes"})),
        make("div", {class: "bar", "aria-hidden": "true"}, make("i"))),
    (node, {key, record, votes, none}) => {
      if (none) return;
      const [line, bar] = node.children;
      setText(line.firstChild.children[0], plain(record?.id ?? key));
      setText(line.firstChild.children[1], plain(record?.description ?? ""));
      setText(line.children[1], plural(votes, "vote"));
      bar.firstChild.style.width = `${100 * votes / most}%`;
    });
}

/** Shows how many private values the node holds, and up to which block members have deleted. */
function showPrivateStatus(held) {
  const rows = [
    ["This node may read", held.reads.join(", ") || "none"],
    ["Stored", formatNumber(held.values) + (held.is_current ? "" : " (the node is catching up)")],
    ["Not delivered yet", formatNumber(held.missing)],
    ["Only on this node", formatNumber(held.only_here)],
    ["Cleared, but not deleted yet", formatNumber(held.cleared)],
    ["Kept encrypted for others", formatNumber(held.held_for_others)],
    ["This node has deleted", `up to block ${held.deleted_up_to}`],
    ...held.members.map((member) =>
      [`${member.name} states it has deleted`,
        member.deleted_up_to ? `up to block ${member.deleted_up_to}` : "nothing yet"]),
  ].map(([name, value], key) =>
    ({key, text: `${name} ${value}`, cells: () => [rowHead(name), make("td", {}, value)]}));
  tableCard(byId("swarm-cards"), "private", "Private values", ["Subject", "Status"], rows, "");
}

function showSwarm() {
  const {status, network} = page;
  // Two nodes can have several connections.
  const byNode = new Map(status.peers.map((peer) => [peer.node + peer.wallet, peer]));
  const peers = [...byNode.values()].map((peer) => ({
    key: peer.node + peer.address + peer.outgoing, text: JSON.stringify(peer),
    cells: () => [rowHead(peer.address),
      make("td", {}, peer.wallet ? make("bdi", {title: peer.wallet}, peer.name)
        : make("span", {class: "count"}, "none (stranger)")),
      make("td", {}, peer.outgoing ? "outgoing" : "incoming")]}));
  tableCard(byId("swarm-cards"), "peers", "Peers", ["Address", "Wallet", "Connection"], peers,
    "No peer is connected.");
  const number = (text) => make("td", {class: "figure"}, text);
  const torrents = status.torrents.map((torrent) => ({
    key: torrent.id, text: JSON.stringify(torrent),
    cells: () => [make("th", {scope: "row", title: torrent.id}, make("bdi", {}, torrent.name),
      make("span", {class: "count"}, ` v${torrent.version}`)),
    number(torrent.total ? `${Math.floor(100 * torrent.done / torrent.total)} %` : "…"),
    number(formatNumber(torrent.peers)), number(formatBytes(torrent.downloaded)),
    number(formatBytes(torrent.uploaded))]}));
  tableCard(byId("swarm-cards"), "torrents", "Torrents",
    ["File", "Complete", "Peers", "Received", "Sent"], torrents, "No torrents yet.");
  if (status.private) showPrivateStatus(status.private);
  if (!network) return;
  setText(byId("magnet"), network.magnet);
  byId("magnet-note").hidden = !network.magnet_is_local;
  setText(byId("network"), network.name);
}

const entryCount = (count) => plural(count, "entry", "entries");

/** What a block contains, in a few words. */
function summary(block) {
  const genesis = ["Creates the network", "Registers functions", "Registers wallets"];
  return genesis[block.height] ??
    (block.events.join(", ") || (block.entries ? entryCount(block.entries) : "Empty block"));
}

function listItem(block) {
  const what = summary(block);
  const count = entryCount(block.entries);
  const facts = block.entries && what !== count ? [count] : [];
  if (block.failed) facts.push(`${formatNumber(block.failed)} failed`);
  return make("li", {}, make("a", {href: `#block/${block.height}`},
    make("span", {class: "height"}, String(block.height)),
    make("span", {class: "what"}, what),
    make("span", {class: "age"}),
    make("span", {class: "by"}, [...facts, "mined by "].join(" · "), walletName(block.miner))));
}

function showList() {
  const {list} = page;
  const now = Date.now() / 1000;
  reconcile(byId("block-list"), list.blocks, (block) => block.id, listItem, (node, block) => {
    const link = node.firstChild;
    setText(link.children[2], formatAge(now - block.iat));
    if (page.block?.id === block.id) link.setAttribute("aria-current", "true");
    else link.removeAttribute("aria-current");
  });
  byId("newer").disabled = page.from === null;
  byId("older").disabled = !list.blocks.length || list.blocks.at(-1).height === 0;
}

// ---- one block ----

function tokenView(token, ...run) {
  const copy = make("button", {type: "button"}, "Copy");
  copy.addEventListener("click", () => navigator.clipboard.writeText(token).then(
    () => setText(copy, "Copied"), () => setText(copy, "Copy failed")));
  const raw = make("div", {class: "raw", tabindex: "0", role: "region",
    "aria-label": "Raw token"});
  token.split(".").forEach((part, i) =>
    raw.append(i ? "." : "", make("span", {class: `part${i + 1}`}, part)));
  let read;
  try {
    read = decode(token);
  } catch (error) {
    return make("p", {class: "note"}, `This token cannot be read: ${error.message}`);
  }
  const shown = (name, value) => [make("div", {class: "head"}, make("h4", {}, name)),
    make("div", {class: "json", tabindex: "0", role: "region", "aria-label": name}, json(value))];
  const actions = Array.isArray(read.payload?.actions) ? read.payload.actions : [];
  const inner = actions.filter((action) => looksLikeToken(action?.token)).map((action) =>
    make("div", {class: "inner"}, make("h4", {}, `Token in ${plain(action.action)}`),
      tokenView(action.token)));
  return make("div", {}, checks(...run, () => checkSignature(token)),
    make("div", {class: "token"},
      make("div", {class: "side"}, ...shown("Header", read.header),
        ...shown("Payload", read.payload)),
      make("div", {class: "side"}, make("div", {class: "head"}, make("h4", {}, "Raw"),
        navigator.clipboard ? copy : null), raw)), ...inner);
}

function receiptView(receipt) {
  const events = receipt.events.map((event) => make("li", {}, make("bdi", {}, event.text), ": ",
    make("code", {}, make("bdi", {}, JSON.stringify(event.data)))));
  const all = make("div", {class: "json", tabindex: "0", role: "region",
    "aria-label": "Receipt"}, json(receipt));
  return make("div", {}, make("div", {class: "head"}, make("h4", {}, "Receipt")),
    events.length ? make("ul", {class: "note"}, ...events) : null, all);
}

/** Why a transaction failed, and the line of the contract at which it stopped. */
function failureView(id) {
  const note = make("p", {class: "note failure"}, "…");
  fetchJson("/v1/transactions/" + id).then(({failure}) => {
    if (!failure) return note.remove();
    const place = [failure.version && `version ${failure.version}`,
      failure.line && `line ${failure.line}`].filter(Boolean).join(", ");
    note.replaceChildren("Failed in ", make("bdi", {}, plain(failure.function)),
      place ? ` ${place}: ` : ": ", make("bdi", {}, plain(failure.message)));
    if (failure.source)
      note.append(make("code", {class: "under"}, make("bdi", {}, plain(failure.source))));
  }, (error) => setText(note, `The reason cannot be loaded: ${error.message}`));
  return note;
}

const STATUSES = ["applied", "refused", "out of gas", "trapped"];

function entryView(entry, index, open) {
  const {receipt} = entry;
  const target = entry.payload?.target?.height;
  const actions = Number.isInteger(target) ? `vote for block ${target}`
    : (entry.payload?.actions ?? []).map((action) => action.action).join(", ");
  let kid = "";
  try {
    kid = String(decode(entry.token).header.kid);
  } catch { /* tokenView shows the error */ }
  const body = make("div");
  const pill = make("span", {class: "pill", "data-state": receipt.status ? "no" : "yes"},
    STATUSES[receipt.status] ?? String(receipt.status));
  const details = make("details", {}, make("summary", {}, `${index + 1}. `,
    make("bdi", {}, actions), " by ", walletName(kid), " ", pill,
    make("span", {class: "count"}, ` gas ${formatNumber(receipt.gas)}`)), body);
  const fill = () => {
    if (body.firstChild) return;
    body.append(tokenView(entry.token, () => checkId(entry.token, entry.id)),
      receipt.status ? failureView(entry.id) : "", receiptView(receipt));
  };
  details.addEventListener("toggle", fill);
  if (open) {
    fill();
    details.open = true;
  }
  return make("li", {}, details);
}

function blockView(block) {
  const {payload} = decode(block.token);
  const entries = make("ol", {class: "entries"});
  const more = make("button", {type: "button"}, "Show more entries");
  const grow = () => {
    const have = entries.children.length;
    entries.append(...block.entries.slice(have, have + ENTRIES_MAX)
      .map((entry, i) => entryView(entry, have + i, block.entries.length === 1)));
    more.hidden = entries.children.length === block.entries.length;
  };
  more.addEventListener("click", grow);
  grow();
  const parent = block.height > 0
    ? make("a", {href: `#block/${block.height - 1}`}, make("code", {}, String(payload.prev_hash)))
    : "none, because this is the first block";
  return [
    make("p", {class: "muted"}, `${formatTime(block.iat)}, mined by `, walletName(block.miner)),
    make("dl", {class: "facts"},
      make("dt", {}, "Parent"), make("dd", {}, parent),
      make("dt", {}, "State root"), make("dd", {}, make("code", {}, block.state_root)),
      make("dt", {}, "Nonce"), make("dd", {}, make("code", {}, block.nonce))),
    make("h4", {class: "part"}, "Block token"),
    tokenView(block.token, () => checkId(block.token, block.id), () => checkWork(block.token),
      () => checkEntries(block)),
    make("h4", {class: "part"}, entryCount(block.entries.length)),
    entries, more,
  ];
}

/** Loads and shows the block with this height or id.  With `arrive`, also scrolls to it.  The value
    "focus" also moves the focus there. */
async function showBlock(which, arrive) {
  const wanted = page.selected = String(which);
  try {
    const block = await fetchJson("/v1/blocks/" + encodeURIComponent(wanted));
    if (page.selected !== wanted) return;  // another one was selected meanwhile
    page.block = block;
    setText(byId("block-title"), `Block ${block.height}`);
    byId("block-body").replaceChildren(...blockView(block));
    if (page.list) showList();
    if (!arrive) return;
    if (arrive === "focus") byId("block").focus({preventScroll: true});
    const {top} = byId("block").getBoundingClientRect();
    if (top < 0 || top > innerHeight / 2) byId("block").scrollIntoView();
  } catch (error) {
    if (page.selected !== wanted) return;
    if (!error.status) page.selected = null;  // no response: the update loop tries again
    page.block = null;
    setText(byId("block-title"), `Block ${wanted}`);
    byId("block-body").replaceChildren(
      make("p", {class: "note"}, `This block cannot be loaded: ${error.message}`));
  }
}

/** The height or id of a block in the address of the page, or null. */
function blockInAddress() {
  const found = /^#block\/(\d{1,15}|[0-9a-f]{64})$/.exec(location.hash);
  return found ? found[1] : null;
}

// ---- one record ----

/** The record in the address of the page, or null.  `path` is its percent-encoded key. */
function recordInAddress() {
  const found = /^#record\/([a-z][a-z0-9_]{0,63})\/([^/]+)$/.exec(location.hash);
  if (!found) return null;
  try {
    return {collection: found[1], path: found[2], key: decodeURIComponent(found[2])};
  } catch {
    return null;  // not valid UTF-8
  }
}

function versionView({height, iat, value}) {
  return make("li", {}, make("p", {}, make("a", {href: `#block/${height}`}, `Block ${height}`),
    make("span", {class: "muted"},
      `, ${formatTime(iat)}${value === undefined ? ": deleted" : ""}`)),
  value === undefined ? null : make("div", {class: "json", tabindex: "0", role: "region",
    "aria-label": `Version of block ${height}`}, json(value)));
}

/** What the history of a record depends on.  It is loaded again only if this changes. */
function currentText({collection, key}) {
  const held = isSignedIn() && page.status?.private;
  const access = held && held.reads.includes(collection) &&
    [held.values, held.missing, held.is_current, page.private.get(collection)?.note];
  return JSON.stringify([page.state.state[collection]?.[key], access]);
}

/** Puts private values into versions of a record.  Returns why some are not shown, if that is so. */
async function revealVersions({collection, path}, versions, query) {
  if (!hasDigests(versions)) return undefined;
  const found = await loadPrivate(collection, `/${path}/history${query}`);
  for (const version of versions) version.value = reveal(version.value, found.items);
  return found.note;
}

/** Shows the versions of a record, newest first.  A button loads older ones.  If `arrive` is true,
    also scrolls to them and moves the focus there. */
async function showRecord(record, arrive) {
  page.record = record;
  if (page.state) record.text = currentText(record);
  const versions = make("ol", {class: "versions"});
  const more = make("button", {type: "button", hidden: true}, "Show older versions");
  const note = make("p", {class: "note", hidden: true});
  let next;
  const load = async () => {
    const query = next === undefined ? "" : `?after=${encodeURIComponent(next)}`;
    const found = await fetchJson(`/v1/history/${record.collection}/${record.path}${query}`);
    setText(note, await revealVersions(record, found.versions, query) ?? "");
    note.hidden = !note.textContent;
    versions.append(...found.versions.map(versionView));
    next = found.next;
    more.hidden = next === undefined;
  };
  const failure = (error) => make("p", {class: "note"}, `The history cannot be loaded: ${error.message}`);
  more.addEventListener("click", () => load().catch((error) => more.replaceWith(failure(error))));
  let body = [versions, note, more];
  try {
    await load();
    if (!versions.firstChild)
      body.unshift(make("p", {class: "muted"}, "This record has no versions."));
  } catch (error) {
    body = [failure(error)];
  }
  if (page.record !== record) return;  // another one was selected meanwhile
  byId("record-title").replaceChildren("History of ",
    make("bdi", {}, `${record.collection}/${record.key}`));
  byId("record-body").replaceChildren(...body);
  byId("record").hidden = false;
  if (!arrive) return;
  byId("record").focus({preventScroll: true});
  byId("record").scrollIntoView();
}

// ---- the update loop ----

function showConnection(state, text) {
  byId("live").dataset.state = state;
  setText(byId("live-text"), text);
}

async function loadList() {
  const {from} = page;
  const start = from === null ? "" : `from=${from}&`;
  const list = await fetchUpdate(`/v1/blocks?${start}count=${LIST_BLOCKS}`);
  if (from === page.from) page.list = list;
}

/** Whether a reorganisation has replaced the block that was selected by its height. */
function replaced() {
  const {block, selected, list} = page;
  const now = list.blocks.find(({height}) => height === block?.height);
  return now !== undefined && now.id !== block.id && selected === String(now.height);
}

async function refresh() {
  const before = page.status;
  const status = await fetchUpdate("/v1/status");
  const moved = before?.head !== status.head;
  if (!page.network) page.network = await fetchUpdate("/v1/network");
  const changed = moved || !page.state || page.state.head !== status.head;
  if (changed) {
    const [state] = await Promise.all([loadState(status.head), loadList()]);
    page.state = state;
  }
  page.status = status;
  showTiles();
  showSwarm();
  showList();
  if (await updatePrivate() || changed) showState();
  document.title = `${status.height} · ${page.network.name} · jotchain`;
  if (before && moved && page.from === null && page.list.blocks.length) {
    // For screen readers.  Blocks that contain only votes are not announced.
    const told = page.list.blocks.find((block) => block.height > before.height &&
      (block.events.length || block.failed));
    if (told) setText(byId("news"), `Block ${told.height}: ${summary(told)}`);
  }
  if (page.selected === null)
    await showBlock(blockInAddress() ?? status.height, blockInAddress() !== null && "scroll");
  else if (replaced()) await showBlock(page.selected);
  if (before === null && recordInAddress()) await showRecord(recordInAddress(), true);
  else if (page.record && currentText(page.record) !== page.record.text)
    await showRecord(page.record);
}

let timer = 0;
let turn = 0;      // number of the current run; a run that was stopped must not start another
let failures = 0;

async function loop() {
  const mine = ++turn;
  const begun = performance.now();
  let pause = POLL_MS;
  try {
    await refresh();
    failures = 0;
    showConnection("on", "live");
    // Ask a slow node less often.
    pause = Math.min(POLL_MS_MAX, Math.max(POLL_MS, 4 * (performance.now() - begun)));
  } catch (error) {
    if (mine !== turn) return;
    failures += 1;
    showConnection("off", error.status ? error.message : "The node does not respond.");
    pause = Math.max(1000 * (error.seconds ?? 0),
      Math.min(POLL_MS_MAX, POLL_MS * 2 ** Math.min(failures, 4)));
  }
  if (mine === turn) timer = setTimeout(loop, pause);
}

function stop() {
  turn += 1;
  clearTimeout(timer);
  updates.abort();
  updates = new AbortController();
  showConnection("wait", "paused");
}

document.addEventListener("visibilitychange", () => {
  stop();
  if (!document.hidden) loop();
});
window.addEventListener("hashchange", () => {
  const which = blockInAddress();
  if (which !== null) showBlock(which, "focus");
  const record = recordInAddress();
  if (record) showRecord(record, true);
});
byId("newer").addEventListener("click", () => moveList(+LIST_BLOCKS));
byId("older").addEventListener("click", () => moveList(-LIST_BLOCKS));

async function moveList(step) {
  if (!page.status) return;
  const top = page.from ?? page.status.height;
  const next = top + step;
  page.from = next >= page.status.height ? null : Math.max(next, 0);
  await loadList().then(showList, () => {});
  byId("block-list").scrollTop = 0;
}

startSession();
if (!subtle) setText(byId("verified"), NOT_VERIFIED);
if (!document.hidden) loop();
else showConnection("wait", "paused");
