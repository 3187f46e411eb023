// SPDX-License-Identifier: Apache-2.0
// The page of `jotchain setup`, which loads this script instead of main.tsx.  It creates a network,
// or asks to join one.
import {render} from "preact";
import {Card} from "./account/card";
import {CreateNetwork} from "./setup/create";
import {JoinNetwork} from "./setup/join";
import {type Offer, callSetup, hasEnded, isInOffice, secret, step} from "./setup/steps";
import {route} from "./state/router";
import {chooseLanguage, t} from "./texts";
import "./texts/en/setup";

const NeedsLink = () => <Card title={t.account.create}>
  <p role="alert">{secret.value ? t.setup.oldLink : t.setup.needsLink}</p>
</Card>;

const begin = (offer: Offer) => offer.join
  ? <JoinNetwork key={secret.value} first={offer.join} isPublic={offer.public}/>
  : <CreateNetwork key={secret.value} {...offer}/>;

/** The address is #welcome/setup/SECRET.  A new link in the same tab does not reload the page. */
async function followLink([, , given]: string[]) {
  if (hasEnded.value || (!given && secret.value)) return;
  secret.value = given ?? "";
  await languageIsLoaded;
  document.title = t.setup.title;
  step.value = await callSetup().then(begin, () => <NeedsLink/>);
}

const languageIsLoaded = chooseLanguage();
route.subscribe(followLink);

/** The focus moves to each new step, so that screen readers read it. */
const Setup = () => <main tabIndex={-1} ref={(main) => main?.focus()}>{step.value}</main>;
const root = document.getElementById("app")!;
render(<Setup/>, root);
isInOffice.subscribe((isOpen) => {
  if (!isOpen) return;
  render(null, root);
  void import("./main");
});
