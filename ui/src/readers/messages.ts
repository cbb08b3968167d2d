import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    key: 'Who reads this key',
    service: 'Who looks this service up',
    scope: (node: string) =>
      `HTTP requests to the agent ${node} in the last 15 minutes. DNS, transactions and other agents are not included.`,
    incomplete: 'The agent could not record all requests.',
    watches: 'Watches',
    socket: 'Unix socket',
    empty: 'No such request.',
  },
  {
    key: '谁在读取此键',
    service: '谁在查询此服务',
    scope: (node) => `最近 15 分钟内发往 Agent ${node} 的 HTTP 请求。不含 DNS、事务和其他 Agent。`,
    incomplete: 'Agent 未能记录全部请求。',
    watches: '监听中',
    socket: 'Unix 套接字',
    empty: '没有此类请求。',
  },
);
