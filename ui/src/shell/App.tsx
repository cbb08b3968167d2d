import './shell.css';
import { Suspense, useEffect, useLayoutEffect, useRef } from 'react';
import { isDemo, settings } from '../api/settings';
import { signOuts } from '../api/token';
import { DemoBar } from '../demo/DemoBar';
import { Toasts } from '../design/Toasts';
import { language } from '../i18n/messages';
import { OperationBars } from '../kv/actions/OperationBars';
import { ConnectionBanner } from '../live/Connection';
import { Loading } from '../live/Loaded';
import { NoLeaderAlarm } from '../live/NoLeaderAlarm';
import { navigate, useLocation } from '../routing/location';
import { match } from '../routing/match';
import { paths } from '../routing/paths';
import { AccessNotice } from '../signin/AccessNotice';
import { tokenDialog } from '../signin/session';
import { TokenDialog } from '../signin/TokenDialog';
import { useStore } from '../state/store';
import { useText } from './messages';
import { PageBoundary } from './PageBoundary';
import { pageAt } from './routes';
import { Sidebar } from './Sidebar';
import { TopBar } from './TopBar';
import { theme } from './theme';

export function App() {
  const t = useText();
  const { path, search } = useLocation();
  const dc = match(':dc/*', path)?.dc ?? settings.LocalDatacenter;
  const section = match(':dc/:section/*', path)?.section ?? '';
  const main = useFocusAfterNavigation(path);
  useAppearance();
  useEffect(() => {
    if (!section) navigate(paths.section(dc, 'overview'), { replace: true });
  }, [dc, section]);

  return (
    <div className="shell">
      <button type="button" className="button skip" onClick={() => main.current?.focus()}>
        {t.skip}
      </button>
      <Sidebar dc={dc} section={section} />
      <TopBar dc={dc} />
      <main ref={main} tabIndex={-1}>
        {isDemo && <DemoBar />}
        <NoLeaderAlarm dc={dc} />
        {settings.AclsEnabled && <AccessNotice dc={dc} />}
        <OperationBars dc={dc} showsAll={section === 'kv'} />
        <PageBoundary key={`${dc}/${section}/${useStore(signOuts)}`}>
          <Suspense fallback={<Loading />}>{pageAt(path, search)}</Suspense>
        </PageBoundary>
        <ConnectionBanner key={dc} dc={dc} />
      </main>
      {useStore(tokenDialog) && <TokenDialog dc={dc} />}
      <Toasts />
    </div>
  );
}

/** Moves the keyboard focus to the top of the new page if the focused link disappeared with the old page. */
function useFocusAfterNavigation(path: string) {
  const main = useRef<HTMLElement>(null);
  const shown = useRef(path);
  useEffect(() => {
    if (shown.current !== path && document.activeElement === document.body)
      main.current?.focus({ preventScroll: true });
    shown.current = path;
  }, [path]);
  return main;
}

function useAppearance() {
  const chosenTheme = useStore(theme);
  const chosenLanguage = useStore(language);
  useLayoutEffect(() => {
    document.documentElement.dataset.theme = chosenTheme;
    document.documentElement.lang = chosenLanguage === 'zh' ? 'zh-Hans' : 'en';
  }, [chosenTheme, chosenLanguage]);
}
