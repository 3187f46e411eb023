// SPDX-License-Identifier: Apache-2.0
// The page Settings.  A lone office has no Network in its menu, so it finds those tasks here.
import type {VNode} from "preact";
import {Settings} from "../account/settings";
import {Backups} from "../network/backups";
import {isLoneOffice, looksAfterNode} from "../state/network";
import {t} from "../texts";

export const SettingsPage = (): VNode => (
  <Settings>
    {isLoneOffice.value && looksAfterNode() && (
      <>
        <Backups />
        <section>
          <h2>{t.account.furtherSites}</h2>
          <p>
            {t.account.furtherSitesAdvice} <a href="#network">{t.account.showSites}</a>
          </p>
        </section>
      </>
    )}
  </Settings>
);
