// SPDX-License-Identifier: Apache-2.0
import {useErrorBoundary, useLayoutEffect, useRef} from "preact/hooks";
import {openSearch} from "../home/search";
import {describeError} from "../state/errors";
import {isLoaded, welcome} from "../state/network";
import {useQuery} from "../state/query";
import {linkTo, route} from "../state/router";
import {walletId} from "../state/session";
import {showWaiting} from "../state/waiting";
import {language, t} from "../texts";
import {labelOf} from "../texts/format";
import {Button, Loading, NotFound, Note} from "../ui/basics";
import {Brand} from "../widgets/brand";
import {openDialog} from "../widgets/dialog";
import {Loaded} from "../widgets/loaded";
import {Toast, Warnings} from "./changes";
import {PhoneTabs, Sidebar, isMenuOpen} from "./navigation";
import {PAGES} from "./pages";
import {loadPageStyles} from "../ui/styles";

/** A record of an unexpected shape can break one page, but not the application. */
function Content({name, args}: {name: string; args: string[]}) {
  const [error] = useErrorBoundary(console.error);
  const found = PAGES.get(name);
  const page = useQuery([], async () => {
    const [loaded] = await Promise.all([found?.load(args), name !== "home" && loadPageStyles()]);
    return loaded ?? NotFound;
  });
  if (error) return <Note kind="bad" title={describeError(error)}/>;
  return <Loaded query={page}>{(Page) => <Page args={args}/>}</Loaded>;
}

/** Browsers keep titles, so the title does not name a person. */
function Title({page}: {page: string}): null {
  const label = Object.entries(t.navigation).find(([name]) => name === page)?.[1] ?? labelOf(page);
  const count = showWaiting() && `(${showWaiting()}) `;
  const title = `${count}${label} · ${welcome.value!.name}`;
  useLayoutEffect(() => void (document.title = title), [title]);
  return null;
}

function Layout() {
  // A visitor of a closed network signs in, and then sees the page of the address.
  const isShown = isLoaded.value || PAGES.get(route.value[0])?.isBare;
  const [name, ...args] = isShown ? route.value : ["sign-in"];
  const address = linkTo(...route.value);
  const main = useRef<HTMLElement>(null);
  const focusContent = () => main.current!.focus({preventScroll: true});
  useLayoutEffect(() => {
    isMenuOpen.value = false;
    scrollTo(0, 0);
    focusContent();
  }, [address]);
  if (openDialog.value) void loadPageStyles();  // Home can open a form.
  const hasNavigation = !PAGES.get(name)?.isBare;
  return <div data-page={name} data-menu={isMenuOpen.value || undefined}>
    <Title page={name}/>
    {hasNavigation && <>
      <Button class="skip" onClick={focusContent}>{t.navigation.skip}</Button>
      <header class="bar">
        <Brand/>
        <Button class="quiet" icon="search" label={t.common.search} onClick={openSearch}/>
      </header>
      <Sidebar/>
    </>}
    <main ref={main} tabIndex={-1}>
      <Warnings/>
      <Content key={address} name={name} args={args}/>
    </main>
    {hasNavigation && <PhoneTabs/>}
    {openDialog.value}
    <Toast/>
  </div>;
}

export const App = () => walletId.value && !isLoaded.value ? <main><Warnings/><Loading/></main>
  : <Layout key={`${walletId.value} ${language.value}`}/>;
