// SPDX-License-Identifier: Apache-2.0
// A certificate as it is printed.  Transcripts and the certificates of records fill the same frame.
import type {ComponentChildren as Children, VNode} from "preact";
import {formatDay} from "../texts/format";
import {QrCode} from "../ui/qr_code";
import {Rosette} from "../ui/rosette";
import {useLogo} from "./site";
import type {SitePlace} from "./site_place";
import type {CommonTexts} from "./texts/en";

export type Issue = {id: string; link: string; by: string; time: number};
type Props = {
  place: SitePlace;
  site: {name: string; url: string};
  title: string;
  children: Children;
  /** Chooses the ornament. */
  seed: string;
  isLong: boolean;
  /** Without it, the paper is a preview and has no code. */
  issue?: Issue;
};

const Code = ({
  id,
  link,
  by,
  time,
  url,
  texts,
}: Issue & {url: string; texts: CommonTexts}): VNode => (
  <footer>
    <QrCode text={link} />
    <div>
      <p>
        <b>{texts.anyoneChecks}</b>
      </p>
      <p>
        {texts.scan(url.replace("https://", ""))}
        <br />
        {texts.distrust}
      </p>
      <p>
        {texts.issuedBy} <bdi>{by}</bdi>, {formatDay(time)}
      </p>
      <p>
        {texts.number} {id.replace("urn:uuid:", "")}
      </p>
    </div>
  </footer>
);

export function PaperFrame({place, site, title, seed, isLong, issue, children}: Props): VNode {
  const {texts} = place;
  const logo = useLogo(place);
  return (
    <div class="preview">
      <article class="paper" data-long={isLong || undefined}>
        <Rosette id={seed} />
        <header>
          {logo && <img src={logo} alt="" />}
          <p dir="auto">{site.name}</p>
        </header>
        <h2>{title}</h2>
        {children}
        <p class="signature">{texts.signature}</p>
        {issue ? (
          <Code {...issue} url={site.url} texts={texts} />
        ) : (
          <footer>
            <i class="qr soon" />
            <p>{texts.codeLater}</p>
          </footer>
        )}
      </article>
    </div>
  );
}
