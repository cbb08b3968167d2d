import { formatNumber } from '../i18n/format';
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
    reportedExternally: 'Registered through the catalog API',
    every: (interval: string) => `every ${interval}`,
    noOutput: (check: string) => `${check} has no output. A new check is critical until it passes.`,
    down: 'Down',
    degraded: 'Degraded',
    unknown: 'Unknown: the agent is down',
    onlyWorst: (count: number) =>
      `The list and its filters cover only the first ${formatNumber(count)} results, least healthy first. Search to find the others.`,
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
    reportedBy: (node) => `由 ${node} 上的 Agent 上报`,
    reportedExternally: '通过服务目录 API 注册',
    every: (interval) => `每 ${interval}`,
    noOutput: (check) => `${check} 没有输出。新的检查在首次通过之前处于故障状态。`,
    down: '不可用',
    degraded: '部分异常',
    unknown: '未知：Agent 已失联',
    onlyWorst: (count) => `此处仅列出并筛选前 ${formatNumber(count)} 项，状态最差的在前。其余可通过搜索找到。`,
  },
);
