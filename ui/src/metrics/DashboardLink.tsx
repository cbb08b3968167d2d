import { ExternalLink } from 'lucide-react';
import { settings } from '../api/settings';
import { dashboardUrl } from './dashboard';
import { useText } from './messages';

export function DashboardLink({ dc, service }: { dc: string; service: string }) {
  const t = useText();
  const template = settings.DashboardUrlTemplates?.service;
  if (!template) return null;
  return (
    <a className="button" href={dashboardUrl(template, dc, service)} target="_blank" rel="noreferrer">
      <ExternalLink />
      {t.dashboard}
    </a>
  );
}
