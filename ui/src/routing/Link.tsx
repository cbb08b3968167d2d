import type { ComponentProps, MouseEvent } from 'react';
import { navigate, toHref } from './location';

/** A link to a page of the web UI. Build `to` with `paths`. */
export function Link({ to, ...rest }: { to: string } & Omit<ComponentProps<'a'>, 'href' | 'onClick'>) {
  function open(event: MouseEvent) {
    if (event.metaKey || event.ctrlKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    navigate(to);
  }
  return <a {...rest} href={toHref(to)} onClick={open} />;
}
