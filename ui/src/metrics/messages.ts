import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    dashboard: 'Dashboard',
    requests: 'Requests per second',
    errors: 'Server errors per second',
    period: 'Last 15 minutes',
    noSamples: 'Prometheus has no samples from a sidecar proxy of this service.',
  },
  {
    dashboard: '监控面板',
    requests: '每秒请求数',
    errors: '每秒服务端错误数',
    period: '最近 15 分钟',
    noSamples: 'Prometheus 中没有此服务边车代理的样本。',
  },
);
