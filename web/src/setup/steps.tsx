// SPDX-License-Identifier: Apache-2.0
// What creating a network and joining one have in common: the server, and the last step.
import {signal} from "@preact/signals";
import {ApiError, NetworkError, isTemporary} from "jotchain/errors";
import type {RequestOptions} from "jotchain/types";
import type {Wallet} from "jotchain/wallet";
import type {ComponentChildren as Children, JSX} from "preact";
import {Card} from "../account/card";
import {Invitation} from "../members/common";
import "../texts/en/setup";
import type {Person} from "./fields";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/account";
import "../texts/en/invitation";
import {Button, Note} from "../ui/basics";

export type ByLanguage = Record<string, string | undefined>;
export type Template = {
  name: string;
  title: ByLanguage;
  summary: ByLanguage;
  needs_organisation: boolean;
};
export type Joining = {
  state: "new" | "waiting" | "declined" | "admitted";
  /** Of the network. */
  name: string;
  network: string;
  key_bits_max: number;
  url: string;
  /** The key of the node. */
  node: string;
  /** To which the node will belong.  It is empty for the node of a new organisation. */
  organisation: string;
  code: string;
  problem: string;
};
export type Offer = {
  /** The node will have the origin of this page. */
  public: boolean;
  key_bits_max: number;
  /** The first one is the default. */
  templates: Template[];
  join?: Joining;
};
/** `origin` is empty if other machines cannot reach the node. */
export type Addresses = {origin: string; link: string};

export const POLL_MS = 1000;
const SIGN_IN_ATTEMPTS = 120;

export const step = signal<Children>(null);
export const secret = signal("");
export const hasEnded = signal(false);
/** The application has taken the place of this page. */
export const isInOffice = signal(false);

export const pause = (): Promise<void> =>
  new Promise((resolve) => void setTimeout(resolve, POLL_MS));

export const callSetup = (body?: object, options?: RequestOptions) =>
  client.transport.request("/setup", {
    body,
    token: secret.value,
    timeoutSeconds: 60,
    retrySeconds: 0,
    ...options,
  });

/** The server answers this request when the node listens, which can follow a long download. */
export const finishSetup = (body: object, person?: Person): Promise<Addresses> =>
  callSetup(body, {timeoutSeconds: 3600, query: {own_computer: person?.isOwn}});

export function explainRefusal(error: unknown): never {
  const isGone =
    error instanceof NetworkError || (error instanceof ApiError && error.status === 401);
  throw isGone ? new Error(t.setup.ended) : error;
}

/** A node that has just joined may still lack the block that registers the wallet. */
async function signInWhenKnown(wallet: Wallet, attempts: number): Promise<boolean> {
  try {
    return !!(await client.signIn(wallet));
  } catch (error) {
    const mayPass =
      isTemporary(error) || (error instanceof ApiError && error.code === "unknown_wallet");
    return mayPass && attempts > 1 && pause().then(() => signInWhenKnown(wallet, attempts - 1));
  }
}

/** Continues as the application, because a reload would forget the key. */
export async function enterOffice(person?: Person): Promise<void> {
  hasEnded.value = true;
  await person?.enter((wallet) => signInWhenKnown(wallet, SIGN_IN_ATTEMPTS));
  location.replace(client.login ? "#home" : "#sign-in");
  isInOffice.value = true;
}

type ReadyProps = Addresses & {title: string};

const Ready = ({origin, link, title}: ReadyProps): JSX.Element => (
  <Card title={title}>
    <p>{t.setup.signIn}</p>
    <p>
      <Button class="main" href={link}>
        {t.account.toOffice}
      </Button>
    </p>
    {origin ? (
      <>
        <Invitation origin={origin} />
        <p class="under">{t.setup.certificate}</p>
      </>
    ) : (
      <Note kind="warn" title={t.setup.isLocal}>
        {t.setup.isLocalAdvice}
      </Note>
    )}
  </Card>
);

/** Without a domain, the application has another origin; setup_server.hpp says why. */
export function linkToOffice(addresses: Addresses, title: string): void {
  hasEnded.value = true;
  step.value = <Ready {...addresses} title={title} />;
}
