import { plural } from '../i18n/format';
import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    instanceOn: (id: string, node: string) => `${id} on ${node}`,
    start: 'Start maintenance',
    startTitle: (name: string) => `Start maintenance of ${name}`,
    startDone: (name: string) => `${name} is in maintenance.`,
    startEffect: (count: number) =>
      `${plural(count, 'instance')} will be left out of DNS answers and of queries for healthy instances.`,
    end: 'End maintenance',
    endTitle: (name: string) => `End maintenance of ${name}`,
    endDone: (name: string) => `Maintenance of ${name} has ended.`,
    endEffect: (count: number) => `${plural(count, 'instance')} will be discovered again, if the checks pass.`,
    reason: 'Reason (optional)',
    deregister: 'Deregister',
    deregisterTitle: (name: string) => `Deregister ${name}`,
    deregisterDone: (name: string) => `${name} is deregistered.`,
    deregisterEffect:
      'The instance and its checks are removed from the catalog. The process keeps running, and a configuration file or a scheduler may register it again.',
    otherAgent: (node: string) =>
      `Only the agent on ${node} can do this: it would undo a change made from here. Run this on ${node}:`,
    otherConsole: 'Or use the console of that agent, if it serves one that you can reach.',
    openOn: (host: string) => `Open this page on ${host}`,
  },
  {
    instanceOn: (id, node) => `${node} 上的 ${id}`,
    start: '开始维护',
    startTitle: (name) => `开始维护 ${name}`,
    startDone: (name) => `${name} 已进入维护模式。`,
    startEffect: (count) => `${count} 个实例将不再出现在 DNS 应答和健康实例查询中。`,
    end: '结束维护',
    endTitle: (name) => `结束维护 ${name}`,
    endDone: (name) => `${name} 已结束维护。`,
    endEffect: (count) => `检查通过后，${count} 个实例将可再次被发现。`,
    reason: '原因（可选）',
    deregister: '注销',
    deregisterTitle: (name) => `注销 ${name}`,
    deregisterDone: (name) => `${name} 已注销。`,
    deregisterEffect: '该实例及其检查将从服务目录中移除。进程会继续运行，配置文件或调度器可能再次注册它。',
    otherAgent: (node) => `只有 ${node} 上的代理能执行此操作，在这里所做的修改会被它撤销。请在 ${node} 上运行：`,
    otherConsole: '如果该代理提供控制台且可以访问，也可以在那里操作。',
    openOn: (host) => `在 ${host} 上打开本页`,
  },
);
