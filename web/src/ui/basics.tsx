// SPDX-License-Identifier: Apache-2.0
// Small components that all pages use.
import type {ComponentChildren as Children} from "preact";
import {useEffect, useState} from "preact/hooks";
import {t} from "../texts";

/** index.html contains the icons. */
export const Icon = ({name}: {name: string}) =>
  <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><use href={`#i-${name}`}/></svg>;

type ButtonProps = {
  children?: Children; icon?: string; class?: string; label?: string; disabled?: boolean;
  href?: string; onClick?: () => unknown;
};

/** With `href`, it is a link.  The classes are main, quiet and danger. */
export function Button({children, icon, label, href, ...rest}: ButtonProps) {
  const content = <>{icon && <Icon name={icon}/>}{children}</>;
  return href ? <a class={`button ${rest.class ?? ""}`} href={href} aria-label={label}>{content}</a>
    : <button type="button" aria-label={label} {...rest}>{content}</button>;
}

type HeadingProps = {
  title: Children; back?: [link: string, label: Children]; under?: Children; children?: Children;
};

/** The top of a page.  The children are its buttons. */
export const Heading = ({title, back, under, children}: HeadingProps) => <header class="head">
  <div>{back && <a class="back" href={back[0]}>{back[1]}</a>}<h1 dir="auto">{title}</h1></div>
  {children && <div class="buttons">{children}</div>}
  {under && <p>{under}</p>}
</header>;

type MessageProps = {title: Children; children?: Children; buttons?: Children};
const NOTE_ICONS = {good: "check", lock: "lock", warn: "warn", bad: "warn"};

export const Note = (props: MessageProps & {kind: keyof typeof NOTE_ICONS}) =>
  <div class="note" data-kind={props.kind} role={props.kind === "bad" ? "alert" : undefined}>
    <Icon name={NOTE_ICONS[props.kind]}/>
    <p><strong>{props.title}</strong> {props.children}</p>
    {props.buttons && <div class="buttons">{props.buttons}</div>}
  </div>;

export const Empty = ({icon, title, children, buttons}: MessageProps & {icon: string}) =>
  <div class="none">
    <Icon name={icon}/><h2>{title}</h2><p>{children}</p>
    {buttons && <div class="buttons">{buttons}</div>}
  </div>;

export const NotFound = () => <Heading title={t.common.notFound} under={t.common.checkAddress}/>;

export const Facts = (props: {rows: [Children, Children][]; class?: string}) =>
  <dl class={`facts ${props.class ?? ""}`}>
    {props.rows.map(([name, value]) => <div><dt>{name}</dt><dd>{value}</dd></div>)}
  </dl>;

export const Avatar = ({name}: {name: string}) => <i class="face" aria-hidden="true">
  {name.match(/(?<!\S)[\p{L}\d]/gu)?.slice(0, 2).join("").toUpperCase()}
</i>;

export const Meter = (props: {count: number; max: number; children: Children}) =>
  <div class="meter">
    <i><b style={{width: `${100 * props.count / (props.max || 1)}%`}}/></i>
    <span>{props.children}</span>
  </div>;

export function CopyButton({text}: {text: string}) {
  const [isCopied, setCopied] = useState(false);
  const copy = () => navigator.clipboard.writeText(text).then(() => setCopied(true));
  return <Button icon="copy" onClick={copy}>{isCopied ? t.common.copied : t.common.copy}</Button>;
}

export const Copyable = ({text}: {text: string}) =>
  <div class="copy"><code>{text}</code><CopyButton text={text}/></div>;

/** Shows grey lines, but not for a short wait. */
export function Loading() {
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(setLate, 300, true);
    return () => clearTimeout(timer);
  }, []);
  return <div class="loading" role="status" aria-busy="true" aria-label={t.common.loading}>
    {isLate && Array.from({length: 6}, () => <i/>)}
  </div>;
}

export {downloadFile} from "./download";
