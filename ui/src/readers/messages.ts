import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    key: 'Who reads this key',
    service: 'Who looks this service up',
    scope: 'This list covers the last 15 minutes. The web UI of a client agent also lists the programs on its host.',
    incomplete:
      'The list may be incomplete, because there were too many readers or a server returned no data for this token.',
    agent: 'A client of this agent',
    watches: 'Watches',
    socket: 'Unix socket',
    empty: 'No requests were recorded.',
  },
  {
    key: '谁在读取此键',
    service: '谁在查询此服务',
    scope: '最近 15 分钟内。客户端 Agent 自己的控制台还会列出该机器上的程序。',
    incomplete: '列表可能不完整：请求过多，或有服务器未响应此令牌。',
    agent: '此 Agent 的调用方',
    watches: '监听中',
    socket: 'Unix 套接字',
    empty: '没有此类请求。',
  },
);
