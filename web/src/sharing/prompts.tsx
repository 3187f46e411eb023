// SPDX-License-Identifier: Apache-2.0
// Says that strangers or programs are locked out until the user acts.
import type {JSX} from "preact";
import {savedViews} from "../state/descriptions";
import {isManager, looksAfterNode, members} from "../state/network";
import {t} from "../texts";
import "../texts/en/sharing";
import {labelOfView} from "../texts/format";
import {showInvisible} from "../texts/names";
import {Button, Note} from "../ui/basics";
import {isServiceAccount} from "../widgets/held_keys";
import {needsConfirmation, useAccounts} from "./accounts";
import {listDeclaredForms} from "./declared_forms";
import {isUnavailable, linkToPreview, listOffers, usePublished} from "../designer/offers/published";

function UnpublishedViews(): JSX.Element {
  const words = t.publishing;
  const {data} = usePublished();
  return (
    <>
      {listOffers(data)
        .filter(({state}) => state === "outdated")
        .map(({collection, view}) => (
          <Note
            key={`${collection}/${view}`}
            kind="warn"
            title={words.isOutdated(showInvisible(labelOfView(view)))}
            buttons={
              data?.may_switch && (
                <Button href={linkToPreview(collection, view)}>{words.look}</Button>
              )
            }
          >
            {!data?.may_switch && words.whoSwitches}
          </Note>
        ))}
      {listOffers(data)
        .filter(isUnavailable)
        .map(({path, view}) => (
          <Note
            key={path}
            kind="warn"
            title={words.isUnavailable(showInvisible(labelOfView(view)))}
            buttons={<Button href="#published">{t.navigation.published}</Button>}
          />
        ))}
    </>
  );
}

function UnconfirmedKeys(): JSX.Element | null {
  if (!useAccounts().data?.accounts.some(needsConfirmation)) return null;
  const link = <Button href="#service-accounts">{t.navigation["service-accounts"]}</Button>;
  return <Note kind="warn" title={t.accounts.restored} buttons={link} />;
}

export const PublishingPrompt = (): JSX.Element | null =>
  looksAfterNode() &&
  (listDeclaredForms().length > 0 ||
    savedViews.value.some(({published}) => published.length > 0)) ? (
    <UnpublishedViews />
  ) : null;

export const KeysPrompt = (): JSX.Element | null =>
  [...members.value.values()].some(
    (one) => isServiceAccount(one) && isManager(one.organisation),
  ) ? (
    <UnconfirmedKeys />
  ) : null;
