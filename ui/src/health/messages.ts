import { formatNumber, plural } from '../i18n/format';
import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    state: 'State',
    critical: 'Critical',
    warning: 'Warning',
    maintenance: 'Maintenance',
    passing: 'Passing',
    count: (count: number, state: string) => `${formatNumber(count)} ${state.toLowerCase()}`,
    checks: 'Health checks',
    noChecks: 'There are no checks, so this always counts as passing. Add a check to its registration.',
    reportedBy: (node: string) => `Reported by the agent on ${node}`,
    reportedExternally: 'Reported through the catalog API',
    every: (interval: string) => `every ${interval}`,
    now: 'now',
    unobserved: 'not observed',
    noChanges: 'No change',
    changes: (count: number, time: string) => `${plural(count, 'change')}, last at ${time}`,
  },
  {
    state: '状态',
    critical: '故障',
    warning: '警告',
    maintenance: '维护中',
    passing: '正常',
    count: (count, state) => `${formatNumber(count)} ${state}`,
    checks: '健康检查',
    noChecks: '没有健康检查，因此始终视为正常。可在注册信息中添加检查。',
    reportedBy: (node) => `由 ${node} 上的代理上报`,
    reportedExternally: '通过服务目录 API 上报',
    every: (interval) => `每 ${interval}`,
    now: '现在',
    unobserved: '未观测',
    noChanges: '没有变化',
    changes: (count, time) => `${count} 次变化，最近一次在 ${time}`,
  },
);
