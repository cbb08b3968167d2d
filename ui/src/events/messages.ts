import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    title: 'User events',
    receivedBy: (node: string, dc: string) => `Received by the agent on ${node} in ${dc}, the newest first`,
    none: 'None since the agent started. Send one with “praetor event -name=deploy”.',
    node: (filter: string) => `Node: ${filter}`,
    service: (filter: string) => `Service: ${filter}`,
    tag: (filter: string) => `Tag: ${filter}`,
    binary: 'Binary payload, shown as base64',
  },
  {
    title: '用户事件',
    receivedBy: (node, dc) => `${dc} 中 ${node} 上的 Agent 收到的事件，最新的在前`,
    none: 'Agent 启动以来没有事件。可通过“praetor event -name=deploy”发送。',
    node: (filter) => `节点：${filter}`,
    service: (filter) => `服务：${filter}`,
    tag: (filter) => `标签：${filter}`,
    binary: '二进制负载，以 base64 显示',
  },
);
