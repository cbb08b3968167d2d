/** Fills in a template of `ui_config.dashboard_url_templates`. A placeholder without a value becomes empty. */
export function dashboardUrl(template: string, dc: string, service: string): string {
  const values = new Map([
    ['Datacenter', dc],
    ['Service.Name', service],
    ['Service.Namespace', 'default'],
    ['Service.Partition', 'default'],
  ]);
  return template.replace(/{{\s*([\w.]+)\s*}}/g, (_, name) => encodeURIComponent(values.get(name) ?? ''));
}
